import { hexOf, type Id64 } from '../../base/id64.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { AlarmMember } from '../../model/pb/rpcpb.ts'
import { goDuration } from '../../base/go-duration.ts'
import type { SimMicros } from '../../model/position.ts'
import { MIN_CLUSTER_VERSION } from './membership/known-cluster.ts'
import type { MemberChange } from './membership/membership.ts'
import type { ServerHost } from './server-host.ts'
import { inCluster, info, OWN_ID, type ServerLogLine, warn } from './server-log-line.ts'

export function logLines(host: ServerHost, lines: readonly ServerLogLine[]): void {
  for (const line of lines) host.log(line)
}

/** `commit`: as the log has it, null for a member that has none yet. */
export function startingLine(id: Id64, cluster: Id64, commit: number | null): ServerLogLine {
  const who = `member ${hexOf(id)} in cluster ${hexOf(cluster)}`
  if (commit === null) {
    const fields: ServerLogLine['fields'] = [
      ['local-member-id', OWN_ID],
      ['cluster-id', hexOf(cluster)],
    ]
    return info(`etcdserver: starting ${who}`, 'starting local member', fields)
  }
  return info(`etcdserver: restarting ${who} at commit index ${commit}`, 'restarting local member', [
    ...inCluster(hexOf(cluster)),
    ['commit-index', commit],
  ])
}

/** `timeout`: after which it is tried again, as Go prints it. */
export function publishedLine(
  name: string,
  clientURLs: readonly string[],
  cluster: Id64,
  timeout: string,
): ServerLogLine {
  const attributes = `{Name:${name} ClientURLs:[${clientURLs.join(' ')}]}`
  return info(
    `etcdserver: published ${attributes} to cluster ${hexOf(cluster)}`,
    'published local member to cluster through raft',
    [
      ['local-member-id', OWN_ID],
      ['local-member-attributes', attributes],
      ['cluster-id', hexOf(cluster)],
      ['publish-timeout', timeout],
    ],
  )
}

/** `version`: `3.4.0`; etcd prints major and minor. */
export function firstVersionLine(version: string, cluster: Id64): ServerLogLine {
  const [major = '', minor = ''] = version.split('.')
  return info(
    `etcdserver/membership: set the initial cluster version to ${major}.${minor}`,
    'set initial cluster version',
    [...inCluster(hexOf(cluster)), ['cluster-version', `${major}.${minor}`]],
  )
}

/** `member`: after the change; before it for one that was removed. */
export function changedLine(
  { kind, id }: MemberChange,
  member: Member | undefined,
  cluster: Id64,
): ServerLogLine {
  const urls = member?.peerURLs ?? []
  const [who, where] = [`member ${hexOf(id)}`, `cluster ${hexOf(cluster)}`]
  const at = `[${urls.join(' ')}]`
  const about = (peer: string, addresses: string): ServerLogLine['fields'] => [
    ...inCluster(hexOf(cluster)),
    [`${peer}-id`, hexOf(id)],
    [addresses, urls],
    [`${peer}-is-learner`, member?.isLearner ?? false],
  ]
  switch (kind) {
    case 'added':
    case 'learner-added':
      return info(
        `etcdserver/membership: added ${who} ${at} to ${where}`,
        'added member',
        about('added-peer', 'added-peer-peer-urls'),
      )
    case 'removed':
      return info(
        `etcdserver/membership: removed ${who} from ${where}`,
        'removed member',
        about('removed-remote-peer', 'removed-remote-peer-urls'),
      )
    case 'updated':
      return info(
        `etcdserver/membership: updated ${who} ${at} in ${where}`,
        'updated member',
        about('updated-remote-peer', 'updated-remote-peer-urls'),
      )
    case 'promoted':
      return info(`etcdserver/membership: promote ${who} in ${where}`, 'promote member', [
        ...inCluster(hexOf(cluster)),
        ['promoted-member-id', hexOf(id)],
      ])
  }
}

