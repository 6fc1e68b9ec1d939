import { useT } from '../../../i18n/use-t.ts'
import { listOf } from '../../../i18n/list-of.ts'
import { duration } from '../../../i18n/part.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { Alert } from '../../../../model/metrics/alerts.ts'
import { endOf, type SimMicros } from '../../../../model/position.ts'
import controls from '../../kit/controls.module.css'
import { groupsOf, type AlertGroup } from './alert-groups.ts'
import styles from './MetricsLens.module.css'
import { metricsTexts } from './metrics-texts.ts'
import { figures, type M } from './value-text.ts'

/** What rings at this moment and what would ring soon, each with what it means. */
export function AlertList({
  alerts,
  now,
  clock,
}: {
  readonly alerts: readonly Alert[]
  readonly now: SimMicros
  readonly clock: (at: SimMicros) => string
}) {
  const m = useT(metricsTexts)
  const groups = groupsOf(alerts, now)
  const rings = groups.some(({ firesAt }) => firesAt <= now)
  return (
    <>
      {!rings && <p className={styles.calm}>{m('calm')}</p>}
      <ul className={styles.alerts} aria-label={m('alerts')}>
        {groups.map((group) => (
          <AlertRow
            key={`${group.name} ${group.method} ${group.peer}`}
            group={group}
            now={now}
            clock={clock}
          />
        ))}
      </ul>
    </>
  )
}

function AlertRow({
  group,
  now,
  clock,
}: {
  readonly group: AlertGroup
  readonly now: SimMicros
  readonly clock: (at: SimMicros) => string
}) {
  const m = useT(metricsTexts)
  const session = useSession()
  const { name, severity, since, firesAt } = group
  const rings = firesAt <= now
  return (
    <li data-rings={rings || undefined}>
      <span>
        <code>{name}</code> {m(severity)}
      </span>
      <span>
        {rings
          ? m('rings', { at: clock(firesAt) })
          : m('holds', { since: clock(since), left: clock(firesAt - now) })}
      </span>
      <p>{sentenceOf(group, m)}</p>
      {!rings && (
        <button
          type="button"
          className={controls.link}
          onClick={() => {
            session.pause()
            void session.seek(endOf(firesAt))
          }}
        >
          {m('goOn', { at: clock(firesAt) })}
        </button>
      )}
    </li>
  )
}

/** One sentence, with this run's numbers. */
export function sentenceOf({ name, members, value, method, peer }: AlertGroup, m: M): string {
  const isTime = ['etcdGRPCRequestsSlow', 'etcdMemberCommunicationSlow', 'etcdHighFsyncDurations'].includes(
    name,
  )
  const isLong = isTime || name === 'etcdHighCommitDurations'
  return m(`alert-${name}`, {
    who: listOf(members, m.lang),
    n: members.length === 0 ? value : members.length,
    value: isLong ? duration(value * 1_000_000, m.lang) : figures(value),
    method: method ?? '',
    peer: peer ?? '',
  })
}
