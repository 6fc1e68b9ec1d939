import { encodeInternalRaftRequest } from '../pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest } from '../pb/etcdserverpb.ts'
import { idToHex, ID_NONE, type Id64 } from '../../base/id64.ts'
import { defined } from '../../base/assert.ts'
import { formatGoDuration } from '../../base/go-format.ts'
import { serverRequestTimeout } from '../../model/recording/config.ts'
import type { KvHash } from '../mvcc/kv-hash.ts'
import { submitProposal } from './propose.ts'
import { CORRUPTION_CHECK_READ } from './rpc/read-queue.ts'
import type { PeerKvHash, ServerHost } from './server-host.ts'
import { infoLogLine, warnLogLine, type ServerLogLine } from './server-log-line.ts'
import { writeServerLogLines } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/** etcd's corruption checker, which compares KV hashes between members. It is disabled unless a flag enables it. */

/**
 * Runs the initial corruption check before the server serves clients. Returns the fatal error, or null if it passes. It
 * asks only the peers known before WAL replay, which up to 3.5 means none unless there is a snapshot.
 */
export function runInitialCorruptionCheck(server: ServerState, host: ServerHost): string | null {
  const own = server.kv.hashAt()
  const self = idToHex(server.options.id)
  const timeout = formatGoDuration(serverRequestTimeout(server.options.config))
  host.log(
    infoLogLine(
      `${self} starting initial corruption check with timeout ${timeout}...`,
      'starting initial corruption check',
      [
        ['local-member-id', self],
        ['timeout', timeout],
      ],
    ),
  )
  const mismatched = host.peerHashes(own.revision).filter(({ hash }) => hash !== own.hash)
  for (const peer of mismatched) host.log(hashMismatchLine(self, own, peer))
  if (mismatched.some(({ compactRevision }) => compactRevision === own.compactRevision))
    return `discovery failed: ${self} found data inconsistency with peers`
  host.log(
    infoLogLine(
      `${self} succeeded on initial corruption checking: no corruption`,
      'initial corruption checking passed; no corruption',
      [['local-member-id', self]],
    ),
  )
  return null
}

/**
 * Builds the log line for a peer with a different hash. Hashes with different compaction revisions are not comparable.
 */
function hashMismatchLine(self: string, own: KvHash, peer: PeerKvHash): ServerLogLine {
  const id = idToHex(peer.id)
  const fields = [
    ['local-member-id', self],
    ['local-member-revision', own.revision],
    ['local-member-compact-revision', own.compactRevision],
    ['local-member-hash', own.hash],
    ['remote-peer-id', id],
    ['remote-peer-revision', peer.newestRevision],
    ['remote-peer-compact-revision', peer.compactRevision],
    ['remote-peer-hash', peer.hash],
  ] as const
  if (peer.compactRevision !== own.compactRevision)
    return warnLogLine(
      `${self} cannot check hash of peer(${id}): peer has a different compact revision ${peer.compactRevision} (revision:${own.revision})`,
      'found different compact revision values from remote peer',
      fields,
    )
  const plain = `${self}'s hash ${own.hash} != ${id}'s hash ${peer.hash} (revision ${own.revision}, peer revision ${peer.newestRevision}, compact revision ${own.compactRevision})`
  return {
    ...warnLogLine(plain, 'found different hash values from remote peer', fields),
    level: 'ERROR',
    jsonLevel: 'WARN',
  }
}

export function schedulePeriodicCorruptionCheck(server: ServerState, host: ServerHost): void {
  const { id, config } = server.options
  if (config.checkMicros === 0) return
  const interval = formatGoDuration(config.checkMicros)
  host.log(
    infoLogLine(`enabled corruption checking with ${interval} interval`, 'enabled corruption checking', [
      ['local-member-id', idToHex(id)],
      ['interval', interval],
    ]),
  )
  host.setTimer(host.now + config.checkMicros, 'corruption-check')
}

/**
 * Starts a periodic corruption check. The timer runs on every member, but only the leader collects hashes and then
 * waits for a linearizable read. DIFF(etcd): peers respond instantly.
 */
