import { formatRequestForDisplay } from '../../model/input/command-text.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { RecordingPlayer } from '../cluster/player.ts'

/** Events whose times differ by less than this between two runs count as the same. */
const TIME_TOLERANCE: SimMicros = 500_000

const KINDS = ['leads', 'campaigns', 'answered', 'committed'] as const

/** An event by which two runs are compared: an election win, a campaign, a client response or a commit. */
interface Milestone {
  readonly kind: (typeof KINDS)[number]
  readonly at: SimMicros
  /** Identifies the milestone regardless of its time. */
  readonly key: string
}

/**
 * Returns the time of the earliest milestone that differs between two runs or comes much later in one, or null if there
 * is none up to `until`. The milestones of each kind are compared in order.
 */
export function findRunDivergence(a: Recording, b: Recording, until: SimMicros): SimMicros | null {
  const runs = [a, b].map((recording) => listMilestones(recording, until + TIME_TOLERANCE))
  let first = Infinity
  for (const kind of KINDS) {
    const [ours = [], theirs = []] = runs.map((run) => run.filter((milestone) => milestone.kind === kind))
    for (let i = 0; i < Math.max(ours.length, theirs.length); i++) {
      const [one, other] = [ours[i], theirs[i]]
      if (one?.key === other?.key && Math.abs((one?.at ?? 0) - (other?.at ?? 0)) < TIME_TOLERANCE) continue
      first = Math.min(first, one?.at ?? Infinity, other?.at ?? Infinity)
      break
    }
  }
  return first <= until ? first : null
}

function listMilestones(recording: Recording, until: SimMicros): readonly Milestone[] {
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(until))
  const milestones: Milestone[] = []
  // The highest index that any leader has reported as committed.
  let committed = 0
  for (const event of player.sim.trace.since(0)) {
    const { at } = event
    if (event.kind === 'campaign' && event.type !== 'pre')
      milestones.push({ kind: 'campaigns', at, key: `${event.member} ${event.term}` })
    if (event.kind === 'election' && event.result === 'won' && !event.pre)
      milestones.push({ kind: 'leads', at, key: `${event.member} ${event.term}` })
    if (event.kind === 'committed' && event.leads) {
      for (let index = Math.max(event.from, committed + 1); index <= event.to; index++) {
        const term = event.runs.findLast((run) => run.index <= index)?.term ?? event.term
        milestones.push({ kind: 'committed', at, key: `${index} ${term}` })
      }
      committed = Math.max(committed, event.to)
    }
    if (event.kind === 'client-done') {
      const { client, status, what } = event
      milestones.push({ kind: 'answered', at, key: `${client} ${status} ${formatRequestForDisplay(what)}` })
    }
  }
  return milestones
}
