import { humanBytes } from '../../base/text.ts'
import { idToHex, type Id64 } from '../../base/id64.ts'
import {
  infoLogLine,
  LOCAL_MEMBER_ID_PLACEHOLDER,
  type ServerLogLine,
  warnLogLine,
} from './server-log-line.ts'

/** The log lines for taking, sending, receiving and applying a snapshot. Sizes are in bytes. */
export const SNAPSHOT_LOG_LINES = {
  taken: (applied: number, last: number, count: number) =>
    infoLogLine(
      `etcdserver: start to snapshot (applied: ${applied}, lastsnap: ${last})`,
      'triggering snapshot',
      [
        ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
        ['local-member-applied-index', applied],
        ['local-member-snapshot-index', last],
        ['local-member-snapshot-count', count],
      ],
    ),
  saved: (index: number) =>
    infoLogLine(
      `etcdserver: saved snapshot at index ${index}`,
      { '3.4': 'saved snapshot', '3.6': 'saved snapshot to disk' },
      [['snapshot-index', index]],
    ),
  compacted: (index: number) =>
    infoLogLine(`etcdserver: compacted raft log at ${index}`, { '3.4': 'compacted Raft logs', '3.6': null }, [
      ['compact-index', index],
    ]),
  sending: (index: number, to: Id64, size: number) =>
    infoLogLine(
      `rafthttp: start to send database snapshot [index: ${index}, to ${idToHex(to)}, size ${humanBytes(size)}]...`,
      'sending database snapshot',
      [...sent(index, to), ...sizeFields('bytes', 'size', size)],
    ),
  sent: (index: number, to: Id64) =>
    infoLogLine(
      `rafthttp: database snapshot [index: ${index}, to: ${idToHex(to)}] sent out successfully`,
      'sent database snapshot',
      sent(index, to),
    ),
  notSent: (index: number, to: Id64) =>
    warnLogLine(
      `rafthttp: database snapshot [index: ${index}, to: ${idToHex(to)}] failed to be sent out (unexpected EOF)`,
      'failed to send database snapshot',
      [...sent(index, to), ['error', 'unexpected EOF']],
    ),
  receiving: (index: number, from: Id64, size: number) =>
    infoLogLine(
      `rafthttp: receiving database snapshot [index: ${index}, from: ${idToHex(from)}, raft message size: ${humanBytes(size)}]`,
      'receiving database snapshot',
      [
        ...incomingFields(index, from),
        ...sizeFields('incoming-snapshot-message-size-bytes', 'incoming-snapshot-message-size', size),
      ],
    ),
  received: (index: number, from: Id64, size: number, db: number) =>
    infoLogLine(
      `rafthttp: successfully received and saved database snapshot [index: ${index}, from: ${idToHex(from)}, raft message size: ${humanBytes(size)}, db size: ${humanBytes(db)}]`,
      'received and saved database snapshot',
      [
        ...incomingFields(index, from),
        ...sizeFields('incoming-snapshot-size-bytes', 'incoming-snapshot-size', db),
      ],
    ),
  dbSaved: (db: number) =>
    infoLogLine(
      `snap: saved database snapshot to disk [total bytes: ${db}]`,
      'saved database snapshot to disk',
      sizeFields('bytes', 'size', db),
    ),
  /** `snapshot` is the index of the member's previous snapshot, and `applied` its applied index. */
  applying: (snapshot: number, applied: number, index: number, term: number) =>
    infoLogLine(
      `etcdserver: applying snapshot at index ${applied}...`,
      'applying snapshot',
      applying(snapshot, applied, index, term),
    ),
  restored: (index: number) =>
    infoLogLine(
      `etcdserver: raft applied incoming snapshot at index ${index}`,
      'applied incoming Raft snapshot',
      [['snapshot-index', index]],
    ),
  finished: (index: number, term: number) =>
    infoLogLine(
      `etcdserver: finished applying incoming snapshot at index ${index}`,
      'applied snapshot',
      applying(index, index, index, term),
    ),
} as const

type Fields = ServerLogLine['fields']

function sent(index: number, to: Id64): Fields {
  return [
    ['snapshot-index', index],
    ['remote-peer-id', idToHex(to)],
  ]
}

function incomingFields(index: number, from: Id64): Fields {
  return [
    ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
    ['remote-snapshot-sender-id', idToHex(from)],
    ['incoming-snapshot-index', index],
  ]
}

function applying(snapshot: number, applied: number, index: number, term: number): Fields {
  return [
    ['current-snapshot-index', snapshot],
    ['current-applied-index', applied],
    ['incoming-leader-snapshot-index', index],
    ['incoming-leader-snapshot-term', term],
  ]
}

function sizeFields(bytes: string, size: string, value: number): Fields {
  return [
    [bytes, value],
    [size, humanBytes(value)],
  ]
}

/** Builds the log line for a purged file. The path uses etcd's default data directory, `<name>.etcd`. */
export function filePurgedLogLine(name: string, path: string): ServerLogLine {
  return infoLogLine(`pkg/fileutil: purged file ${name}.etcd/${path} successfully`, 'purged', [
    ['path', `${name}.etcd/${path}`],
  ])
}
