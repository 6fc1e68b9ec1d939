import type { EtcdMessageId } from '../../../model/search/etcd-messages.ts'

/**
 * The meaning of each etcd message, in one or two sentences that hold wherever it appears. A meaning never guesses the
 * cause of an incident, recommends a repair, or calls a cluster healthy.
 */
export const texts: Readonly<Record<EtcdMessageId, string>> = {
  corrupt:
    'A corruption check got different hashes from two members. While the CORRUPT alarm is active, the cluster rejects reads and writes.',
  'no-quorum':
    'Monitoring can reach fewer than a majority of the members. A cluster needs a majority to commit writes.',
  'no-leader':
    'This member knew of no leader at that moment. Without one, it cannot serve writes or linearizable reads.',
  'no-space':
    'A member’s db reached its quota, a limit that is separate from the size of the disk. While the NOSPACE alarm is active, the cluster rejects puts.',
  'low-space': 'A member’s db is close to its quota, at which puts are rejected.',
  'commit-out-of-range':
    'The commit index points to an entry that is not in this member’s log. Raft assumes that acknowledged entries are never lost, so the member exits.',
  'unmarshal-failed': 'etcd could not decode a stored record or entry, and exited.',
  'downgrade-target':
    'The downgrade target was rejected. The only valid target is the minor release just below the cluster version.',
  'downgrade-in-progress': 'A downgrade is already in progress.',
  'no-downgrade': 'There is no downgrade to cancel: none was started, or it has finished.',
  'no-cluster-version': 'The members have not agreed on the cluster version yet.',
  downgrade: 'This etcd release does not support the version that its cluster or its data has.',
  'wal-record-size':
    'A WAL record declares a length that exceeds the limit or the rest of its file, so etcd cannot read it.',
  'crc-mismatch': 'A WAL record or snapshot file does not match its checksum.',
  'wal-unreadable':
    'etcd could not read a continuous WAL from its snapshot onward. A member needs that to start.',
  'wal-write-failed':
    'A write to the WAL failed. A member must not acknowledge what it has not stored, so it exits.',
  'no-snapshot-file':
    'The index saved in the db is behind the newest Raft snapshot, and etcd could not load a snapshot db to replace it.',
  'bad-db-page': 'bbolt, etcd’s storage engine, found an inconsistent page in the db file.',
  'db-open-failed': 'The db file could not be opened. The rest of the line gives the error.',
  'db-locked': 'etcd has waited ten seconds for its db file to open, and keeps waiting.',
  'disk-full':
    'The operating system rejected an operation for lack of space. This is separate from etcd’s quota.',
  removed: 'The cluster has removed this member ID, and never accepts a removed ID again.',
  bootstrapped: 'This member is starting without a WAL, but the others know that it has run before.',
  'not-listed': 'This member’s --initial-cluster does not match its own name or the cluster’s member list.',
  'cluster-id-mismatch': 'Two members have different cluster IDs, so they reject each other’s messages.',
  'not-published':
    'A starting member proposed its name and client URLs, but did not see that entry applied in time. It retries, and is not ready until it succeeds.',
  'stepped-down':
    'CheckQuorum: this leader did not hear from a majority for an election timeout, so it stepped down.',
  'backup-hash': 'The file to restore has no checksum at its end, or does not match it.',
  'reconfig-rejected':
    'A membership change was rejected, because too few members were started or connected for it to be safe.',
  'learner-behind': 'The learner was not promoted, because its log has not caught up with the leader’s.',
  'not-a-learner': 'This member is not a learner: it is already a voter.',
  'too-many-learners':
    'The cluster has reached its limit of learners. By default it allows one learner at a time.',
  'learner-rpc': 'The request went to a learner, which serves only status requests and serializable reads.',
  'member-exists': 'A member with this address or ID already exists.',
  'no-such-member': 'No member has this ID.',
  'bad-urls': 'A peer URL needs a scheme, a host and a port, and no path.',
  'slow-fsync':
    'One fsync of the WAL took more than a second. A member cannot acknowledge entries until their fsync completes.',
  'disk-latency-alert': 'The slowest 1% of WAL fsyncs or db commits took longer than the alert’s threshold.',
  'late-heartbeat':
    'More than two heartbeat intervals passed between the leader’s heartbeats to a follower. etcd mentions overload or a slow disk regardless of what delayed them.',
  'slow-request':
    'A request took longer than the warning threshold, 100 ms by default. For a read, this includes waiting for the leader.',
  'grpc-alert': 'The latency or failure rate of client requests exceeded the alert’s threshold.',
  'slow-read-index':
    'A linearizable read asked the leader to confirm the commit index with a majority, and got no response in time.',
  'apply-behind': 'The request timed out while waiting for this member to apply committed entries.',
  'peer-lost': 'This member’s connection to another member ended or failed. It keeps trying to reconnect.',
  'peer-unreachable': 'A periodic request to another member’s peer URL failed.',
  'send-buffer-full':
    'The queue of messages to another member was full, so a Raft message was dropped. Raft tolerates lost messages.',
  'members-down-alert': 'Monitoring cannot reach a member, or other members fail to send to it.',
  'peer-latency-alert':
    'The slowest 1% of round trips between two members took longer than the alert’s threshold.',
  'lost-leader': 'This member stopped treating that member as its leader, and did not yet know of a new one.',
  'higher-term': 'This member saw a higher term and became a follower.',
  'lower-term': 'This member ignored a message from an earlier term than its own.',
  election:
    'This member is trying to become the leader. That happens when its election timer expires, or when leadership is transferred to it.',
  'pre-candidate':
    'This member is asking whether a majority would vote for it, without raising its term yet.',
  candidate: 'This member raised its term, voted for itself and requested votes.',
  'leader-changed': 'The leader changed. Requests that were waiting for the previous leader can fail.',
  'leader-changes-alert': 'The number of leader changes exceeded the alert’s threshold.',
  'vote-rejected':
    'A vote request was rejected. A member votes once per term, never in an earlier term, and only for a log at least as up to date as its own.',
  'vote-ignored':
    'This member still hears from its leader, so it ignores vote requests. This is unrelated to key leases.',
  'log-conflict':
    'The end of this member’s log conflicts with the leader’s, so it replaces those uncommitted entries.',
  'snapshot-sent':
    'The leader’s log no longer has the entries that a member needs, so that member receives the whole db.',
  'proposal-failed': 'Raft did not accept a proposed write, or the write did not complete in time.',
  'connection-failed': 'A network connection could not be opened, or was closed while in use.',
  'network-timeout': 'Opening, reading or writing a connection did not finish before its deadline.',
  'connection-rejected': 'An incoming connection did not pass the TLS handshake or the certificate checks.',
  stopped: 'The member stopped before it could respond. A write may still have succeeded.',
  'timed-out': 'No response arrived before the deadline. A write may still have succeeded.',
  canceled: 'The caller canceled the operation before it finished. A write may still have succeeded.',
  'tls-failed': 'A TLS handshake or certificate check failed. The rest of the line names the check.',
  'health-check-failed': 'This member answered a health check with a failure.',
  'db-growth-alert': 'At its recent rate of growth, the db would reach its quota within hours.',
  compacted: 'The requested revision is older than the history that is still kept.',
  'watch-canceled': 'The watch has ended, and delivers no more events.',
  'future-revision': 'The requested revision is higher than this member’s current revision.',
  'lease-not-found': 'No lease has this ID: it expired, was revoked, or was never granted.',
  'lease-exists': 'A lease with this ID already exists.',
  'lease-too-long':
    'A lease lasts 9,000,000,000 seconds at most. The TTL is in seconds, not in milliseconds or nanoseconds.',
  'too-large': 'The message exceeds a size limit. By default, etcd accepts requests of up to 1.5 MiB.',
  'too-many-operations':
    'By default a transaction has at most 128 comparisons, and as many operations in each branch.',
  'duplicate-key': 'A transaction is one revision, so it cannot put a key twice, or both put and delete it.',
  'empty-key': 'The key in this request is empty.',
  'key-not-found':
    'This put asks to keep the key’s value or lease (--ignore-value, --ignore-lease), but the key does not exist.',
  'conflicting-put-options':
    'A put cannot have both --ignore-value and a value, or both --ignore-lease and a lease.',
  'bad-sort':
    'The client requested an unknown sort order. etcd sorts by key, version, create, modify or value, ascending or descending.',
  'bad-client-version': 'The version that the client sent with its request is not valid text.',
  'not-capable': 'The cluster has not agreed on its version yet, or the version is too old for this request.',
  'too-many-requests':
    'etcd rejects new proposals while a member has more than 5,000 committed entries left to apply.',
  'empty-user': 'The request needs a user name, but has none.',
  'wrong-password': 'There is no such user, or the password is wrong.',
  'permission-denied':
    'None of this user’s roles allows the request. Roles grant access to key ranges; managing members, backups and users requires the root role.',
  'invalid-token':
    'This member does not accept the client’s token: it is unknown, expired, or older than a change to users or roles.',
  'no-root': 'Auth can be enabled only when a root user with the root role exists.',
  'invalid-auth-change':
    'etcd rejects this change to users or roles. While auth is enabled, the root user and its root role cannot be removed.',
  'auth-off': 'The client tried to authenticate, but auth is disabled.',
  'name-taken': 'A user or role with this name already exists.',
  'no-such-name': 'No user or role has this name, or none was given.',
  'not-granted': 'The role or permission to revoke is not currently granted.',
  'no-permission-given': 'The grant request does not specify a permission.',
  'not-leader': 'Only the leader handles this request, and it went to another member.',
  'bad-transferee':
    'Leadership cannot be transferred to this ID: it is a learner, or not a member of this cluster.',
  'clock-drift':
    'A probe measured more than a second between two members’ clocks, including the delay of its response. Raft does not compare clocks.',
  'apply-failed':
    'A committed request returned an error when it was applied. The rest of the line gives the error.',
  'client-attempt-failed':
    'etcd’s Go client logs this when one attempt at a request fails, whether or not it then retries.',
  'process-exited': 'The operating system reports that the etcd process ended.',
  signal: 'The process received a signal to stop, and began a graceful shutdown.',
  closed: 'This member finished shutting down.',
  'leadership-transfer':
    'The leader is handing over to another member, which starts an election without waiting for its timer.',
  'became-leader': 'This member won the votes of a majority for that term.',
  elected: 'This member learned who leads that term. Each member logs this, also after a restart.',
  'defragment-started':
    'This member began to rewrite its db file without the free pages. Its reads and writes wait until that is done.',
  'defragment-finished': 'This member finished rewriting its db file.',
  'compaction-finished':
    'This member deleted superseded revisions from its db. The file does not shrink, but its free pages are reused.',
  'cluster-version':
    'This member applied a change of the cluster version, which decides the features that members may use.',
  starting: 'An etcd process is starting.',
  published:
    'A starting member committed its name and client URLs through Raft, the last step of its startup.',
  'peer-connected': 'This member established a connection to another member.',
}
