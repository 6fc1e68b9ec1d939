import type { LogLevel } from '../raft/raft-event.ts'
import type { LogValue } from '../../model/events/log-fields.ts'
import type { ByRelease } from '../../model/releases/releases.ts'

/**
 * A line of the server's own log in both of etcd's forms: a text with the package in front of it, as 3.4.23 prints it, and the message
 * and fields of the JSON that newer releases write. DIFF(etcd): what takes real time, like `took`, and `caller` are left out.
 */
export interface ServerLogLine {
  readonly level: Exclude<LogLevel, 'DEBUG'>
  /** Of the JSON form, where it is another. */
  readonly jsonLevel?: Exclude<LogLevel, 'DEBUG'>
  readonly plain: string
  /** null: that release says nothing here. */
  readonly msg: string | null | ByRelease<string | null>
  readonly fields: readonly (readonly [name: string, value: LogValue | typeof OWN_ID])[]
}

/** Stands for the id of the member whose line it is. */
export const OWN_ID = null

/** Behind most messages: whose cluster, and who speaks. */
export function inCluster(cluster: string): ServerLogLine['fields'] {
  return [
    ['cluster-id', cluster],
    ['local-member-id', OWN_ID],
  ]
}

export function info(
  plain: string,
  msg: ServerLogLine['msg'],
  fields: ServerLogLine['fields'] = [],
): ServerLogLine {
  return { level: 'INFO', plain, msg, fields }
}

export function warn(
  plain: string,
  msg: ServerLogLine['msg'],
  fields: ServerLogLine['fields'] = [],
): ServerLogLine {
  return { level: 'WARN', plain, msg, fields }
}

/** What a process prints when it dies has one form in every release. */
export function lastWords(text: string): ServerLogLine {
  return { level: 'ERROR', plain: text, msg: text, fields: [] }
}
