import { idToHex, type Id64 } from '../../base/id64.ts'
import type { Member } from '../pb/membership.ts'
import type { AlarmMember } from '../pb/rpcpb.ts'
import { formatGoDuration } from '../../base/go-format.ts'
import type { SimMicros } from '../../model/position.ts'
import { MIN_CLUSTER_VERSION, type MemberChange } from './membership/membership.ts'
import type { ServerHost } from './server-host.ts'
import {
  clusterIdLogFields,
  infoLogLine,
  LOCAL_MEMBER_ID_PLACEHOLDER,
  type ServerLogLine,
  warnLogLine,
} from './server-log-line.ts'

export function writeServerLogLines(host: ServerHost, lines: readonly ServerLogLine[]): void {
  for (const line of lines) host.log(line)
}

/**
 * Builds the "starting" or "restarting member" log line. `commit` is the WAL's commit index, or null on a first start.
 */
export function memberStartingLogLine(id: Id64, cluster: Id64, commit: number | null): ServerLogLine {
  const who = `member ${idToHex(id)} in cluster ${idToHex(cluster)}`
  if (commit === null) {
    const fields: ServerLogLine['fields'] = [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['cluster-id', idToHex(cluster)],
    ]
    return infoLogLine(`etcdserver: starting ${who}`, 'starting local member', fields)
  }
  return infoLogLine(`etcdserver: restarting ${who} at commit index ${commit}`, 'restarting local member', [
    ...clusterIdLogFields(idToHex(cluster)),
    ['commit-index', commit],
  ])
}

/** Builds the log line for publishing the member's attributes. `timeout` is the retry timeout as a Go duration. */
export function attributesPublishedLogLine(
  name: string,
  clientURLs: readonly string[],
  cluster: Id64,
  timeout: string,
): ServerLogLine {
  const attributes = `{Name:${name} ClientURLs:[${clientURLs.join(' ')}]}`
  return infoLogLine(
    `etcdserver: published ${attributes} to cluster ${idToHex(cluster)}`,
    'published local member to cluster through raft',
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['local-member-attributes', attributes],
      ['cluster-id', idToHex(cluster)],
      ['publish-timeout', timeout],
    ],
  )
}

/**
 * Builds the log line for setting the initial cluster version. etcd prints only the major and minor parts of a version
 * such as `3.4.0`.
 */
export function initialClusterVersionLogLine(version: string, cluster: Id64): ServerLogLine {
  const [major = '', minor = ''] = version.split('.')
  return infoLogLine(
    `etcdserver/membership: set the initial cluster version to ${major}.${minor}`,
    'set initial cluster version',
    [...clusterIdLogFields(idToHex(cluster)), ['cluster-version', `${major}.${minor}`]],
  )
}

/** Builds the log line for a membership change. `member` is the state after the change, or before it for a removal. */
export function memberChangedLogLine(
  { kind, id }: MemberChange,
  member: Member | undefined,
  cluster: Id64,
): ServerLogLine {
  const urls = member?.peerURLs ?? []
  const [who, where] = [`member ${idToHex(id)}`, `cluster ${idToHex(cluster)}`]
  const at = `[${urls.join(' ')}]`
  const about = (peer: string, addresses: string): ServerLogLine['fields'] => [
    ...clusterIdLogFields(idToHex(cluster)),
    [`${peer}-id`, idToHex(id)],
    [addresses, urls],
    [`${peer}-is-learner`, member?.isLearner ?? false],
  ]
  switch (kind) {
    case 'added':
    case 'learner-added':
      return infoLogLine(
        `etcdserver/membership: added ${who} ${at} to ${where}`,
        'added member',
        about('added-peer', 'added-peer-peer-urls'),
      )
    case 'removed':
      return infoLogLine(
        `etcdserver/membership: removed ${who} from ${where}`,
        'removed member',
        about('removed-remote-peer', 'removed-remote-peer-urls'),
      )
    case 'updated':
      return infoLogLine(
        `etcdserver/membership: updated ${who} ${at} in ${where}`,
        'updated member',
        about('updated-remote-peer', 'updated-remote-peer-urls'),
      )
    case 'promoted':
      return infoLogLine(`etcdserver/membership: promote ${who} in ${where}`, 'promote member', [
        ...clusterIdLogFields(idToHex(cluster)),
        ['promoted-member-id', idToHex(id)],
      ])
  }
}

