import type { TraceEventKind } from '../../model/events/trace.ts'
import type { KeyEvent, SlowMotionEpisode } from '../../model/frames/episode.ts'
import { READ_MS } from '../episodes/key-events.ts'
import { NO_ACTION } from './action-list.ts'
import type { PacedSegment } from './floor.ts'

/** The share of its full time that something gets, by the number of earlier actions that have shown it. */
const SHARES = [1, 0.85, 0.7, 0.6]
/** The stages on the way to an outcome. At the last share, they are drawn, but get neither a hold nor a caption. */
const STAGES: ReadonlySet<TraceEventKind> = new Set(['committed', 'campaign'])

/** Shortens what the user's earlier actions have already shown (docs/pacing.md). It takes a run's segments in order. */
export class Practice {
  /** For each kind of episode or key event, the actions that have shown it. */
  private readonly shownBy = new Map<string, Set<number>>()

  /** Returns a segment of `action` with its shorter times, and records what it shows. */
  shorten(segment: PacedSegment, action: number): PacedSegment {
    if (action === NO_ACTION) return segment
    const [from, to] = [segment.from.at, segment.to?.at ?? Infinity]
    const shareOf = (kind: string, at: number): number => {
      const actions = this.shownBy.get(kind) ?? new Set()
      if (at >= from && at < to) this.shownBy.set(kind, actions.add(action))
      return SHARES[Math.min(actions.size - Number(actions.has(action)), SHARES.length - 1)] ?? 1
    }
    const shortenEpisode = (episode: SlowMotionEpisode): SlowMotionEpisode => {
      const { kind, start, budget, failed, isForeground, share = 1 } = episode
      if (kind === 'heartbeat') return episode
      // A read, a stuck request and a write of a burst differ from a write by their budgets.
      return { ...episode, share: share * shareOf(`${kind} ${budget} ${failed} ${isForeground}`, start) }
    }
    const shortenKeyEvent = (key: KeyEvent): KeyEvent | readonly [] => {
      const { event, holdMs, readMs, inside } = key
      // A motion inside a member is what the user has opened it for.
      const share = inside === undefined ? shareOf(event.kind, event.at) : 1
      if (share === 1) return key
      if (share === SHARES.at(-1) && STAGES.has(event.kind)) return []
      // The caption of a decision must still fit.
      return { ...key, holdMs: holdMs * share, readMs: Math.max(readMs, Math.min(2 * holdMs, READ_MS)) }
    }
    return {
      ...segment,
      episodes: segment.episodes.map(shortenEpisode),
      keyEvents: segment.keyEvents.flatMap(shortenKeyEvent),
    }
  }
}
