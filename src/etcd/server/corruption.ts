import { encodeInternalRaftRequest } from '../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest } from '../../model/pb/etcdserverpb.ts'
import { hexOf, ID_NONE, type Id64 } from '../../base/id64.ts'
import { defined } from '../../base/assert.ts'
import { goDuration } from '../../base/go-duration.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import type { KvHash } from '../mvcc/kv-hash.ts'
import { submit } from './propose.ts'
import { OWN_READ } from './rpc/read-queue.ts'
import type { PeerHash, ServerHost } from './server-host.ts'
import { info, warn, type ServerLogLine } from './server-log-line.ts'
import { logLines } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/** etcd's corruption checker: do all members have the same keys? Off, unless a flag says otherwise. */

/**
 * Before the server serves anybody. It asks those whom it knows before it has read its log: without a snapshot releases up to 3.5 know
 * nobody then. Why the process ends; null when nothing speaks against its keys.
 */
export function refusesOwnKeys(server: ServerState, host: ServerHost): string | null {
  const own = server.kv.hashAt()
  const self = hexOf(server.options.id)
  const timeout = goDuration(requestTimeoutOf(server.options.config))
  host.log(
    info(
      `${self} starting initial corruption check with timeout ${timeout}...`,
      'starting initial corruption check',
      [
        ['local-member-id', self],
        ['timeout', timeout],
      ],
    ),
  )
  const differ = host.peerHashes(own.revision).filter(({ hash }) => hash !== own.hash)
  for (const peer of differ) host.log(differenceLine(self, own, peer))
  if (differ.some(({ compactRevision }) => compactRevision === own.compactRevision))
    return `discovery failed: ${self} found data inconsistency with peers`
  host.log(
    info(
      `${self} succeeded on initial corruption checking: no corruption`,
      'initial corruption checking passed; no corruption',
      [['local-member-id', self]],
    ),
  )
  return null
}

/** Hashes of different compact revisions cannot be compared. */
function differenceLine(self: string, own: KvHash, peer: PeerHash): ServerLogLine {
  const id = hexOf(peer.id)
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
    return warn(
      `${self} cannot check hash of peer(${id}): peer has a different compact revision ${peer.compactRevision} (revision:${own.revision})`,
      'found different compact revision values from remote peer',
      fields,
    )
  const plain = `${self}'s hash ${own.hash} != ${id}'s hash ${peer.hash} (revision ${own.revision}, peer revision ${peer.newestRevision}, compact revision ${own.compactRevision})`
  return {
    ...warn(plain, 'found different hash values from remote peer', fields),
    level: 'ERROR',
    jsonLevel: 'WARN',
  }
}

export function startCorruptionCheck(server: ServerState, host: ServerHost): void {
  const { id, config } = server.options
  if (config.checkMicros === 0) return
  const interval = goDuration(config.checkMicros)
  host.log(
    info(`enabled corruption checking with ${interval} interval`, 'enabled corruption checking', [
      ['local-member-id', hexOf(id)],
      ['interval', interval],
    ]),
  )
  host.wake(host.now + config.checkMicros, 'corruption-check')
}

/** Every process keeps the time, the leader alone looks; then it waits for a linearizable read. DIFF(etcd): its peers answer at once. */
export function checkPeers(server: ServerState, host: ServerHost): void {
  host.wake(host.now + server.options.config.checkMicros, 'corruption-check')
  if (!server.isLeader || server.corruptionCheck !== null) return
  const own = server.kv.hashAt()
  server.corruptionCheck = { own, peers: host.peerHashes(own.revision) }
  host.wake(host.now + requestTimeoutOf(server.options.config), 'corruption-check-late')
  server.reads.add(OWN_READ)
}

/** The read has failed, so the leader cannot know whether it is behind its peers itself: it judges nobody. */
export function giveUpCheck(server: ServerState, error: string, host: ServerHost): void {
  server.corruptionCheck = null
  server.reads.cancel(OWN_READ.request)
  // 3.4 says it only when it is debugged.
  if (server.options.etcd.logs !== 'plain') host.log(warn('', 'failed to check hash KV', [['error', error]]))
}

/** The read is done: the leader has applied all that a peer can have applied when it was asked. */
export function judgePeers(server: ServerState, host: ServerHost): void {
  const { own, peers } = defined(server.corruptionCheck, 'a check waited for this read')
  host.unwake('corruption-check-late')
  if (!server.isLeader) return giveUpCheck(server, 'etcdserver: leader changed', host)
  server.corruptionCheck = null
  const now = server.kv.hashAt()
  const wrong = peers.filter((peer) => {
    const lines = mismatches(peer, own, now)
    logLines(host, lines)
    return lines.length > 0
  })
  if (wrong[0] !== undefined) raiseCorrupt(server, wrong[0].id, host)
  host.log(
    info('finished peer corruption check', 'finished peer corruption check', [
      ['number-of-peers-checked', peers.length],
    ]),
  )
}

/** What speaks against a peer. `own`: the leader's keys when it asked; `now`: after its read. */
function mismatches(peer: PeerHash, own: KvHash, now: KvHash): ServerLogLine[] {
  const id = hexOf(peer.id)
  const ahead = (what: string, leader: number, follower: number): ServerLogLine[] => {
    if (follower <= leader) return []
    const field = what.replace(' ', '-')
    return [
      warn(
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
    warn(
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

/** Older releases do not say whose keys differ. */
function raiseCorrupt(server: ServerState, whose: Id64, host: ServerHost): void {
  const memberId = server.options.etcd.namesCorrupt ? whose : ID_NONE
  const id = server.nextId()
  const alarm = { action: 'ACTIVATE', memberId, alarm: 'CORRUPT' } as const
  const data = encodeInternalRaftRequest(internalRaftRequest(id, { alarm }))
  submit(server, { id, data }, { kind: 'corrupt' }, host)
}
