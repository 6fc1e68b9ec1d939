import type { PrometheusAlert } from '../../../../model/metrics/alerts.ts'
import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'

/** An alert merged across all members that it applies to. `value` is the highest of their values. */
export interface AlertGroup extends Omit<PrometheusAlert, 'member'> {
  readonly members: readonly Name[]
}

/**
 * Merges alerts across members and sorts them: firing critical, firing warnings, then pending by time. Of a rule with
 * two thresholds, only the more urgent alert is kept.
 */
export function groupAlerts(alerts: readonly PrometheusAlert[], now: SimMicros): readonly AlertGroup[] {
  const groups = new Map<string, AlertGroup>()
  for (const { member, ...alert } of alerts) {
    const { name, severity, method, peer } = alert
    const key = [name, severity, method, peer].join(' ')
    const before = groups.get(key) ?? { ...alert, members: [] }
    groups.set(key, {
      ...before,
      members: member === null ? [] : [...before.members, member],
      value: Math.max(alert.value, before.value),
      since: Math.min(alert.since, before.since),
      firesAt: Math.min(alert.firesAt, before.firesAt),
    })
  }
  const urgency = ({ firesAt, severity }: AlertGroup): number =>
    firesAt > now ? firesAt : severity === 'critical' ? -2 : -1
  const seen = new Set<string>()
  return [...groups.values()]
    .sort((a, b) => urgency(a) - urgency(b) || a.firesAt - b.firesAt)
    .filter(({ name, method, peer }) => {
      const key = [name, method, peer].join(' ')
      return !seen.has(key) && seen.add(key)
    })
}
