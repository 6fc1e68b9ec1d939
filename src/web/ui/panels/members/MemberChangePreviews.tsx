import { formatSeconds } from '../../../../base/text.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession, useActionsLocked } from '../../../session/session-context.tsx'
import { clusterVoterSets } from '../../../../model/frames/voter-sets.ts'
import { largestConnectedGroup } from '../../../../model/frames/reachability.ts'
import type { World, ClusterView, MembershipView } from '../../../../model/frames/world.ts'
import {
  DEFAULT_RELEASE,
  connectionsNeededToAddMember,
  type ReleaseBehavior,
} from '../../../../model/releases/releases.ts'
import { nextMemberName } from '../../../../model/recording/default-members.ts'
import controls from '../../kit/controls.module.css'
import { QuorumBar } from '../../shared/QuorumBar.tsx'
import styles from './MembersPanel.module.css'
import { focusMemberRow } from './use-member-request.ts'
import type { Pip } from '../../../../model/frames/voter-tallies.ts'
import { quorumSize } from '../../../../base/quorum.ts'
import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'

/**
 * Compares the current quorum with the quorum after adding a member first or removing one first, each with a button to
 * do it.
 */
export function MemberChangePreviews({ world, at }: { readonly world: World; readonly at: number }) {
  const strict = useApp(({ run }) => run.recording?.config.strictReconfigCheck ?? true)
  const etcd = { release: useApp(({ run }) => run.recording?.config.release ?? DEFAULT_RELEASE) }
  const running = (name: string): boolean =>
    world.members.some((member) => member.name === name && member.status === 'running')
  const counted = largestConnectedGroup(clusterVoterSets(world)[0].names, world)
  const next = nextMemberName(world.cluster.memberships.map(({ name }) => name))
  return (
    <ul className={styles.plans}>
      {previewMemberChanges(world.cluster, running, counted, at, strict, etcd).map((preview) => (
        <PreviewCard key={preview.kind} preview={preview} world={world} next={next} />
      ))}
    </ul>
  )
}

interface PreviewProps {
  readonly preview: MemberChangePreview
  readonly world: World
  /** The name that a new member would get. */
  readonly next: string
}

function PreviewCard({ preview, world, next }: PreviewProps) {
  const m = useT('members')
  const { kind, up, needed, voters, disconnected, recentlyConnected } = preview
  const label = m('quorum', { voters, quorum: needed })
  return (
    <li className={styles.plan} data-rejected={preview.rejected || undefined}>
      <strong>{heading()}</strong>
      {!preview.stuck && (
        <>
          <QuorumBar pips={previewPips()} quorum={needed} term={world.cluster.term} label={label} />
          <code>
            {up} {up >= needed ? '≥' : '<'} {needed}
          </code>
        </>
      )}
      <span>{explanation()}</span>
      <PreviewButtons preview={preview} world={world} next={next} />
    </li>
  )

  function heading(): string {
    const member = preview.member ?? next
    if (kind === 'now') return m('now')
    if (kind === 'remove') {
      if (preview.stuck) return m('removeStuck', { member })
      return m(preview.rejected ? 'removeRejected' : 'removeAllowed', { member })
    }
    if (preview.rejected && preview.countsFrom !== null)
      return m('addNotYet', { member, at: formatSeconds(preview.countsFrom) })
    if (preview.rejected) return m('addRejected', { member })
    if (preview.stuck) return m('addStuck', { member })
    return m(up < needed ? 'addLoses' : 'addAllowed', { member })
  }

  function explanation(): string {
    const [{ names, quorum }] = clusterVoterSets(world)
    const asked = world.cluster.contactMember ?? ''
    if (preview.stuck)
      return m('stuck', {
        up: largestConnectedGroup(names, world).length,
        voters: names.length,
        needed: quorum,
      })
    if (disconnected.length > 0) return m('away', { asked, away: disconnected, recent: recentlyConnected })
    if (recentlyConnected.length > 0) return m('connectedTooRecently', { asked, names: recentlyConnected })
    if (kind === 'add' && up < needed) return m('loses', { up, voters, needed, name: next })
    return m('runs', { up, voters, needed })
  }

  function previewPips(): readonly Pip[] {
    const pips = quorumBarVoters(world)
    if (kind === 'add') return [...pips, { name: next, state: 'missing' }]
    return pips.filter(({ name }) => name !== preview.member)
  }
}

function PreviewButtons({ preview, world, next }: PreviewProps) {
  const m = useT('members')
  const session = useSession()
  const locked = useActionsLocked()
  const leaving = world.members.find(({ name }) => name === preview.member)
  if (locked || preview.kind === 'now') return null
  if (preview.kind === 'remove') {
    return leaving === undefined ? null : (
      <p className={styles.buttons}>
        <button
          type="button"
          className={controls.button}
          onClick={() => {
            void session.removeMember(leaving.name)
            focusMemberRow(leaving.name)
          }}
        >
          {m('remove', { name: leaving.name })}
        </button>
      </p>
    )
  }
  // This panel shows the step between `member add` and the new member's start.
  const add = (learner: boolean): void => void session.addMember({ learner, start: false })
  return (
    <p className={styles.buttons}>
      <button type="button" className={controls.button} onClick={() => add(false)}>
        {m('addVoter', { name: next })}
      </button>
      <button
        type="button"
        className={controls.button}
        aria-label={m('addLearner', { name: next })}
        onClick={() => add(true)}
      >
        {m('asLearner')}
      </button>
    </p>
  )
}