/** What the strict check says before it refuses an addition. `error`: as the client gets it. */
export function rejectedAddLine(reason: Rejection, member: Member, error: string): ServerLogLine {
  const { id, peerURLs, isLearner } = member
  const words = `{ID:${hexOf(id)} RaftAttributes:{PeerURLs:[${peerURLs.join(' ')}] IsLearner:${String(isLearner)}} Attributes:{Name: ClientURLs:[]}}`
  const [plain, why] = WHY_NOT_ADD[reason]
  return warn(`etcdserver: ${plain}, rejecting member add ${words}`, `rejecting member add request; ${why}`, [
    ['local-member-id', OWN_ID],
    ['requested-member-add', words],
    ['error', error],
  ])
}

export function rejectedRemovalLine(reason: Rejection, id: Id64, error: string): ServerLogLine {
  const [plain, why] = WHY_NOT_REMOVE[reason]
  return warn(
    `etcdserver: ${plain}, rejecting remove member ${hexOf(id)}`,
    `rejecting member remove request; ${why}`,
    [
      ['local-member-id', OWN_ID],
      ['requested-member-remove-id', hexOf(id)],
      ['error', error],
    ],
  )
}

export type Rejection = 'not-enough-started' | 'unhealthy'

const WHY_NOT_ADD = {
  'not-enough-started': ['not enough started members', 'not enough healthy members'],
  unhealthy: [
    'not healthy for reconfigure',
    'local member has not been connected to majority peers, reconfigure breaks active quorum',
  ],
} as const

const WHY_NOT_REMOVE = {
  'not-enough-started': ['not enough started members', 'not enough healthy members'],
  unhealthy: [
    'reconfigure breaks active quorum',
    'local member has not been connected to all peers, reconfigure breaks active quorum',
  ],
} as const

export function compactedLine(revision: number): ServerLogLine {
  return info(`mvcc: finished scheduled compaction at ${revision}`, 'finished scheduled compaction', [
    ['compact-revision', revision],
  ])
}

export const DEFRAG_LINES = {
  begun: info('etcdserver/api/v3rpc: starting to defragment the storage backend...', 'starting defragment'),
  done: info('etcdserver/api/v3rpc: finished defragmenting the storage backend', 'finished defragment'),
} as const

export function resumedCompactionLine(revision: number): ServerLogLine {
  return info(`mvcc: resume scheduled compaction at ${revision}`, 'resume scheduled compaction', [
    ['scheduled-compact-revision', revision],
  ])
}

/** Why a member ends that finds itself removed. */
export const REMOVED = 'the member has been permanently removed from the cluster'

export const REMOVED_LINES: readonly ServerLogLine[] = [
  {
    level: 'ERROR',
    jsonLevel: 'WARN',
    plain: `etcdserver: ${REMOVED}`,
    msg: 'server error',
    fields: [['error', REMOVED]],
  },
  {
    level: 'INFO',
    jsonLevel: 'WARN',
    plain: 'etcdserver: the data-dir used by this member must be removed.',
    msg: 'data-dir used by this member must be removed',
    fields: [],
  },
]

/** A leader's warning. `late`: by how much two intervals were exceeded. */
export function lateHeartbeatLines(to: Id64, interval: SimMicros, late: SimMicros): readonly ServerLogLine[] {
  const [beat, twice, over] = [interval, 2 * interval, late].map(goDuration)
  return [
    warn(
      `etcdserver: failed to send out heartbeat on time (exceeded the ${beat} timeout for ${over}, to ${hexOf(to)})`,
      'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
      [
        ['to', hexOf(to)],
        ['heartbeat-interval', beat ?? ''],
        ['expected-duration', twice ?? ''],
        ['exceeded-duration', over ?? ''],
      ],
    ),
    warn('etcdserver: server is likely overloaded', null),
  ]
}

