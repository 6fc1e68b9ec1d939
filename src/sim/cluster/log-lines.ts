import { hexOf } from '../../base/id64.ts'
import { factsOf, ofRelease } from '../../model/releases/releases.ts'
import { OWN_ID, type ServerLogLine } from '../../etcd/server/server-log-line.ts'
import type { Cluster } from './cluster.ts'
import type { SimMember } from './member.ts'

/** A member's server writes a line into its log, in the form of its release. */
export function tellLine(cluster: Cluster, member: SimMember, line: ServerLogLine): void {
  const { name, id } = member
  const release = member.release ?? cluster.config.release
  if (factsOf(release).logs === 'plain') {
    cluster.emit({ kind: 'log-line', member: name, level: line.level, text: line.plain })
    return
  }
  const text = line.msg === null || typeof line.msg === 'string' ? line.msg : ofRelease(line.msg, release)
  if (text === null) return
  const fields = line.fields.map(([field, value]) => [field, value === OWN_ID ? hexOf(id) : value] as const)
  const level = line.jsonLevel ?? line.level
  cluster.emit({ kind: 'log-line', member: name, level, text, fields })
}
