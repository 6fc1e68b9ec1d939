import { useState, useEffect, useRef, type RefObject, type UIEvent } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession, useActionsLocked, useIsLive } from '../../../session/session-context.tsx'
import { clusterVoterSets } from '../../../../model/frames/voter-sets.ts'
import { remainingFailureTolerance, largestConnectedGroup } from '../../../../model/frames/reachability.ts'
import type { World } from '../../../../model/frames/world.ts'
import controls from '../../kit/controls.module.css'
import { QuorumBar } from '../../shared/QuorumBar.tsx'
import { MembersTable } from './MembersTable.tsx'
import styles from './MembersPanel.module.css'
import { MemberChangePreviews, quorumBarVoters } from './MemberChangePreviews.tsx'
import { serverLogUpTo, ServerLogFilter, ServerLog } from './ServerLog.tsx'
import { formatClientCommand } from '../../../../i18n/text-part.ts'
import { formatEventCaption } from '../../../../i18n/captions.ts'
import { type Pos, comparePos } from '../../../../model/position.ts'
import { RichText } from '../../shared/RichText.tsx'
import { useWhyCard } from '../../shared/why-context.tsx'
import type { EventLogEntry } from '../../../../model/frames/event-log.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'

/**
 * The "Members" panel: lists the cluster's members, previews how each membership change affects the quorum, and applies
 * changes.
 */
export function MembersPanel() {
  const t = useT()
  const moment = useApp((state) => state.moment)
  const log = useApp(({ view }) => view.serverLog)
  const eventLog = useApp(({ run }) => run.eventLog)
  const [names, setNames] = useState(false)
  const members = moment?.world.members ?? []
  const lines = log === null || moment === null ? [] : serverLogUpTo(eventLog, moment.pos, log.member)
  const { scrollerRef, onScroll } = useStickToBottom(
    log === null ? null : `${log.member ?? ''} ${lines.at(-1)?.id ?? 0}`,
  )
  return (
    <section className={styles.panel} aria-label={t('panel.members')} data-log={log !== null || undefined}>
      <div className={styles.head}>
        <PageSwitch log={log !== null} />
        {log !== null && (
          <ServerLogFilter members={members} member={log.member} names={names} onNames={setNames} />
        )}
      </div>
      {moment === null ? (
        <p>{t('panel.loading')}</p>
      ) : log !== null ? (
        <div className={styles.log} ref={scrollerRef} onScroll={onScroll}>
          <ServerLog members={members} lines={lines} member={log.member} names={names} />
        </div>
      ) : (
        <>
          <MembersTable world={moment.world} at={moment.pos.at} />
          <QuorumSummary world={moment.world} />
          {moment.world.cluster.joint === null && (
            <MemberChangePreviews world={moment.world} at={moment.pos.at} />
          )}
          <LastMemberChange pos={moment.pos} />
        </>
      )}
    </section>
  )
}

/** Switches between the panel's two pages: the member list and the server logs. */
function PageSwitch({ log }: { readonly log: boolean }) {
  const t = useT()
  const m = useT('members')
  const session = useSession()
  return (
    <div className={controls.segments} role="group" aria-label={m('pages')}>
      <button
        type="button"
        className={controls.segment}
        aria-pressed={!log}
        onClick={() => session.setView({ serverLog: null })}
      >
        {t('panel.members')}
      </button>
      <button
        type="button"
        className={controls.segment}
        aria-pressed={log}
        onClick={() => session.setView({ serverLog: { member: null } })}
      >
        {m('serverLogs')}
      </button>
    </div>
  )
}

/** Shows the quorum bar, how many more failures the cluster tolerates, and the strict reconfiguration check switch. */
function QuorumSummary({ world }: { readonly world: World }) {
  const m = useT('members')
  const { cluster } = world
  const { voters, quorum } = cluster
  if (cluster.joint !== null) return null
  const spare = remainingFailureTolerance(world)
  const up = largestConnectedGroup(clusterVoterSets(world)[0].names, world).length
  return (
    <div className={styles.summary}>
      <QuorumBar
        pips={quorumBarVoters(world)}
        quorum={quorum}
        term={cluster.term}
        label={m('quorum', { voters, quorum })}
      />
      <span className={spare < 0 ? styles.lost : ''}>
        {m('quorum', { voters, quorum })} ·{' '}
        {spare < 0 ? m('noQuorum', { up, quorum }) : m('canLose', { n: spare })}
      </span>
      <StrictSwitch />
    </div>
  )
}