export function alarmLine({ memberId, alarm }: AlarmMember): ServerLogLine {
  return warn(
    `etcdserver: alarm ${alarm} raised by peer ${hexOf(memberId)}`,
    { '3.4': 'alarm raised', '3.6': null },
    [
      ['alarm', alarm],
      ['from', hexOf(memberId)],
    ],
  )
}

/** DIFF(etcd): of the four streams between two members one is told, the one that messages are read from. */
const STREAM = 'stream Message'

function streamOf(peer: string): ServerLogLine['fields'] {
  return [
    ['stream-reader-type', STREAM],
    ['local-member-id', OWN_ID],
    ['remote-peer-id', peer],
  ]
}

export function activeLines(peer: Id64): readonly ServerLogLine[] {
  const id = hexOf(peer)
  return [
    info(`rafthttp: peer ${id} became active`, 'peer became active', [['peer-id', id]]),
    info(
      `rafthttp: established a TCP streaming connection with peer ${id} (stream Message reader)`,
      'established TCP streaming connection with remote peer',
      streamOf(id),
    ),
  ]
}

export function inactiveLines(peer: Id64): readonly ServerLogLine[] {
  const id = hexOf(peer)
  return [
    warn(
      `rafthttp: lost the TCP streaming connection with peer ${id} (stream Message reader)`,
      'lost TCP streaming connection with remote peer',
      streamOf(id),
    ),
    {
      level: 'INFO',
      jsonLevel: 'WARN',
      plain: `rafthttp: peer ${id} became inactive (message send to peer failed)`,
      msg: 'peer became inactive (message send to peer failed)',
      fields: [['peer-id', id]],
    },
  ]
}

/** What the transport says when a member becomes its peer, moves, or is none any more. */
export function peerLines(kind: MemberChange['kind'], peer: Id64): readonly ServerLogLine[] {
  const id = hexOf(peer)
  const line = (plain: string, done: string): ServerLogLine =>
    info(`rafthttp: ${plain}`, `${done} remote peer`, [['remote-peer-id', id]])
  const last = (done: string, field: string): ServerLogLine =>
    info(`rafthttp: ${done} peer ${id}`, `${done} remote peer`, [
      ['local-member-id', OWN_ID],
      [field, id],
    ])
  switch (kind) {
    case 'added':
    case 'learner-added':
      return [
        line(`starting peer ${id}...`, 'starting'),
        line(`started peer ${id}`, 'started'),
        last('added', 'remote-peer-id'),
      ]
    case 'removed':
      return [
        line(`stopping peer ${id}...`, 'stopping'),
        line(`stopped peer ${id}`, 'stopped'),
        last('removed', 'removed-remote-peer-id'),
      ]
    case 'updated':
      return [last('updated', 'updated-remote-peer-id')]
    case 'promoted':
      return []
  }
}

/** Members that a start or a snapshot brings, of whom the log will not tell. */
export function fromStoreLines(members: readonly Member[], cluster: Id64): readonly ServerLogLine[] {
  return members.map(({ id, peerURLs, isLearner }) =>
    info(
      `etcdserver/membership: added member ${hexOf(id)} [${peerURLs.join(' ')}] to cluster ${hexOf(cluster)} from store`,
      'recovered/added member from store',
      [
        ...inCluster(hexOf(cluster)),
        ['recovered-remote-peer-id', hexOf(id)],
        ['recovered-remote-peer-urls', peerURLs],
        ['recovered-remote-peer-is-learner', isLearner],
      ],
    ),
  )
}

/** To the removed member: what the peer answered when it dialled. Newer releases print only why they stop. */
export function goneLine(peer: Id64): ServerLogLine {
  const plain = `rafthttp: failed to dial ${hexOf(peer)} on stream Message (${REMOVED})`
  return { level: 'ERROR', plain, msg: null, fields: [] }
}

