import { useT } from '../../../../web/i18n/use-t.ts'
import { formatList, formatLocalizedDuration } from '../../../../web/i18n/format.ts'
import { useSession } from '../../../../web/session/session-context.tsx'
import type { PrometheusAlert } from '../../../../model/metrics/alerts.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../../model/position.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { groupAlerts, type AlertGroup } from './alert-groups.ts'
import styles from './MetricsPanel.module.css'
import { formatChartNumber, type MetricsTranslator } from './value-text.ts'
import { metricsTexts } from '../../i18n/metrics-texts.ts'

/** Lists the firing and pending alerts, each with an explanation. */
export function AlertList({
  alerts,
  now,
  formatTime,
}: {
  readonly alerts: readonly PrometheusAlert[]
  readonly now: SimMicros
  readonly formatTime: (at: SimMicros) => string
}) {
  const m = useT(metricsTexts)
  const groups = groupAlerts(alerts, now)
  const isFiring = groups.some(({ firesAt }) => firesAt <= now)
  return (
    <>
      {!isFiring && <p className={styles.noAlerts}>{m('noAlerts')}</p>}
      <ul className={styles.alerts} aria-label={m('alerts')}>
        {groups.map((group) => (
          <AlertRow
            key={`${group.name} ${group.method} ${group.peer}`}
            group={group}
            now={now}
            formatTime={formatTime}
          />
        ))}
      </ul>
    </>
  )
}

function AlertRow({
  group,
  now,
  formatTime,
}: {
  readonly group: AlertGroup
  readonly now: SimMicros
  readonly formatTime: (at: SimMicros) => string
}) {
  const m = useT(metricsTexts)
  const session = useSession()
  const { name, severity, since, firesAt } = group
  const isFiring = firesAt <= now
  return (
    <li data-firing={isFiring || undefined}>
      <span>
        <code>{name}</code> {m(severity)}
      </span>
      <span>
        {isFiring
          ? m('rings', { at: formatTime(firesAt) })
          : m('holds', { since: formatTime(since), left: formatTime(firesAt - now) })}
      </span>
      <p>{describeAlert(group, m)}</p>
      {!isFiring && (
        <button
          type="button"
          className={controls.link}
          onClick={() => {
            session.pause()
            void session.seek(posAtEndOfInstant(firesAt))
          }}
        >
          {m('goOn', { at: formatTime(firesAt) })}
        </button>
      )}
    </li>
  )
}

/** Describes an alert in one sentence, using the values from this run. */
export function describeAlert(
  { name, members, value, method, peer }: AlertGroup,
  m: MetricsTranslator,
): string {
  const isTime = ['etcdGRPCRequestsSlow', 'etcdMemberCommunicationSlow', 'etcdHighFsyncDurations'].includes(
    name,
  )
  const isLong = isTime || name === 'etcdHighCommitDurations'
  return m(`alert-${name}`, {
    who: formatList(members, m.lang),
    n: members.length === 0 ? value : members.length,
    value: isLong ? formatLocalizedDuration(value * 1_000_000, m.lang) : formatChartNumber(value),
    method: method ?? '',
    peer: peer ?? '',
  })
}
