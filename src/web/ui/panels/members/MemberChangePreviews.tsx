import { formatSeconds } from '../../../../base/text.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession, useActionsLocked } from '../../../session/session-context.tsx'
import { clusterVoterSets } from '../../../../model/frames/voter-sets.ts'
import { largestConnectedGroup } from '../../../../model/frames/reachability.ts'
import type { World } from '../../../../model/frames/world.ts'
import { DEFAULT_RELEASE } from '../../../../model/releases/releases.ts'
import { nextMemberName } from '../../../../model/recording/default-members.ts'
import controls from '../../kit/controls.module.css'
import { QuorumBar } from '../../kit/QuorumBar.tsx'
import styles from './MembersPanel.module.css'
import { previewMemberChanges, type MemberChangePreview } from './member-change-preview.ts'
import { focusMemberRow } from './use-member-request.ts'
import { quorumBarVoters } from './voter-pips.ts'
import type { Pip } from '../../../../model/frames/voter-tallies.ts'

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
