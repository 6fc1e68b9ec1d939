import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import {
  compareReleases,
  type MinorVersion,
  minorVersionOf,
  type EtcdRelease,
} from '../../../model/releases/releases.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import type { DisplayedMoment } from '../../../web/session/store/app-state.ts'

/** A simulated start, upgrade or recovery of the user's data dirs. */
export interface DataDirDryRun {
  /** Target version of a rolling upgrade, or null for no upgrade. */
  readonly to: MinorVersion | null
  /** Whether the run executes a recovery plan. */
  readonly recovers: boolean
  /** Simulated time of the last planned action. */
  readonly until: SimMicros
}

/** Progress of a dry run at the playhead. */
export interface DryRunProgress {
  /** `waits` means that all actions are done but there is no leader yet. */
  readonly stage: 'running' | 'waits' | 'done' | 'died'
  /** The member that exited with a fatal error, or else the leader ('' if there is none). */
  readonly name: Name
  /** The member's fatal error message, or ''. */
  readonly fatalError: string
  /** The release of the failed member, or else the oldest release that is running. */
  readonly release: EtcdRelease | null
  /** Member counts: in the cluster, running, and running the target release. */
  readonly members: number
  readonly running: number
  readonly done: number
}

export function getDryRunProgress(
  { pos, world, events }: Pick<DisplayedMoment, 'pos' | 'world' | 'events'>,
  { to, until }: DataDirDryRun,
): DryRunProgress {
  const { memberships, leader, leaderHasQuorum } = world.cluster
  const releaseOf = (member: Name): EtcdRelease | null =>
    memberships.find(({ name }) => name === member)?.release ?? null
  const isDown = (member: Name): boolean =>
    world.members.some(({ name, status }) => name === member && status === 'down')
  const running = world.members.filter(({ status }) => status === 'running').map(({ name }) => name)
  const done = running.filter((name) => {
    const release = releaseOf(name)
    return release !== null && minorVersionOf(release) === to
  }).length
  const members = memberships.filter(({ membership }) => membership !== 'removed').length
  const all = { members, running: running.length, done }
  const fatalExit = events.findLast(
    (event): event is TraceEventOf<'stopped'> => isFatal(event) && isDown(event.member),
  )
  if (fatalExit !== undefined) {
    const { member: name, text: fatalError } = fatalExit
    return { ...all, stage: 'died', name, fatalError, release: releaseOf(name) }
  }
  const hasLeader = leader !== null && leaderHasQuorum
  const isOver = pos.at > until && (to === null || done === running.length)
  const release = running.flatMap((name) => releaseOf(name) ?? []).toSorted(compareReleases)[0] ?? null
  return {
    ...all,
    stage: !isOver ? 'running' : hasLeader ? 'done' : 'waits',
    name: leader ?? '',
    fatalError: '',
    release,
  }
}

function isFatal(event: TraceEvent): event is TraceEventOf<'stopped'> {
  return event.kind === 'stopped' && event.why === 'fatal'
}