/**
 * Keeps a container scrolled to the bottom whenever `newest` changes, unless the user has scrolled up. Null disables
 * it.
 */
function useStickToBottom(newest: string | null): {
  readonly scrollerRef: RefObject<HTMLDivElement | null>
  readonly onScroll: (event: UIEvent<HTMLElement>) => void
} {
  const scrollerRef = useRef<HTMLDivElement>(null)
  const follows = useRef(true)
  useEffect(() => {
    const box = scrollerRef.current
    if (newest === null) follows.current = true
    else if (box !== null && follows.current) box.scrollTop = box.scrollHeight
  }, [newest])
  return {
    scrollerRef,
    onScroll: ({ currentTarget: box }) => {
      if (newest !== null) follows.current = box.scrollHeight - box.scrollTop - box.clientHeight < 24
    },
  }
}

/**
 * Toggles etcd's --strict-reconfig-check. The flag applies to the whole run, so the run is replayed up to the playhead
 * with the same seed and actions.
 */
function StrictSwitch() {
  const m = useT('members')
  const session = useSession()
  const strict = useApp(({ run }) => run.recording?.config.strictReconfigCheck ?? true)
  const pos = useApp(({ moment }) => moment?.pos ?? null)
  const locked = useActionsLocked()
  const isLive = useIsLive()
  const change = (): void => {
    const recording = session.recording()
    const config = { ...recording.config, strictReconfigCheck: !strict }
    void session.load({ ...recording, config }, pos)
  }
  return (
    <label className={styles.strict} title={m('strictHint')} data-off={!strict || undefined}>
      <input type="checkbox" checked={strict} disabled={locked || isLive} onChange={change} />
      {m(strict ? 'strict' : 'strictOff')}
    </label>
  )
}

/**
 * Shows the last membership request as an etcdctl command with its response and, if it was rejected, the reason. A
 * failure is scrolled into view once.
 */
function LastMemberChange({ pos }: { readonly pos: Pos }) {
  const t = useT()
  const m = useT('members')
  const why = useWhyCard()
  const eventLog = useApp(({ run }) => run.eventLog)
  const last = findLastMemberChange(eventLog, pos)
  const box = useRef<HTMLElement>(null)
  const shown = useRef(0)
  const failedRequest = last?.done?.status === 'ok' ? 0 : (last?.done?.request ?? 0)
  useEffect(() => {
    if (failedRequest <= shown.current) return
    shown.current = failedRequest
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [failedRequest])
  if (last === null) return null
  const { sent, rejected, done } = last
  const reason = rejected === null ? null : formatEventCaption(rejected, t.lang)
  return (
    <section className={styles.response} ref={box} aria-label={m('answer')}>
      <pre>
        <b>{`$ etcdctl ${formatClientCommand(sent.what)}`}</b>
      </pre>
      <pre role="status">{done === null ? m('waiting', { to: sent.to }) : done.text}</pre>
      {rejected !== null && reason !== null && (
        <p>
          <RichText parts={reason} />{' '}
          <button
            type="button"
            className={controls.link}
            onClick={() => why.open({ kind: 'event', event: rejected })}
          >
            {t('why.why')}
          </button>
        </p>
      )}
    </section>
  )
}

/**
 * The events of one membership request: when it was sent and, if that has happened yet, its rejection and its response.
 */
export interface MemberChangeEvents {
  readonly sent: TraceEventOf<'client-sent'>
  readonly rejected: TraceEventOf<'member-change-rejected'> | null
  readonly done: TraceEventOf<'client-done'> | null
}

/** Returns the latest membership request as of `pos`, or null if there has been none. */
export function findLastMemberChange(
  eventLog: readonly EventLogEntry[],
  pos: Pos,
): MemberChangeEvents | null {
  const events = eventLog.filter((event) => event.kind !== 'log-line' && comparePos(event, pos) <= 0)
  const sent = events.findLast(
    (event) =>
      event.kind === 'client-sent' &&
      event.what.verb.startsWith('member-') &&
      event.what.verb !== 'member-list',
  )
  if (sent?.kind !== 'client-sent') return null
  const { request } = sent
  const rejected = events.findLast(
    (event) => event.kind === 'member-change-rejected' && event.request === request,
  )
  const done = events.findLast((event) => event.kind === 'client-done' && event.request === request)
  return {
    sent,
    rejected: rejected?.kind === 'member-change-rejected' ? rejected : null,
    done: done?.kind === 'client-done' ? done : null,
  }
}
