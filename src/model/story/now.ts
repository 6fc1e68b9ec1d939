import type { SimMicros } from '../position.ts'
import type { TraceKind, TraceOf } from '../events/trace.ts'
import type { GuideMoment, MemberNow } from './moment.ts'

/** A moment of a story's run: the cluster as it stands, and what the story has done with it so far. */
export interface StoryNow {
  readonly m: GuideMoment
  /** Trace id of the last event before the last stop: what happens in an instant counts from there on. */
  readonly since: number
  /** When the newest line that begins so was started; null for none. */
  readonly began: (line: string) => SimMicros | null
  /** How long nobody led, the last time that somebody led again; null while that has not happened. */
  readonly leaderless: SimMicros | null
  /** The newest command line that begins so, with whatever etcdctl printed itself; null for none. */
  readonly typed: (command: string) => TypedCommand | null
}

/** A command line as a terminal shows it. */
export interface TypedCommand {
  readonly status: 'waiting' | 'ok' | 'error'
  readonly text: string
}

/** Whether something of that kind happened since the last stop. Looks from the newest on. */
export function happened<K extends TraceKind>(
  { m, since }: StoryNow,
  kind: K,
  is: (event: TraceOf<K>) => boolean,
): boolean {
  const told = m.told(kind)
  for (let i = told.length - 1; i >= 0; i--) {
    const event = told[i] as TraceOf<K>
    if (event.id <= since) return false
    if (is(event)) return true
  }
  return false
}

/** Who belongs to the cluster, or did. */
export function belongs({ standing }: MemberNow): boolean {
  return standing !== 'removed'
}