/**
 * Builds the warning logged when the strict reconfiguration check rejects a member add. `error` is the message that the
 * client gets.
 */
export function memberAddRejectedLogLine(
  reason: ReconfigRejection,
  member: Member,
  error: string,
): ServerLogLine {
  const { id, peerURLs, isLearner } = member
  const memberText = `{ID:${idToHex(id)} RaftAttributes:{PeerURLs:[${peerURLs.join(' ')}] IsLearner:${String(isLearner)}} Attributes:{Name: ClientURLs:[]}}`
  const [plain, why] = ADD_REJECTION_TEXTS[reason]
  return warnLogLine(
    `etcdserver: ${plain}, rejecting member add ${memberText}`,
    `rejecting member add request; ${why}`,
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['requested-member-add', memberText],
      ['error', error],
    ],
  )
}

export function removalRejectedLogLine(reason: ReconfigRejection, id: Id64, error: string): ServerLogLine {
  const [plain, why] = REMOVE_REJECTION_TEXTS[reason]
  return warnLogLine(
    `etcdserver: ${plain}, rejecting remove member ${idToHex(id)}`,
    `rejecting member remove request; ${why}`,
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['requested-member-remove-id', idToHex(id)],
      ['error', error],
    ],
  )
}

export type ReconfigRejection = 'not-enough-started' | 'unhealthy'

const ADD_REJECTION_TEXTS = {
  'not-enough-started': ['not enough started members', 'not enough healthy members'],
  unhealthy: [
    'not healthy for reconfigure',
    'local member has not been connected to majority peers, reconfigure breaks active quorum',
  ],
} as const

const REMOVE_REJECTION_TEXTS = {
  'not-enough-started': ['not enough started members', 'not enough healthy members'],
  unhealthy: [
    'reconfigure breaks active quorum',
    'local member has not been connected to all peers, reconfigure breaks active quorum',
  ],
} as const

export function compactionFinishedLogLine(revision: number): ServerLogLine {
  return infoLogLine(`mvcc: finished scheduled compaction at ${revision}`, 'finished scheduled compaction', [
    ['compact-revision', revision],
  ])
}

export const DEFRAG_LOG_LINES = {
  begun: infoLogLine(
    'etcdserver/api/v3rpc: starting to defragment the storage backend...',
    'starting defragment',
  ),
  done: infoLogLine(
    'etcdserver/api/v3rpc: finished defragmenting the storage backend',
    'finished defragment',
  ),
} as const

export function compactionResumedLogLine(revision: number): ServerLogLine {
  return infoLogLine(`mvcc: resume scheduled compaction at ${revision}`, 'resume scheduled compaction', [
    ['scheduled-compact-revision', revision],
  ])
}

/** The error with which a member exits on learning that it was removed. */
export const MEMBER_REMOVED_ERROR = 'the member has been permanently removed from the cluster'

export const MEMBER_REMOVED_LOG_LINES: readonly ServerLogLine[] = [
  {
    level: 'ERROR',
    jsonLevel: 'WARN',
    plain: `etcdserver: ${MEMBER_REMOVED_ERROR}`,
    msg: 'server error',
    fields: [['error', MEMBER_REMOVED_ERROR]],
  },
  {
    level: 'INFO',
    jsonLevel: 'WARN',
    plain: 'etcdserver: the data-dir used by this member must be removed.',
    msg: 'data-dir used by this member must be removed',
    fields: [],
  },
]