/** At a member that a removed one still dials. */
export function rejectedStreamLine(peer: Id64): ServerLogLine {
  return warn(
    `rafthttp: rejected the stream from peer ${hexOf(peer)} since it was removed`,
    'rejected stream from remote peer because it was removed',
    [
      ['local-member-id', OWN_ID],
      ['remote-peer-id-stream-handler', OWN_ID],
      ['remote-peer-id-from', hexOf(peer)],
    ],
  )
}

/** At a member that one of another cluster writes to. */
export function strangerLine(peer: Stranger, own: Stranger): ServerLogLine {
  return warn(
    `rafthttp: request cluster ID mismatch (got ${hexOf(peer.cluster)} want ${hexOf(own.cluster)})`,
    'request cluster ID mismatch',
    [
      ['local-member-id', OWN_ID],
      ['local-member-cluster-id', hexOf(own.cluster)],
      ['local-member-server-version', own.version],
      ['local-member-server-minimum-cluster-version', MIN_CLUSTER_VERSION],
      ['remote-peer-server-name', hexOf(peer.id)],
      ['remote-peer-server-version', peer.version],
      ['remote-peer-server-minimum-cluster-version', MIN_CLUSTER_VERSION],
      ['remote-peer-cluster-id', hexOf(peer.cluster)],
    ],
  )
}

/** At the one who wrote. */
export function ignoredLine(peer: Stranger, own: Stranger): ServerLogLine {
  const [theirs, ours] = [hexOf(peer.cluster), hexOf(own.cluster)]
  return warn(
    `rafthttp: request sent was ignored (cluster ID mismatch: peer[${hexOf(peer.id)}]=${theirs}, local=${ours})`,
    'request sent was ignored by remote peer due to cluster ID mismatch',
    [
      ['remote-peer-id', hexOf(peer.id)],
      ['remote-peer-cluster-id', theirs],
      ['local-member-id', OWN_ID],
      ['local-member-cluster-id', ours],
      ['error', 'cluster ID mismatch'],
    ],
  )
}

/** One of two members of different clusters. */
export interface Stranger {
  readonly id: Id64
  readonly cluster: Id64
  readonly version: string
}

export function rejectedPromotionLine(id: Id64, error: string): ServerLogLine {
  return warn(
    `etcdserver: not enough started members, rejecting promote member ${hexOf(id)}`,
    'rejecting member promote request; not enough healthy members',
    [
      ['local-member-id', OWN_ID],
      ['requested-member-remove-id', hexOf(id)],
      ['error', error],
    ],
  )
}

export function transferLine(self: Id64, to: Id64): ServerLogLine {
  const [from, target] = [hexOf(self), hexOf(to)]
  return info(
    `etcdserver: ${from} starts leadership transfer from ${from} to ${target}`,
    'leadership transfer starting',
    [
      ['local-member-id', OWN_ID],
      ['current-leader-member-id', from],
      ['transferee-member-id', target],
    ],
  )
}

/** The leader's compactor. `retention`: as it was asked for, `10h0m0s` or `5 revisions`. */
export function compactorLines(mode: 'periodic' | 'revision', revision: number, retention: string) {
  const kept: ServerLogLine['fields'][number] =
    mode === 'periodic'
      ? ['compact-period', retention]
      : ['revision-compaction-retention', Number(retention.split(' ')[0])]
  const fields: ServerLogLine['fields'] = [['revision', revision], kept]
  const of = (what: string): string => `${what} auto ${mode} compaction`
  return {
    begun: () =>
      info(
        `compactor: Starting auto-compaction at revision ${revision} (retention: ${retention})`,
        of('starting'),
        fields,
      ),
    done: () => info(`compactor: Finished auto-compaction at revision ${revision}`, of('completed'), fields),
    failed: (error: string, again: string): readonly ServerLogLine[] => [
      warn(`compactor: Failed auto-compaction at revision ${revision} (${error})`, of('failed'), [
        ...fields,
        ['retry-interval', again],
        ['error', error],
      ]),
      { ...info(`compactor: Retry after ${again}`, ''), msg: null },
    ],
  }
}
