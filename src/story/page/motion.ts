/** The events that a story can name in its `play` and `why` lines. */
import type { TraceEventKind, TraceEvent } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { StoryError } from './page.ts'

interface MotionSpec {
  readonly kind: TraceEventKind
  /** The phases after which a step can end. `PHASE_MS` in `src/playback/motions.ts` has their lengths. */
  readonly phases?: readonly string[]
}

export const STORY_MOTIONS = {
  campaign: { kind: 'campaign' },
  vote: { kind: 'vote' },
  victory: { kind: 'election' },
  commit: { kind: 'committed' },
  'member-change': { kind: 'configured' },
  'rejected-change': { kind: 'member-change-rejected' },
  'snapshot-transfer': { kind: 'snapshot-sent' },
  'snapshot-restore': { kind: 'snapshot-restored' },
  append: { kind: 'written' },
  apply: { kind: 'applied' },
  'db-commit': { kind: 'db-committed' },
  read: { kind: 'read-served', phases: ['read'] },
  compaction: { kind: 'rows-compacted', phases: ['sweep', 'fall'] },
  defragmentation: { kind: 'defragmented', phases: ['replace'] },
  rotation: { kind: 'wal-cut', phases: ['full'] },
  snapshot: { kind: 'snapshot-saved', phases: ['db', 'sweep'] },
  purge: { kind: 'purged', phases: ['timer'] },
  crash: { kind: 'memory-lost' },
  replay: { kind: 'replayed' },
} as const satisfies Readonly<Record<string, MotionSpec>>

/** A motion as a line names it. */
export interface NamedMotion {
  readonly name: string
  readonly kind: TraceEventKind
  /** The phase after which to stop, or null for the whole motion. */
  readonly phase: string | null
  /** The member that is open at that line, whose events alone count. Empty for the first member. */
  readonly member?: Name | undefined
}

/** The place within an event's hold at which a step ends. */
export interface MotionStop extends Pick<NamedMotion, 'kind' | 'phase'> {
  /** Whether the member wrote an entry at that instant. A WAL rotation may follow just a HardState record. */
  readonly hasEntry: boolean
}

/** Parses a motion's name and, if `takesPhase`, its optional phase. Throws `StoryError`. */
export function parseMotion(
  [name = '', ...rest]: readonly string[],
  takesPhase: boolean,
  line: number,
): NamedMotion {
  const [, spec] = Object.entries<MotionSpec>(STORY_MOTIONS).find(([known]) => known === name) ?? []
  if (spec === undefined)
    throw new StoryError(
      line,
      `"${name}" is not a motion: choose one of ${Object.keys(STORY_MOTIONS).join(', ')}`,
    )
  const [phase, phases] = [rest.join(' '), takesPhase ? (spec.phases ?? []) : []]
  if (phase === '' || phases.includes(phase)) return { name, kind: spec.kind, phase: phase || null }
  throw new StoryError(
    line,
    `"${phase}" cannot follow "${name}": ${phases.length === 0 ? 'remove it' : `write ${phases.join(' or ')}`}`,
  )
}

/** Returns whether an event is an occurrence of a motion. */
export function isMotionEvent(event: TraceEvent, { kind, member }: NamedMotion): boolean {
  if (event.kind !== kind) return false
  if (member !== undefined && 'member' in event && event.member !== member) return false
  switch (event.kind) {
    case 'vote':
      return event.member !== event.candidate
    case 'election':
      return event.result === 'won' && !event.pre
    case 'committed':
      return event.leads
    case 'configured':
      return event.before !== undefined
    case 'written':
      return event.last > 0
    case 'applied':
      return event.change !== undefined
    case 'defragmented':
      return event.stage === 'done'
    case 'purged':
      return event.path.endsWith('.wal')
    default:
      return true
  }
}