/** Builds the leader's warnings about a late heartbeat. `late` is the delay beyond two heartbeat intervals. */
export function lateHeartbeatLogLines(
  to: Id64,
  interval: SimMicros,
  late: SimMicros,
): readonly ServerLogLine[] {
  const [beat, twice, over] = [interval, 2 * interval, late].map(formatGoDuration)
  return [
    warnLogLine(
      `etcdserver: failed to send out heartbeat on time (exceeded the ${beat} timeout for ${over}, to ${idToHex(to)})`,
      'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
      [
        ['to', idToHex(to)],
        ['heartbeat-interval', beat ?? ''],
        ['expected-duration', twice ?? ''],
        ['exceeded-duration', over ?? ''],
      ],
    ),
    warnLogLine('etcdserver: server is likely overloaded', null),
  ]
}

export function alarmRaisedLogLine({ memberId, alarm }: AlarmMember): ServerLogLine {
  return warnLogLine(
    `etcdserver: alarm ${alarm} raised by peer ${idToHex(memberId)}`,
    { '3.4': 'alarm raised', '3.6': null },
    [
      ['alarm', alarm],
      ['from', idToHex(memberId)],
    ],
  )
}

/** DIFF(etcd): of the four streams between two members, only the one that messages are read from is logged. */
const STREAM = 'stream Message'

function streamFields(peer: string): ServerLogLine['fields'] {
  return [
    ['stream-reader-type', STREAM],
    ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
    ['remote-peer-id', peer],
  ]
}

export function peerActiveLogLines(peer: Id64): readonly ServerLogLine[] {
  const id = idToHex(peer)
  return [
    infoLogLine(`rafthttp: peer ${id} became active`, 'peer became active', [['peer-id', id]]),
    infoLogLine(
      `rafthttp: established a TCP streaming connection with peer ${id} (stream Message reader)`,
      'established TCP streaming connection with remote peer',
      streamFields(id),
    ),
  ]
}

