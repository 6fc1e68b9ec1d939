import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession, useActionsLocked } from '../../../session/session-context.tsx'
import {
  createVoterSet,
  clusterVoterSets,
  type VoterSet,
} from '../../../../model/protocol/view/voter-sets.ts'
import { largestConnectedGroup } from '../../../../model/protocol/view/reachability.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import type { Name } from '../../../../model/input/input.ts'
import controls from '../../kit/controls.module.css'
import { QuorumBar } from '../../kit/QuorumBar.tsx'
import styles from './MembersPanel.module.css'
import { unusedMemberNames } from './member-change-preview.ts'
import { quorumBarVotersByName } from './voter-pips.ts'

/** Number of new member names offered as future voters. */
const NEW_VOTER_CHOICES = 2

/**
 * Changes several voters at once through the raft library's joint consensus. The user checks the future voters and
 * previews both quorums. An explicit joint configuration must be left manually.
 */
export function JointConsensusForm({ world }: { readonly world: World }) {
  const m = useT('members')
  const joint = world.cluster.joint
  return (
    <details className={styles.joint} open={joint !== null || undefined}>
      <summary>{m('joint')}</summary>
      <p className={styles.note}>{m('jointNote')}</p>
      {joint === null ? (
        <VoterPicker world={world} />
      ) : (
        <ActiveJointConfig world={world} autoLeave={joint.autoLeave} />
      )}
    </details>
  )
}

function VoterPicker({ world }: { readonly world: World }) {
  const m = useT('members')
  const session = useSession()
  const locked = useActionsLocked()
  const [changed, setChanged] = useState<ReadonlySet<Name>>(new Set())
  const [explicit, setExplicit] = useState(true)
  const { memberships, leader } = world.cluster
  const outgoing = memberships.filter(({ membership }) => membership === 'voter').map(({ name }) => name)
  const present = memberships.filter(({ membership }) => membership !== 'removed').map(({ name }) => name)
  const names = [...present, ...unusedMemberNames(world.cluster, NEW_VOTER_CHOICES)]
  const incoming = names.filter((name) => outgoing.includes(name) !== changed.has(name))
  const toggle = (name: Name): void => {
    const next = new Set(changed)
    if (!next.delete(name)) next.add(name)
    setChanged(next)
  }
  const same = incoming.length === outgoing.length && incoming.every((name) => outgoing.includes(name))
  const submit = (): void => {
    setChanged(new Set())
    void session.act({ kind: 'reconfigure', voters: incoming, explicit })
  }
  return (
    <>
      <fieldset className={styles.voters} disabled={locked}>
        <legend>{m('votersToBe')}</legend>
        {names.map((name) => (
          <label key={name}>
            <input type="checkbox" checked={incoming.includes(name)} onChange={() => toggle(name)} />
            {name}
          </label>
        ))}
      </fieldset>
      <JointQuorumBars
        incoming={createVoterSet(incoming)}
        outgoing={createVoterSet(outgoing)}
        world={world}
      />
      {!locked && (
        <p className={styles.buttons}>
          <label className={styles.strict} style={{ marginLeft: 0 }}>
            <input
              type="checkbox"
              checked={explicit}
              onChange={(event) => setExplicit(event.target.checked)}
            />
            {m('explicit')}
          </label>
          <button
            type="button"
            className={controls.button}
            disabled={same || incoming.length === 0 || leader === null}
            onClick={submit}
          >
            {m('goJoint')}
          </button>
        </p>
      )}
    </>
  )
}

function ActiveJointConfig({ world, autoLeave }: { readonly world: World; readonly autoLeave: boolean }) {
  const m = useT('members')
  const session = useSession()
  const locked = useActionsLocked()
  const hasLeader = useApp(({ moment }) => moment?.world.cluster.leader != null)
  const { joint } = world.cluster
  const [incoming, outgoing] = clusterVoterSets(world)
  if (joint === null || outgoing === undefined) return null
  return (
    <>
      <JointQuorumBars incoming={incoming} outgoing={outgoing} world={world} />
      {autoLeave ? (
        <p className={styles.note}>{m('autoLeave')}</p>
      ) : (
        !locked && (
          <p className={styles.buttons}>
            <button
              type="button"
              className={`${controls.button} ${controls.solid}`}
              disabled={!hasLeader}
              onClick={() => void session.act({ kind: 'leave-joint' })}
            >
              {m('leaveJoint')}
            </button>
          </p>
        )
      )}
    </>
  )
}

/** Shows the incoming and outgoing voters of a joint configuration, each with its own quorum bar. */
function JointQuorumBars({
  incoming,
  outgoing,
  world,
}: {
  readonly incoming: VoterSet
  readonly outgoing: VoterSet
  readonly world: World
}) {
  const m = useT('members')
  const bar = (of: VoterSet, label: string) => (
    <p className={styles.voterSet}>
      <QuorumBar
        pips={quorumBarVotersByName(world, of.names)}
        quorum={of.quorum}
        term={world.cluster.term}
        label={label}
      />
      <span>{label}</span>
    </p>
  )
  const up = (of: VoterSet): number => largestConnectedGroup(of.names, world).length
  return (
    <div className={styles.voterSets}>
      {bar(
        incoming,
        m('incoming', { voters: incoming.names.length, quorum: incoming.quorum, up: up(incoming) }),
      )}
      {bar(
        outgoing,
        m('outgoing', { voters: outgoing.names.length, quorum: outgoing.quorum, up: up(outgoing) }),
      )}
    </div>
  )
}
