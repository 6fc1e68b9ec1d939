import { humanBytes } from '../../base/human-bytes.ts'
import { hexOf, type Id64 } from '../../base/id64.ts'
import { info, OWN_ID, type ServerLogLine, warn } from './server-log-line.ts'

/** A snapshot's life, at who takes, sends and receives it. Sizes are bytes. */
export const SNAPSHOT_LINES = {
  taken: (applied: number, last: number, count: number) =>
    info(`etcdserver: start to snapshot (applied: ${applied}, lastsnap: ${last})`, 'triggering snapshot', [
      ['local-member-id', OWN_ID],
      ['local-member-applied-index', applied],
      ['local-member-snapshot-index', last],
      ['local-member-snapshot-count', count],
    ]),
  saved: (index: number) =>
    info(
      `etcdserver: saved snapshot at index ${index}`,
      { '3.4': 'saved snapshot', '3.6': 'saved snapshot to disk' },
      [['snapshot-index', index]],
    ),
  compacted: (index: number) =>
    info(`etcdserver: compacted raft log at ${index}`, { '3.4': 'compacted Raft logs', '3.6': null }, [
      ['compact-index', index],
    ]),
  sending: (index: number, to: Id64, size: number) =>
    info(
      `rafthttp: start to send database snapshot [index: ${index}, to ${hexOf(to)}, size ${humanBytes(size)}]...`,
      'sending database snapshot',
      [...sent(index, to), ...sized('bytes', 'size', size)],
    ),
  sent: (index: number, to: Id64) =>
    info(
      `rafthttp: database snapshot [index: ${index}, to: ${hexOf(to)}] sent out successfully`,
      'sent database snapshot',
      sent(index, to),
    ),
  notSent: (index: number, to: Id64) =>
    warn(
      `rafthttp: database snapshot [index: ${index}, to: ${hexOf(to)}] failed to be sent out (unexpected EOF)`,
      'failed to send database snapshot',
      [...sent(index, to), ['error', 'unexpected EOF']],
    ),
  receiving: (index: number, from: Id64, size: number) =>
    info(
      `rafthttp: receiving database snapshot [index: ${index}, from: ${hexOf(from)}, raft message size: ${humanBytes(size)}]`,
      'receiving database snapshot',
      [
        ...incoming(index, from),
        ...sized('incoming-snapshot-message-size-bytes', 'incoming-snapshot-message-size', size),
      ],
    ),
  received: (index: number, from: Id64, size: number, db: number) =>
    info(
      `rafthttp: successfully received and saved database snapshot [index: ${index}, from: ${hexOf(from)}, raft message size: ${humanBytes(size)}, db size: ${humanBytes(db)}]`,
      'received and saved database snapshot',
      [...incoming(index, from), ...sized('incoming-snapshot-size-bytes', 'incoming-snapshot-size', db)],
    ),
  dbSaved: (db: number) =>
    info(
      `snap: saved database snapshot to disk [total bytes: ${db}]`,
      'saved database snapshot to disk',
      sized('bytes', 'size', db),
    ),
  /** `snapshot`: the own one of before; `applied`: how far the own state had come. */
  applying: (snapshot: number, applied: number, index: number, term: number) =>
    info(
      `etcdserver: applying snapshot at index ${applied}...`,
      'applying snapshot',
      applying(snapshot, applied, index, term),
    ),
  restored: (index: number) =>
    info(`etcdserver: raft applied incoming snapshot at index ${index}`, 'applied incoming Raft snapshot', [
      ['snapshot-index', index],
    ]),
  finished: (index: number, term: number) =>
    info(
      `etcdserver: finished applying incoming snapshot at index ${index}`,
      'applied snapshot',
      applying(index, index, index, term),
    ),
} as const

type Fields = ServerLogLine['fields']

function sent(index: number, to: Id64): Fields {
  return [
    ['snapshot-index', index],
    ['remote-peer-id', hexOf(to)],
  ]
}

function incoming(index: number, from: Id64): Fields {
  return [
    ['local-member-id', OWN_ID],
    ['remote-snapshot-sender-id', hexOf(from)],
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

function sized(bytes: string, size: string, value: number): Fields {
  return [
    [bytes, value],
    [size, humanBytes(value)],
  ]
}

/** A data dir has its member's name unless it is told another, as in etcd. */
export function purgedLine(name: string, path: string): ServerLogLine {
  return info(`pkg/fileutil: purged file ${name}.etcd/${path} successfully`, 'purged', [
    ['path', `${name}.etcd/${path}`],
  ])
}
