import type { EtcdMessageId } from '../../search/etcd-messages.ts'

/**
 * The meaning of each etcd message, in one or two sentences that hold wherever it appears. A meaning never guesses the
 * cause of an incident, recommends a repair, or calls a cluster healthy.
 */
export const texts: Readonly<Record<EtcdMessageId, string>> = {
  corrupt:
    'etcd raises the CORRUPT alarm when a corruption check finds inconsistent hashes or revisions. While it is active, the cluster rejects writes to keys.',
  'hash-mismatch':
    'A corruption check got different hashes for the same revision. The hashes do not show which data is right.',
  'initial-check-failed':
    'The corruption check at startup found a mismatch or could not compute a hash, so the member did not start.',
  'no-quorum':
    'Monitoring can reach fewer than a majority of the members. A cluster needs a majority to commit writes.',
  'no-leader':
    'This member had no known leader to contact at that moment. Without one, it cannot serve writes or linearizable reads.',
  'no-space':
    'etcd raises the NOSPACE alarm when a write would take a member’s db past its quota, which is separate from the size of the disk. While it is active, the cluster rejects puts.',
  'low-space': 'A member’s db is close to or over its quota, at which puts are rejected.',
  'commit-out-of-range':
    'The commit index points to an entry that is not in this member’s log. Raft assumes that acknowledged entries are never lost, so the member exits.',
  'unmarshal-failed': 'etcd could not decode a stored record or entry, and exited.',
  'downgrade-target':
    'The downgrade target was rejected. The only valid target is the minor release just below the cluster version.',
  'downgrade-in-progress': 'A downgrade is already in progress.',
  'no-downgrade': 'There is no downgrade in progress to cancel.',
  'no-cluster-version': 'This member does not know the cluster version yet.',
  downgrade:
    'This etcd release does not support the version of its cluster or its data, or the version to migrate to.',
  'wal-record-size':
    'A WAL record declares a length that exceeds the limit or the rest of its file, so etcd cannot read it.',
  'crc-mismatch': 'A WAL record or snapshot file does not match its checksum.',
  'wal-unreadable':
    'etcd could not open the WAL, or read it from a snapshot onward. A member needs to do both to restart.',
  'wal-write-failed':
    'A write to the WAL failed. A member must not acknowledge what it has not stored, so it exits.',
  'no-snapshot-file':
    'The db is missing or behind the newest Raft snapshot, and etcd could not load a snapshot db to replace it.',
  'bad-db-page': 'bbolt, etcd’s storage engine, found an inconsistent page in the db file.',
  'db-open-failed': 'The db file could not be opened. The rest of the line gives the error.',
  'db-locked': 'etcd has waited ten seconds for its db file to open, and keeps waiting.',
  'disk-full':
    'The operating system rejected an operation for lack of space. This is separate from etcd’s quota.',
  removed:
    'This member applied its own removal, or a peer URL responded with an HTTP status that etcd reads as “removed”. A cluster never accepts a removed ID again.',
  bootstrapped: 'This member is starting without a WAL, but the others know that it has run before.',
  'not-listed':
    'etcd could not match this member’s --initial-cluster to its own name or to the cluster’s member list.',
  'no-member-list': 'A joining member asked a peer for the member list, and got no usable response.',
  'cluster-id-mismatch': 'Two members have different cluster IDs, so they reject each other’s messages.',
  'incompatible-peer': 'One member rejected another’s request, because their etcd versions are incompatible.',
  'unknown-peer': 'This member rejected a stream from a member ID that it does not currently know as a peer.',
  'not-published':
    'A starting member’s attempt to commit its name and client URLs failed or timed out. It retries until it succeeds or is stopped.',
  'stepped-down':
    'CheckQuorum: this leader did not hear from a majority for an election timeout, so it stepped down.',
  'backup-hash': 'The file to restore has no checksum at its end, or does not match it.',
  'reconfig-rejected':
    'Too few members were started or connected for a membership change, or for a stopping leader to transfer leadership.',
  'learner-behind': 'The learner was not promoted, because its log has not caught up with the leader’s.',
  'not-a-learner': 'This member is not a learner: it is already a voter.',
  'too-many-learners':
    'The cluster has reached its limit of learners. By default it allows one learner at a time.',
  'learner-rpc': 'The request went to a learner, which serves only status requests and serializable reads.',
  'member-exists': 'A member with this address or ID already exists.',
  'no-such-member': 'The member that handled the request or message knows of no current member with this ID.',
  'bad-urls':
    'The peer URLs are missing or malformed. An HTTP or HTTPS peer URL needs a host and a port, and no path.',
  'slow-fsync':
    'One fsync of the WAL took more than a second. A member cannot acknowledge entries until their fsync completes.',
  'disk-latency-alert': 'The slowest 1% of WAL fsyncs or db commits took longer than the alert’s threshold.',
  'late-heartbeat':
    'More than two heartbeat intervals passed between the leader’s heartbeats to a follower. etcd mentions overload or a slow disk regardless of what delayed them.',
  'slow-request':
    'A request took longer than the warning threshold, 100 ms by default. For a linearizable read, this can include waiting for the leader.',
  'request-stats':
    'This line gives a request’s duration and size. etcd logs it for requests slower than a threshold (300 ms by default), and at debug level for faster ones too.',
  'slow-trace':
    'An operation took longer than the tracing threshold, 100 ms by default. The trace lists the time spent in its slow steps.',
  'grpc-alert': 'The latency or failure rate of client requests exceeded the alert’s threshold.',
  'slow-read-index':
    'A linearizable read needs a leader to confirm the commit index with a majority. This member did not get that confirmation in time.',
  'late-read-index':
    'A ReadIndex response arrived for a request that this member was no longer waiting for, so it was discarded.',
  'apply-behind': 'The request timed out while waiting for this member to apply committed entries.',
  'peer-lost':
    'This member’s connection to another member ended or failed. etcd also logs this when either member shuts down or is removed.',
  'peer-stream-closed':
    'This member closed a stream to another member, to replace it with a new one or to stop sending to that member.',
  'peer-unreachable': 'A request to another member, such as a probe or a version check, did not succeed.',
  'send-buffer-full': 'The queue of messages to another member was full, so a Raft message was dropped.',
  'receive-buffer-full':
    'The queue of messages from another member was full, so a Raft message was dropped. etcd mentions an overloaded network regardless of what filled the queue.',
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
  'leader-changed':
    'A leader stepped down or a new one was elected. Requests that were waiting for the previous leader can fail.',
  'leader-changes-alert': 'The number of leader changes exceeded the alert’s threshold.',
  'vote-rejected':
    'A vote or pre-vote request was rejected. A member votes only for a log at least as up to date as its own, and not in a term that is over or in which it already has another candidate or a leader.',
  'vote-ignored':
    'This member ignored a vote request, because it is the leader or has heard from one within the election timeout. This is unrelated to key leases.',
  'log-conflict':
    'The end of this member’s log conflicts with the leader’s, so it replaces those uncommitted entries.',
  'snapshot-sent':
    'The leader is sending its whole db to a member that it cannot catch up from the entries in its log.',
  'backup-sent': 'A client requested a copy of this member’s db, as etcdctl snapshot save does.',
  'proposal-failed':
    'Raft did not accept a proposal, or the request timed out or was canceled before it was applied.',
  'connection-failed': 'A network connection could not be opened, or was closed while in use.',
  'network-timeout': 'Opening, reading or writing a connection did not finish before its deadline.',
  'connection-rejected': 'An incoming connection did not pass the TLS handshake or the certificate checks.',
  'address-unavailable':
    'The process could not bind to an address, which is already in use or not available on this host.',
  stopped:
    'The member was stopping and did not finish the operation. If it was a write, it may still have succeeded.',
  'timed-out':
    'An operation did not finish before its deadline. If it was a write, it may still have succeeded.',
  canceled:
    'A client or etcd itself canceled an operation before it finished. If it was a write, it may still have succeeded.',
  'tls-failed':
    'A TLS connection failed, or a certificate or key could not be loaded or verified. The rest of the line gives the error.',
  'health-check-failed': 'This member responded to a request for /health with an error.',
  'db-growth-alert': 'At its recent rate of growth, the db would reach its quota within hours.',
  compacted:
    'The history before some revision has been compacted. This request needs that history, or asks to compact it again.',
  'old-resource-version':
    'A Kubernetes client asked for older history than the API server’s watch cache or etcd still keeps.',
  'watch-canceled': 'The watch has ended, and delivers no more events.',
  'future-revision': 'The requested revision is higher than this member’s current revision.',
  'lease-not-found':
    'This member has no lease with this ID. A lease exists from when its grant is applied until it expires or is revoked.',
  'lease-exists': 'A lease with this ID already exists.',
  'lease-too-long':
    'A lease lasts 9,000,000,000 seconds at most. The TTL is in seconds, not in milliseconds or nanoseconds.',
  'too-large':
    'A request or response exceeds a size limit of the client or the server. By default, etcd accepts writes of up to 1.5 MiB.',
  'too-many-operations':
    'A transaction has too many comparisons, or too many operations in a branch. The limit is 128 by default, and nested transactions share it.',
  'duplicate-key': 'A transaction is one revision, so it cannot put a key twice, or both put and delete it.',
  'empty-key': 'The key in this request is empty.',
  'key-not-found':
    'This put asks to keep the key’s value or lease (--ignore-value, --ignore-lease), but the key does not exist.',
  'conflicting-put-options':
    'A put cannot have both --ignore-value and a value, or both --ignore-lease and a lease.',
  'bad-sort':
    'The client requested an unknown sort order. etcd sorts by key, version, create, modify or value, ascending or descending.',
  'bad-client-version': 'The version that the client sent with its request is not valid text.',
  'not-capable':
    'This member does not know the cluster version yet, or that version is too old for this request.',
  'too-many-requests':
    'This member rejected a proposal, because it had more than 5,000 committed entries left to apply.',
  'empty-user': 'The request needs a user name, but has none.',
  'wrong-password':
    'etcd did not accept this user name and password. The error is the same for an unknown user as for a wrong password.',
  'permission-denied':
    'None of this user’s roles allows the request. Roles grant access to key ranges; managing members, backups and users requires the root role.',
  'invalid-token':
    'This member could not validate the client’s token, or the credentials predate a change to users or roles.',
  'no-root': 'Auth can be enabled only when a root user with the root role exists.',
  'invalid-auth-change':
    'The request grants an invalid key range, or would remove the root user or its root role while auth is enabled.',
  'auth-off': 'The client tried to authenticate, but auth is disabled.',
  'name-taken': 'A user or role with this name already exists.',
  'no-such-name': 'No user or role has this name, or none was given.',
  'not-granted': 'The role or permission to revoke is not currently granted.',
  'no-permission-given': 'The grant request does not specify a permission.',
  'not-leader':
    'Only the leader handles this request, and none of the members that were asked was the leader.',
  'bad-transferee':
    'Leadership cannot be transferred to this ID: it is a learner, or not a member of this cluster.',
  'clock-drift':
    'A probe measured more than a second between two members’ clocks, including the delay of its response. Raft does not compare clocks.',
  'apply-failed':
    'A committed request returned an error when it was applied. The rest of the line gives the error.',
  'revoke-failed':
    'A request to revoke a lease returned an error. The leader makes such a request itself when a lease expires.',
  'client-stream-ended': 'A client’s watch or keep-alive stream was canceled or failed.',
  'client-attempt-failed':
    'etcd’s Go client logs this when one attempt at a request fails, whether or not it then retries.',
  'start-failed':
    'etcd could not start, and the rest of the line gives the error. It uses this wording even when discovery is not in use.',
  'process-exited': 'The operating system reports that the etcd process ended.',
  signal: 'The process received a signal to stop, and began a graceful shutdown.',
  closed: 'etcd finished closing its server and listeners, in a shutdown or after a failed start.',
  'leadership-transfer':
    'A leader began to transfer leadership. It asks the chosen member to start an election without waiting for its timer.',
  'became-leader': 'This member won the votes of a majority for that term.',
  elected: 'This member learned who leads that term. Each member logs this, also after a restart.',
  'defragment-started':
    'This member began to rewrite its db file without the free pages. Its reads and writes wait until that is done.',
  'defragment-finished': 'This member finished rewriting its db file.',
  'compaction-finished':
    'This member finished deleting any superseded revisions up to the compaction revision. The db file does not shrink, but its free pages are reused.',
  'cluster-version':
    'This member applied a change of the cluster version, which decides the features that members may use.',
  starting: 'An etcd process is starting.',
  'unknown-variable':
    'An environment variable starts with ETCD_ or ETCDCTL_, but does not correspond to any of the program’s flags.',
  'directory-mode':
    'A directory that etcd uses has permissions other than the ones that etcd would create it with (0700 on Unix).',
  'single-port':
    'HTTP and gRPC clients share a port. etcd logs this at every start without --listen-client-http-urls.',
  'simple-token':
    'This member uses the default type of auth token. etcd logs this at startup, whether or not auth is enabled.',
  published:
    'A starting member committed its name and client URLs through Raft, which it must do before serving clients.',
  'peer-connected': 'This member established a connection to another member.',
}
