import { useState, useId, type KeyboardEvent } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession, useActionsLocked } from '../../../session/session-context.tsx'
import type { MemberView, MembershipView, World } from '../../../../model/frames/world.ts'
import { newMemberPeerUrl } from '../../../../model/recording/default-members.ts'
import controls from '../../kit/controls.module.css'
import styles from './MembersPanel.module.css'
import { focusMemberRow, useSendMembershipRequest } from './use-member-request.ts'
import { termLineCssColor } from '../../shared/term-colors.ts'

interface ActionsProps {
  readonly member: MemberView
  readonly world: World
  readonly selected: boolean
}

/** The action row under a member. It shows the next step for a joining member, and all actions for the selected one. */
export function MemberActions({ member, world, selected }: ActionsProps) {
  const locked = useActionsLocked()
  const view = world.cluster.memberships.find(({ name }) => name === member.name)
  if (view === undefined) return null
  if (view.membership === 'removed') {
    return selected && !locked && member.status === 'down' ? (
      <ReAddActions member={member} world={world} />
    ) : null
  }
  const learner = view.membership === 'learner' && !view.unstarted
  if (!selected && !learner && (!view.unstarted || locked)) return null
  return (
    <tr className={styles.actions}>
      <td colSpan={11}>
        {learner && <LearnerProgressBar member={member} world={world} />}
        {!locked && <Buttons member={member} world={world} view={view} selected={selected} />}
      </td>
    </tr>
  )
}

/** Actions for adding a new member under a removed member's name, which requires an empty data dir. */
function ReAddActions({ member, world }: Omit<ActionsProps, 'selected'>) {
  const m = useT('members')
  const session = useSession()
  const sendRequest = useSendMembershipRequest()
  const { name } = member
  const recorded = useApp(({ run }) => run.recording?.config.initialCluster)
  const taken = world.cluster.memberships.flatMap((one) => one.peerURLs)
  const peerURLs = recorded?.find((one) => one.name === name)?.peerURLs ?? [newMemberPeerUrl(name, taken)]
  return (
    <tr className={styles.actions}>
      <td colSpan={11}>
        <div className={styles.buttons} role="group" aria-label={m('actionsOf', { name })}>
          <Button
            label={m('addAgain', { name })}
            onPress={() => sendRequest({ verb: 'member-add', name, peerURLs, learner: false })}
          />
          {member.disk.walBytes > 0 && (
            <Button
              label={m('wipe', { name })}
              onPress={() => void session.act({ kind: 'wipe', member: name })}
            />
          )}
          <span className={styles.note}>{m('againNote', { name })}</span>
        </div>
      </td>
    </tr>
  )
}

function Buttons({ member, world, view, selected }: ActionsProps & { readonly view: MembershipView }) {
  const t = useT()
  const m = useT('members')
  const session = useSession()
  const sendRequest = useSendMembershipRequest()
  const [isEditingUrls, setEditingUrls] = useState(false)
  const { name, id } = member
  const { leader } = world.cluster
  const isRunningVoter = view.membership === 'voter' && member.status === 'running'
  const isFollower = isRunningVoter && leader !== null && leader !== name
  const withRefocus = (act: () => void) => () => {
    act()
    focusMemberRow(name)
  }
  return (
    <div className={styles.buttons} role="group" aria-label={m('actionsOf', { name })}>
      {view.unstarted && (
        <Button
          label={t('stage.startMember', { name })}
          solid
          onPress={withRefocus(() => void session.act({ kind: 'start', member: name }))}
        />
      )}
      {view.membership === 'learner' && !view.unstarted && (
        <Button label={m('promote', { name })} onPress={() => sendRequest({ verb: 'member-promote', id })} />
      )}
      {selected && (
        <Button label={m('remove', { name })} onPress={withRefocus(() => void session.removeMember(name))} />
      )}
      {selected && isFollower && (
        <Button
          label={m('transfer', { name })}
          onPress={withRefocus(() => void session.act({ kind: 'transfer', member: name }))}
        />
      )}
      {selected && isRunningVoter && member.role !== 'leader' && (
        <Button
          label={m('startElection', { name })}
          onPress={withRefocus(() => void session.act({ kind: 'campaign', member: name }))}
        />
      )}
      {selected && !isEditingUrls && (
        <Button label={m('update', { name })} onPress={() => setEditingUrls(true)} />
      )}
      {selected && isEditingUrls && (
        <PeerUrlForm
          name={name}
          urls={view.peerURLs}
          onSend={(peerURLs) => sendRequest({ verb: 'member-update', id, peerURLs })}
          onClose={() => {
            setEditingUrls(false)
            focusMemberRow(name)
          }}
        />
      )}
      {selected && !isEditingUrls && (
        <Button label={m('serverLog')} onPress={() => session.setView({ serverLog: { member: name } })} />
      )}
      {selected && !isEditingUrls && (
        <span className={styles.note}>{m('address', { url: view.peerURLs.join(', ') })}</span>
      )}
    </div>
  )
}

