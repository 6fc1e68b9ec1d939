import { memo } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { MemberView, PeerProgressView } from '../../../../model/protocol/view/world.ts'
import { useWhyCard } from '../../kit/why-context.tsx'
import styles from './FollowerProgressRow.module.css'

/** Shows the leader's progress for each follower (match index, next index, state) under that follower's column. */
export function FollowerProgressRow({
  leader,
  members,
}: {
  readonly leader: MemberView
  readonly members: readonly MemberView[]
}) {
  const t = useT()
  const why = useWhyCard()
  const maxInflight = useApp(({ run }) => run.recording?.config.maxInflightMsgs ?? 0)
  return (
    <div className={styles.rows} role="group" aria-label={t('panel.progressOf', { leader: leader.name })}>
      <div className={styles.title}>{t('panel.progressTitle', { leader: leader.name })}</div>
      <div className={styles.head}>
        {t('panel.match')}
        <br />
        {t('panel.next')}
      </div>
      {members.map((member) => {
        const peerProgress = leader.progress?.find((progress) => progress.peer === member.name)
        return (
          <div key={member.name} className={styles.cell}>
            {member.name === leader.name ? (
              <Pair match={member.durable} next={null} state={t('panel.itself')} note="" />
            ) : peerProgress === undefined ? null : (
              <button
                type="button"
                className={styles.explain}
                aria-label={ariaLabel(peerProgress)}
                onClick={() => why.open({ kind: 'progress', member: leader.name, peer: peerProgress.peer })}
              >
                <Pair
                  match={peerProgress.match}
                  next={peerProgress.next}
                  state={t(STATE[peerProgress.state])}
                  note={formatInflight(peerProgress)}
                />
              </button>
            )}
          </div>
        )
      })}
      <div className={styles.tail} />
    </div>
  )

  /**
   * Formats the in-flight appends and their limit as `2/512`, prefixed with "paused" if the leader has stopped sending.
   */
  function formatInflight(peerProgress: PeerProgressView): string {
    const inflightText = peerProgress.inflight > 0 ? `${peerProgress.inflight}/${maxInflight}` : ''
    return peerProgress.paused ? `${t('panel.progressPaused')} ${inflightText}`.trim() : inflightText
  }

  function ariaLabel(peerProgress: PeerProgressView): string {
    const state = t(STATE[peerProgress.state])
    const paused = peerProgress.paused ? `, ${t('panel.progressPaused')}` : ''
    const inflightText =
      peerProgress.inflight > 0
        ? `, ${t('panel.inflight', { n: peerProgress.inflight, most: maxInflight })}`
        : ''
    return t('panel.progressWhy', {
      peer: peerProgress.peer,
      match: peerProgress.match,
      next: peerProgress.next,
      state: state + paused + inflightText,
    })
  }
}

const STATE = {
  StateProbe: 'panel.stateProbe',
  StateReplicate: 'panel.stateReplicate',
  StateSnapshot: 'panel.stateSnapshot',
} as const

const Pair = memo(function Pair({
  match,
  next,
  state,
  note,
}: {
  readonly match: number
  readonly next: number | null
  readonly state: string
  readonly note: string
}) {
  return (
    <>
      <span className={styles.pair}>
        <b>{match}</b> <i>{state}</i>
      </span>
      <span className={styles.pair}>
        <span>{next ?? '–'}</span> <i>{note}</i>
      </span>
    </>
  )
})
