import type { PastedMember } from './reading.ts'

/** What `/metrics` says: numbers of one member, and no complaints, whatever their names speak of. */

interface Counter {
  readonly name: string
  readonly labels: string
  readonly value: number
}

/** null: the line is something else. A comment has no name. */
export function counterIn(line: string): Counter | null {
  if (/^# (HELP|TYPE|EOF)\b/.test(line)) return { name: '', labels: '', value: 0 }
  const [, name = '', labels = '', value] =
    /^([a-z_]\w*)(\{.*\})? ([-+.\deE]+|[+-]?Inf|NaN)(?: \d+)?$/.exec(line) ?? []
  return value === undefined || !name.includes('_') ? null : { name, labels, value: Number(value) }
}

/**
 * Members whose numbers stand one behind the other: a name that comes again begins the next one. Prometheus says whose each number
 * is, by the label `instance`.
 */
export function membersOf(counters: readonly Counter[]): readonly Partial<PastedMember>[] {
  const members: { readonly instance: string | null; readonly own: Map<string, Counter> }[] = []
  for (const counter of counters) {
    if (!counter.name.startsWith('etcd_')) continue
    const key = `${counter.name}${counter.labels}`
    const instance = /\binstance="([^"]*)"/.exec(counter.labels)?.[1] ?? null
    const last = members.findLast((one) => one.instance === instance)
    if (last === undefined || (instance === null && last.own.has(key)))
      members.push({ instance, own: new Map([[key, counter]]) })
    else last.own.set(key, counter)
  }
  return members.map(({ instance, own }) => {
    const find = (name: string): Counter | undefined => [...own.values()].find((one) => one.name === name)
    const label = (name: string): string | null =>
      /server_\w+="([^"]*)"/.exec(find(name)?.labels ?? '')?.[1] ?? null
    const number = (name: string): number | null => find(name)?.value ?? null
    const leads = number('etcd_server_is_leader')
    return {
      id: label('etcd_server_id'),
      endpoint: instance,
      version: label('etcd_server_version'),
      answers: true,
      leads: leads === null ? null : leads === 1,
      learner: number('etcd_server_is_learner') === 1,
      dbSize: number('etcd_mvcc_db_total_size_in_bytes'),
      quota: number('etcd_server_quota_backend_bytes'),
    }
  })
}