function Button({
  label,
  solid = false,
  onPress,
}: {
  readonly label: string
  readonly solid?: boolean
  readonly onPress: () => void
}) {
  return (
    <button
      type="button"
      className={solid ? `${controls.button} ${controls.solid}` : controls.button}
      onClick={onPress}
    >
      {label}
    </button>
  )
}

const READY_PERCENT = 90

/** Shows a learner's progress toward 90% of the leader's log, at which it can be promoted. */
function LearnerProgressBar({ member, world }: { readonly member: MemberView; readonly world: World }) {
  const m = useT('members')
  const leader = world.members.find(({ name }) => name === world.cluster.leader)
  const match = leader?.progress?.find(({ peer }) => peer === member.name)?.match ?? 0
  const last = leader?.last.index ?? 0
  const share = Math.min(100, Math.floor((match * 100) / Math.max(1, last)))
  return (
    <p className={styles.learner}>
      <svg width="124" height="16" viewBox="-2 -2 124 16" aria-hidden="true">
        <path d={`M0 6H${1.2 * share}`} stroke={termLineCssColor(member.term)} strokeWidth="8" />
        <path d="M0 1.5H120V10.5H0Z" fill="none" stroke="var(--l3)" strokeWidth="1.5" />
        <path d={`M${1.2 * READY_PERCENT}-2V14`} stroke="var(--i1)" strokeWidth="2.5" />
      </svg>
      {m('learnerAt', { match, last, percent: share })}
    </p>
  )
}

const URLS = 'https?://[^\\s,/]+:\\d+(,https?://[^\\s,/]+:\\d+)*'

/** A form for updating a member's peer URLs. Escape cancels it. */
function PeerUrlForm({
  name,
  urls,
  onSend,
  onClose,
}: {
  readonly name: string
  readonly urls: readonly string[]
  readonly onSend: (urls: readonly string[]) => void
  readonly onClose: () => void
}) {
  const m = useT('members')
  const id = useId()
  const [text, setText] = useState(urls.join(','))
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    onClose()
  }
  return (
    <form
      className={styles.form}
      onKeyDown={handleKeyDown}
      onSubmit={(event) => {
        event.preventDefault()
        onSend(text.split(','))
        onClose()
      }}
    >
      <label htmlFor={id}>{m('peerURL', { name })}</label>
      <input
        id={id}
        className={`${controls.field} ${styles.field}`}
        value={text}
        pattern={URLS}
        title={m('urlForm')}
        required
        autoFocus
        spellCheck={false}
        onChange={(event) => setText(event.target.value)}
      />
      <button type="submit" className={controls.button}>
        {m('send')}
      </button>
      <button type="button" className={controls.button} onClick={onClose}>
        {m('cancel')}
      </button>
    </form>
  )
}
