import type { PacingSegment } from '../../model/frames/episode.ts'
import type { SimMicros } from '../../model/position.ts'
import { type ActionList, NO_ACTION } from './action-list.ts'

/**
 * Returns one segment for each action, by joining those of late inputs to the one before them. Only the user's own press may
 * end the holds and captions of an action. The inputs of a story keep their segments.
 */
export function joinLateInputs(
  segments: readonly PacingSegment[],
  actions: ActionList,
): readonly PacingSegment[] {
  const joined: PacingSegment[] = []
  let newest = NO_ACTION
  for (const segment of segments) {
    const action = actions.ownerOf(segment.from)
    const isLate = action < actions.newestAt(segment.from) || (action === newest && action !== NO_ACTION)
    const before = isLate ? joined.pop() : undefined
    joined.push(before === undefined ? segment : joinSegments(before, segment))
    newest = Math.max(newest, action)
  }
  return joined
}

/** The second segment repeats the recent past, and replaces the first one's forecast. */
function joinSegments(first: PacingSegment, second: PacingSegment): PacingSegment {
  const { at } = second.from
  const join = <T>(
    old: readonly T[],
    recent: readonly T[],
    startOf: (one: T) => SimMicros,
    keyOf: (one: T) => number,
  ) => {
    const known = new Set(recent.map(keyOf))
    return [...old.filter((one) => startOf(one) < at && !known.has(keyOf(one))), ...recent]
  }
  const idOf = ({ id }: { readonly id: number }): number => id
  const fromOf = ({ from }: { readonly from: SimMicros }): SimMicros => from
  return {
    from: first.from,
    to: second.to,
    episodes: join(first.episodes, second.episodes, ({ start }) => start, idOf),
    keyEvents: [...first.keyEvents.filter(({ event }) => event.at < at), ...second.keyEvents],
    leaderIntervals: join(first.leaderIntervals, second.leaderIntervals, fromOf, fromOf),
    waits: join(first.waits ?? [], second.waits ?? [], ({ end }) => end, idOf),
  }
}