export function beginCorruptionCheck(server: ServerState, host: ServerHost): void {
  host.setTimer(host.now + server.options.config.checkMicros, 'corruption-check')
  if (!server.isLeader || server.corruptionCheck !== null) return
  const own = server.kv.hashAt()
  server.corruptionCheck = { own, peers: host.peerHashes(own.revision) }
  host.setTimer(host.now + serverRequestTimeout(server.options.config), 'corruption-check-late')
  server.reads.add(CORRUPTION_CHECK_READ)
}

/** Abandons the check after its linearizable read failed, since the leader may itself be behind its peers. */
export function abortCorruptionCheck(server: ServerState, error: string, host: ServerHost): void {
  host.clearTimer('corruption-check-late')
  server.corruptionCheck = null
  server.reads.cancel(CORRUPTION_CHECK_READ.request)
  // 3.4 logs this only at debug level.
  if (server.options.etcd.logs !== 'plain')
    host.log(warnLogLine('', 'failed to check hash KV', [['error', error]]))
}

/**
 * Finishes the check after its linearizable read, when the leader has applied everything that any peer had. Raises a
 * CORRUPT alarm on a mismatch.
 */
export function finishCorruptionCheck(server: ServerState, host: ServerHost): void {
  const { own, peers } = defined(server.corruptionCheck, 'a check waited for this read')
  host.clearTimer('corruption-check-late')
  server.corruptionCheck = null
  const now = server.kv.hashAt()
  const corrupt = peers.filter((peer) => {
    const lines = findMismatches(peer, own, now)
    writeServerLogLines(host, lines)
    return lines.length > 0
  })
  if (corrupt[0] !== undefined) raiseCorruptAlarm(server, corrupt[0].id, host)
  host.log(
    infoLogLine('finished peer corruption check', 'finished peer corruption check', [
      ['number-of-peers-checked', peers.length],
    ]),
  )
}

/**
 * Returns a warning for each inconsistency with a peer. `own` is the leader's hash when it asked, and `now` its hash
 * after the read.
 */
function findMismatches(peer: PeerKvHash, own: KvHash, now: KvHash): ServerLogLine[] {
  const id = idToHex(peer.id)
  const ahead = (what: string, leader: number, follower: number): ServerLogLine[] => {
    if (follower <= leader) return []
    const field = what.replace(' ', '-')
    return [
      warnLogLine(
        `${what} ${follower} from member ${id}, expected at most ${leader}`,
        `${what} from follower must be less than or equal to leader's`,
        [
          [`leader-${field}`, leader],
          [`follower-${field}`, follower],
          ['follower-peer-id', id],
        ],
      ),
    ]
  }
  const lines = [
    ...ahead('revision', now.revision, peer.newestRevision),
    ...ahead('compact revision', now.compactRevision, peer.compactRevision),
  ]
  if (peer.compactRevision !== own.compactRevision || peer.hash === own.hash) return lines
  return [
    ...lines,
    warnLogLine(
      `hash ${peer.hash} at revision ${own.revision} from member ${id}, expected hash ${own.hash}`,
      'same compact revision then hashes must match',
      [
        ['leader-compact-revision', now.compactRevision],
        ['leader-hash', own.hash],
        ['follower-compact-revision', peer.compactRevision],
        ['follower-hash', peer.hash],
        ['follower-peer-id', id],
      ],
    ),
  ]
}

/** Proposes a CORRUPT alarm. Older releases do not name the corrupt member. */
function raiseCorruptAlarm(server: ServerState, corruptMember: Id64, host: ServerHost): void {
  const memberId = server.options.etcd.identifiesCorruptMember ? corruptMember : ID_NONE
  const id = server.nextId()
  const alarm = { action: 'ACTIVATE', memberId, alarm: 'CORRUPT' } as const
  const data = encodeInternalRaftRequest(createInternalRaftRequest(id, { alarm }))
  submitProposal(server, { id, data }, { kind: 'corrupt' }, host)
}
