import type { TraceEvent } from '../../model/events/trace.ts'
import type { KeyEvent } from '../../model/frames/episode.ts'
import { comparePos, type Pos, posAtEndOfInstant } from '../../model/position.ts'
import type { StoryDraftMoment } from '../../story/draft.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import { buildWorldFromSim } from '../frames/world.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import type { CloseUp } from '../../model/view.ts'

/** The kinds of key events that can be the outcome of a step, the most notable first. */
const OUTCOMES: readonly TraceEvent['kind'][] = [
  'write-lost',
  'outage-ended',
  'member-change-rejected',
  'snapshot-restored',
  'configured',
  'stopped',
  'crashed',
  'alarm',
  'lease-expired',
  'vote',
  'election',
  'client-done',
  'truncated',
  'quorum-lost',
  'progress',
]
/** Inside a member, those that its close-up shows come first. */
const STORAGE_OUTCOMES: Readonly<Record<CloseUp, readonly TraceEvent['kind'][]>> = {
  inside: ['snapshot-saved', 'wal-cut', 'rows-compacted'],
  wal: ['purged', 'snapshot-saved', 'wal-cut'],
  revisions: ['rows-compacted'],
  db: ['defragmented', 'rows-compacted', 'leaf-split'],
}

/** Returns the key events that say best what the action at `actedAt` was. */
function findAction(keys: readonly KeyEvent[], actedAt: number): readonly KeyEvent[] {
  const first = keys.filter(({ event }) => event.at === actedAt)
  const sent = first.map(({ event }) => event).find((event) => event.kind === 'client-sent')
  if (sent === undefined) return first
  // The caption of a membership request lacks its member, and only a burst's last has its total.
  const better = sent.what.verb.startsWith('member-')
    ? keys.find(({ event }) => event.kind === 'configured' || event.kind === 'member-change-rejected')
    : keys.findLast(({ event, count }) => event.kind === 'client-sent' && count !== undefined)
  return better === undefined ? first : [better]
}

function isRoutine(event: TraceEvent): boolean {
  // The action's caption has already announced the new membership.
  if (event.kind === 'client-done')
    return event.status === 'ok' && /^member-(add|remove|promote)$/.test(event.what.verb)
  return event.kind === 'vote'
    ? event.reason !== 'stale-log'
    : event.kind === 'election' && event.result !== 'won'
}

/**
 * Returns the moments that caption the step from `from` to `to`: its action, and its outcome if it has one. `run` must
 * have been simulated to its end.
 */
export function findStepMoments(
  run: SeekableRun,
  from: Pos,
  to: Pos,
  opened: OpenedMember | null,
): readonly StoryDraftMoment[] {
  const isWithin = ({ event }: KeyEvent, start: Pos, end: Pos | null): boolean =>
    comparePos(event, start) > 0 && comparePos(event, end ?? to) <= 0
  // A segment also has the events that would have followed without the next input.
  const keys = [...new Set([opened, null])]
    .flatMap((view) => run.segmentsFor(view))
    .flatMap((segment) => segment.keyEvents.filter((key) => isWithin(key, segment.from, segment.to)))
    .filter((key) => isWithin(key, from, to))
  const actedAt = run.recording.inputs.find(({ pos }) => comparePos(pos, from) >= 0)?.pos.at ?? from.at
  const action = findAction(keys, actedAt)
  const outcome = [...(opened === null ? [] : STORAGE_OUTCOMES[opened.kind]), ...OUTCOMES]
    .flatMap(
      (kind) =>
        keys.findLast(
          ({ event }) =>
            event.kind === kind &&
            event.at > actedAt &&
            event.id !== action[0]?.event.id &&
            !isRoutine(event),
        ) ?? [],
    )
    .slice(0, 1)
  return [action, ...outcome.map((key) => [key])].map((found) => {
    const end = posAtEndOfInstant(found[0]?.event.at ?? actedAt)
    const pos = comparePos(end, to) < 0 ? end : to
    return { keys: found, world: buildWorldFromSim(run.simAt(pos), run.analysisAt(pos)) }
  })
}
