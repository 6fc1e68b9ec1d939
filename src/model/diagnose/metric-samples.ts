import type { DiagnosedMember } from './diagnosis.ts'

/** One sample from a member's `/metrics`. Samples are treated as data, even if their names look like error messages. */

interface MetricSample {
  readonly name: string
  readonly labels: string
  readonly value: number
}

/** Parses a line in Prometheus text format, or returns null if it is not one. A comment yields an empty name. */
export function parseMetricSample(line: string): MetricSample | null {
  if (/^# (HELP|TYPE|EOF)\b/.test(line)) return { name: '', labels: '', value: 0 }
  const [, name = '', labels = '', value] =
    /^([a-z_]\w*)(\{.*\})? ([-+.\deE]+|[+-]?Inf|NaN)(?: \d+)?$/.exec(line) ?? []
  return value === undefined || !name.includes('_') ? null : { name, labels, value: Number(value) }
}

/**
 * Groups metric samples into members by their `instance` label. Without that label, a repeated series starts the next
 * member.
 */
export function membersFromMetrics(samples: readonly MetricSample[]): readonly Partial<DiagnosedMember>[] {
  const members: { readonly instance: string | null; readonly series: Map<string, MetricSample> }[] = []
  for (const sample of samples) {
    if (!sample.name.startsWith('etcd_')) continue
    const key = `${sample.name}${sample.labels}`
    const instance = /\binstance="([^"]*)"/.exec(sample.labels)?.[1] ?? null
    const last = members.findLast((one) => one.instance === instance)
    if (last === undefined || (instance === null && last.series.has(key)))
      members.push({ instance, series: new Map([[key, sample]]) })
    else last.series.set(key, sample)
  }
  return members.map(({ instance, series }) => {
    const find = (name: string): MetricSample | undefined =>
      [...series.values()].find((one) => one.name === name)
    const label = (name: string): string | null =>
      /server_\w+="([^"]*)"/.exec(find(name)?.labels ?? '')?.[1] ?? null
    const number = (name: string): number | null => find(name)?.value ?? null
    const leads = number('etcd_server_is_leader')
    return {
      id: label('etcd_server_id'),
      endpoint: instance,
      version: label('etcd_server_version'),
      responds: true,
      leads: leads === null ? null : leads === 1,
      learner: number('etcd_server_is_learner') === 1,
      dbSize: number('etcd_mvcc_db_total_size_in_bytes'),
      quota: number('etcd_server_quota_backend_bytes'),
    }
  })
}