export function peerInactiveLogLines(peer: Id64): readonly ServerLogLine[] {
  const id = idToHex(peer)
  return [
    warnLogLine(
      `rafthttp: lost the TCP streaming connection with peer ${id} (stream Message reader)`,
      'lost TCP streaming connection with remote peer',
      streamFields(id),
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

/** Builds the transport's log lines for adding, updating or removing a peer. */
export function peerChangeLogLines(kind: MemberChange['kind'], peer: Id64): readonly ServerLogLine[] {
  const id = idToHex(peer)
  const line = (plain: string, done: string): ServerLogLine =>
    infoLogLine(`rafthttp: ${plain}`, `${done} remote peer`, [['remote-peer-id', id]])
  const last = (done: string, field: string): ServerLogLine =>
    infoLogLine(`rafthttp: ${done} peer ${id}`, `${done} remote peer`, [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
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

/** Builds the log lines for members recovered from the store at startup or from a snapshot. */
export function recoveredMemberLogLines(members: readonly Member[], cluster: Id64): readonly ServerLogLine[] {
  return members.map(({ id, peerURLs, isLearner }) =>
    infoLogLine(
      `etcdserver/membership: added member ${idToHex(id)} [${peerURLs.join(' ')}] to cluster ${idToHex(cluster)} from store`,
      'recovered/added member from store',
      [
        ...clusterIdLogFields(idToHex(cluster)),
        ['recovered-remote-peer-id', idToHex(id)],
        ['recovered-remote-peer-urls', peerURLs],
        ['recovered-remote-peer-is-learner', isLearner],
      ],
    ),
  )
}

/**
 * Builds the line that a removed member logs when a peer rejects its connection. Newer releases log only the reason for
 * stopping.
 */
export function dialFailedAfterRemovalLogLine(peer: Id64): ServerLogLine {
  const plain = `rafthttp: failed to dial ${idToHex(peer)} on stream Message (${MEMBER_REMOVED_ERROR})`
  return { level: 'ERROR', plain, msg: null, fields: [] }
}

/** Builds the line that a member logs when a removed peer tries to connect. */
export function removedPeerRejectedLogLine(peer: Id64): ServerLogLine {
  return warnLogLine(
    `rafthttp: rejected the stream from peer ${idToHex(peer)} since it was removed`,
    'rejected stream from remote peer because it was removed',
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['remote-peer-id-stream-handler', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['remote-peer-id-from', idToHex(peer)],
    ],
  )
}

/** Builds the line that a member logs on receiving a message from another cluster. */
export function clusterIdMismatchLogLine(
  peer: LoggedMemberIdentity,
  own: LoggedMemberIdentity,
): ServerLogLine {
  return warnLogLine(
    `rafthttp: request cluster ID mismatch (got ${idToHex(peer.cluster)} want ${idToHex(own.cluster)})`,
    'request cluster ID mismatch',
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['local-member-cluster-id', idToHex(own.cluster)],
      ['local-member-server-version', own.version],
      ['local-member-server-minimum-cluster-version', MIN_CLUSTER_VERSION],
      ['remote-peer-server-name', idToHex(peer.id)],
      ['remote-peer-server-version', peer.version],
      ['remote-peer-server-minimum-cluster-version', MIN_CLUSTER_VERSION],
      ['remote-peer-cluster-id', idToHex(peer.cluster)],
    ],
  )
}

/** Builds the line that a sender logs when its message is ignored because of a cluster ID mismatch. */
export function ignoredByOtherClusterLogLine(
  peer: LoggedMemberIdentity,
  own: LoggedMemberIdentity,
): ServerLogLine {
  const [theirs, ours] = [idToHex(peer.cluster), idToHex(own.cluster)]
  return warnLogLine(
    `rafthttp: request sent was ignored (cluster ID mismatch: peer[${idToHex(peer.id)}]=${theirs}, local=${ours})`,
    'request sent was ignored by remote peer due to cluster ID mismatch',
    [
      ['remote-peer-id', idToHex(peer.id)],
      ['remote-peer-cluster-id', theirs],
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['local-member-cluster-id', ours],
      ['error', 'cluster ID mismatch'],
    ],
  )
}

/** A member's ID, cluster ID and version, as logged for a cluster ID mismatch. */
export interface LoggedMemberIdentity {
  readonly id: Id64
  readonly cluster: Id64
  readonly version: string
}

export function promotionRejectedLogLine(id: Id64, error: string): ServerLogLine {
  return warnLogLine(
    `etcdserver: not enough started members, rejecting promote member ${idToHex(id)}`,
    'rejecting member promote request; not enough healthy members',
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['requested-member-remove-id', idToHex(id)],
      ['error', error],
    ],
  )
}

export function leaderTransferLogLine(self: Id64, to: Id64): ServerLogLine {
  const [from, target] = [idToHex(self), idToHex(to)]
  return infoLogLine(
    `etcdserver: ${from} starts leadership transfer from ${from} to ${target}`,
    'leadership transfer starting',
    [
      ['local-member-id', LOCAL_MEMBER_ID_PLACEHOLDER],
      ['current-leader-member-id', from],
      ['transferee-member-id', target],
    ],
  )
}

/**
 * Builds the log lines of the leader's auto-compactor. `retention` is the configured value, such as `10h0m0s` or
 * `5 revisions`.
 */
export function autoCompactorLogLines(mode: 'periodic' | 'revision', revision: number, retention: string) {
  const kept: ServerLogLine['fields'][number] =
    mode === 'periodic'
      ? ['compact-period', retention]
      : ['revision-compaction-retention', Number(retention.split(' ')[0])]
  const fields: ServerLogLine['fields'] = [['revision', revision], kept]
  const of = (what: string): string => `${what} auto ${mode} compaction`
  return {
    begun: () =>
      infoLogLine(
        `compactor: Starting auto-compaction at revision ${revision} (retention: ${retention})`,
        of('starting'),
        fields,
      ),
    done: () =>
      infoLogLine(`compactor: Finished auto-compaction at revision ${revision}`, of('completed'), fields),
    failed: (error: string, again: string): readonly ServerLogLine[] => [
      warnLogLine(`compactor: Failed auto-compaction at revision ${revision} (${error})`, of('failed'), [
        ...fields,
        ['retry-interval', again],
        ['error', error],
      ]),
      { ...infoLogLine(`compactor: Retry after ${again}`, ''), msg: null },
    ],
  }
}
