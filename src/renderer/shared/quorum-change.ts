import type { SceneInputs, QuorumChange } from './scene.ts'

/** Playback milliseconds for which a change of quorum is shown. It outlasts other effects, because it has to be read. */
const QUORUM_CHANGE_MS = 3400
/** The progress at which a change is shown without motion. Its shapes have changed, and it has not begun to close. */
const SETTLED = 0.7

/** Returns the latest change in the number of voters, if it is recent. Joint changes have two quorums, and are left out. */
export function findQuorumChange({
  events,
  world,
  at,
  restedAt,
  viewMs,
  isStill,
}: SceneInputs): QuorumChange | null {
  const event = events.findLast(({ kind }) => kind === 'configured')
  if (event?.kind !== 'configured' || event.before === undefined || world.cluster.joint !== null) return null
  const progress = (viewMs(at) - viewMs(event.at)) / QUORUM_CHANGE_MS
  if (progress >= 1) return null
  const { before, voters, quorum, subject } = event
  return {
    from: before,
    to: { voters, quorum },
    subject,
    progress: isStill ? SETTLED : event.at === restedAt ? Math.max(SETTLED, progress) : progress,
  }
}