/** The effect that a membership change would have on the quorum, and whether etcd would accept it. */
interface MemberChangePreview {
  readonly kind: 'now' | 'add' | 'remove'
  /** The member to remove, or null for other kinds. */
  readonly member: Name | null
  /** Number of voters that are running and can reach each other. */
  readonly up: number
  readonly voters: number
  readonly needed: number
  /**
   * Voters that block a rejected change: those not connected to the member that handles it, and those connected for
   * less than 5 s. Empty unless rejected.
   */
  readonly disconnected: readonly Name[]
  readonly recentlyConnected: readonly Name[]
  /** When the recently connected voters will have been connected long enough, or null if a voter is disconnected. */
  readonly countsFrom: SimMicros | null
  readonly rejected: boolean
  /** Whether the change cannot be committed, even if accepted, because no quorum is running. */
  readonly stuck: boolean
}

/**
 * Previews three cases: no change, adding a member first, and removing an unavailable voter first. `counted` lists the
 * voters that are running and can reach each other. Without `strict` (the strict reconfiguration check), nothing is
 * rejected.
 */
export function previewMemberChanges(
  cluster: ClusterView,
  running: (name: Name) => boolean,
  counted: readonly Name[],
  at: SimMicros,
  strict: boolean,
  etcd: Pick<ReleaseBehavior, 'release'>,
): readonly MemberChangePreview[] {
  const voters = cluster.memberships.filter(({ membership }) => membership === 'voter')
  const n = voters.length
  const up = counted.length
  const missing = voters.filter(
    ({ name, countsAfter }) => name !== cluster.contactMember && at <= (countsAfter ?? Infinity),
  )
  const countsFrom = nextTenthAfter(missing.map(({ countsAfter }) => countsAfter))
  const names = (of: readonly MembershipView[]): readonly Name[] => of.map(({ name }) => name)
  const disconnected = names(missing.filter(({ connectedSince }) => connectedSince === null))
  const recentlyConnected = names(missing.filter(({ connectedSince }) => connectedSince !== null))
  const started = voters.filter(({ unstarted }) => !unstarted).length
  const plan = (
    kind: MemberChangePreview['kind'],
    count: number,
    alive: number,
    rejected: boolean,
    member: Name | null = null,
  ): MemberChangePreview => ({
    kind,
    member,
    up: alive,
    voters: count,
    needed: quorumSize(count),
    disconnected: rejected ? disconnected : [],
    recentlyConnected: rejected ? recentlyConnected : [],
    countsFrom: rejected ? countsFrom : null,
    rejected,
    stuck: kind !== 'now' && up < quorumSize(n),
  })
  const addRejected =
    strict &&
    (n - missing.length < connectionsNeededToAddMember(etcd, n) ||
      (started < quorumSize(n + 1) && !(started === 1 && n === 1)))
  // Prefer a voter that is not running, then one that is running but unreachable (partitioned or paused).
  const unavailable =
    voters.find(({ name }) => !running(name)) ??
    voters.find(
      ({ name, connectedSince }) =>
        connectedSince === null && cluster.contactMember !== null && name !== cluster.contactMember,
    )
  const plans = [plan('now', n, up, false), plan('add', n + 1, up, addRejected)]
  if (unavailable === undefined || n === 1) return plans
  const removeRejected = strict && started - (unavailable.unstarted ? 0 : 1) < quorumSize(n - 1)
  return [
    ...plans,
    plan('remove', n - 1, counted.includes(unavailable.name) ? up - 1 : up, removeRejected, unavailable.name),
  ]
}

/** Returns the first tenth of a second after all the given times, or null if there are none or one is null. */
function nextTenthAfter(moments: readonly (SimMicros | null)[]): SimMicros | null {
  if (moments.length === 0 || moments.includes(null)) return null
  const last = Math.max(...moments.map((from) => from ?? 0))
  return Math.ceil((last + 1) / 100_000) * 100_000
}

/**
 * Returns a quorum bar pip for each voter: in the largest connected group, running outside it, down, or never started.
 */
export function quorumBarVoters(world: World): readonly Pip[] {
  const { memberships } = world.cluster
  const names = memberships.filter(({ membership }) => membership === 'voter').map(({ name }) => name)
  const counted = largestConnectedGroup(names, world)
  return names.map((name) => {
    const member = world.members.find((one) => one.name === name)
    if (member === undefined || member.unstarted) return { name, state: 'missing' }
    if (counted.includes(name)) return { name, state: 'acked' }
    return { name, state: member.status === 'running' ? 'stored' : 'down' }
  })
}
