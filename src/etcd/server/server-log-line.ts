import type { LogLevel } from '../raft/raft-event.ts'
import type { LogFieldValue } from '../../model/events/run-events.ts'
import type { ByRelease } from '../../model/releases/releases.ts'

/**
 * A server log line in both of etcd's formats: package-prefixed plain text as in 3.4.23, and the JSON message and
 * fields of newer releases. DIFF(etcd): `caller` and wall-clock fields such as `took` are omitted.
 */
export interface ServerLogLine {
  readonly level: Exclude<LogLevel, 'DEBUG'>
  /** The level in the JSON format, if it differs from `level`. */
  readonly jsonLevel?: Exclude<LogLevel, 'DEBUG'>
  readonly plain: string
  /** The JSON message, optionally by release. Null means that the release does not log this line. */
  readonly msg: string | null | ByRelease<string | null>
  readonly fields: readonly (readonly [
    name: string,
    value: LogFieldValue | typeof LOCAL_MEMBER_ID_PLACEHOLDER,
  ])[]
}

/** Placeholder field value for the ID of the member that logs the line. */
export const LOCAL_MEMBER_ID_PLACEHOLDER = null

/** Returns the `cluster-id` and `local-member-id` fields that most log lines carry. */
export function clusterIdLogFields(cluster: string): ServerLogLine['fields'] {
  return [
    ['cluster-id', cluster],
    ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
  ]
}

export function infoLogLine(
  plain: string,
  msg: ServerLogLine['msg'],
  fields: ServerLogLine['fields'] = [],
): ServerLogLine {
  return { level: 'INFO', plain, msg, fields }
}

export function warnLogLine(
  plain: string,
  msg: ServerLogLine['msg'],
  fields: ServerLogLine['fields'] = [],
): ServerLogLine {
  return { level: 'WARN', plain, msg, fields }
}

/** Builds the last log line of a process that exits with a fatal error, which is the same in both formats. */
export function fatalLogLine(text: string): ServerLogLine {
  return { level: 'ERROR', plain: text, msg: text, fields: [] }
}
