import { idToHex } from '../../base/id64.ts'
import { getReleaseBehavior, valueForRelease } from '../../model/releases/releases.ts'
import { LOCAL_MEMBER_ID_PLACEHOLDER, type ServerLogLine } from '../../etcd/server/server-log-line.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'

/** Emits a server log line as a trace event, in the log format of the cluster's release. */
export function emitLogLine(cluster: SimClusterState, member: SimMember, line: ServerLogLine): void {
  const { name, id } = member
  const { release } = cluster.config
  if (getReleaseBehavior(release).logs === 'plain') {
    cluster.emit({ kind: 'log-line', member: name, level: line.level, text: line.plain })
    return
  }
  const text =
    line.msg === null || typeof line.msg === 'string' ? line.msg : valueForRelease(line.msg, release)
  if (text === null) return
  const fields = line.fields.map(
    ([field, value]) => [field, value === LOCAL_MEMBER_ID_PLACEHOLDER ? idToHex(id) : value] as const,
  )
  const level = line.jsonLevel ?? line.level
  cluster.emit({ kind: 'log-line', member: name, level, text, fields })
}
