import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'
import {
  compareReleases,
  type Minor,
  minorNameOf,
  type Release,
} from '../../../../model/releases/releases.ts'
import type { TraceEvent, TraceOf } from '../../../../model/events/trace.ts'
import type { ShownMoment } from '../../../session/store/app-state.ts'

/** What the reader's files do in the lab. */
export interface LabRehearsal {
  /** The members are upgraded to it one after the other; null: nobody is. */
  readonly to: Minor | null
  /** The commands of a way back are played. */
  readonly recovers: boolean
  /** When the last thing is done that was planned. */
  readonly until: SimMicros
}

/** How far that has come at the moment shown, as the simulation has it. */
export interface RehearsalState {
  /** `waits`: all is done, and nobody leads. */
  readonly stage: 'goes' | 'waits' | 'done' | 'died'
  /** Who died, else who leads. */
  readonly name: Name
  /** What a member died with. */
  readonly words: string
  /** That of whoever died, else the oldest that runs. */
  readonly release: Release | null
  /** So many members the cluster has, so many run, and so many of these the release that is wanted. */
  readonly members: number
  readonly running: number
  readonly done: number
}

export function rehearsalState(
  { pos, world, events }: Pick<ShownMoment, 'pos' | 'world' | 'events'>,
  { to, until }: LabRehearsal,
): RehearsalState {
  const { standings, leader, leaderHasQuorum } = world.cluster
  const releaseOf = (member: Name): Release | null =>
    standings.find(({ name }) => name === member)?.release ?? null
  const isDown = (member: Name): boolean =>
    world.members.some(({ name, status }) => name === member && status === 'down')
  const running = world.members.filter(({ status }) => status === 'running').map(({ name }) => name)
  const done = running.filter((name) => {
    const release = releaseOf(name)
    return release !== null && minorNameOf(release) === to
  }).length
  const members = standings.filter(({ standing }) => standing !== 'removed').length
  const all = { members, running: running.length, done }
  const death = events.findLast(
    (event): event is TraceOf<'stopped'> => isFatal(event) && isDown(event.member),
  )
  if (death !== undefined) {
    const { member: name, text: words } = death
    return { ...all, stage: 'died', name, words, release: releaseOf(name) }
  }
  const leads = leader !== null && leaderHasQuorum
  const isOver = pos.at > until && (to === null || done === running.length)
  const release = running.flatMap((name) => releaseOf(name) ?? []).toSorted(compareReleases)[0] ?? null
  return {
    ...all,
    stage: !isOver ? 'goes' : leads ? 'done' : 'waits',
    name: leader ?? '',
    words: '',
    release,
  }
}

function isFatal(event: TraceEvent): event is TraceOf<'stopped'> {
  return event.kind === 'stopped' && event.why === 'fatal'
}
