/** A log message, error or alert from etcd, its client or its monitoring. */
interface EtcdMessage {
  /**
   * Its wordings up to etcd 3.7, as literal text. `…` stands for one value, such as an ID or a duration. Case is
   * ignored, and of two phrases that start at the same place, the longer one wins.
   */
  readonly phrases: readonly string[]
  /** The guide page that shows the mechanism behind the message, or null if there is none. */
  readonly story: string | null
}

/** The messages that search explains, in display order. Their meanings are in `src/web/i18n/<lang>/etcd-messages.ts`. */
export const ETCD_MESSAGES = {
  corrupt: {
    phrases: ['corrupt cluster', 'alarm:CORRUPT', 'alarm CORRUPT', 'Alarm(s): CORRUPT', '"alarm":"CORRUPT"'],
    story: null,
  },
  'hash-mismatch': {
    phrases: [
      'found data inconsistency',
      'found different hash',
      'found hash mismatch',
      'Detected compaction hash mismatch',
      'same compact revision then hashes must match',
      'mismatched hashes … and … for revision',
    ],
    story: null,
  },
  'initial-check-failed': { phrases: ['checkInitialHashKV failed'], story: null },
  'no-quorum': { phrases: ['etcdInsufficientMembers'], story: 'lesson-why-a-majority' },
  'no-leader': {
    phrases: [
      'etcdserver: no leader',
      'RAFT NO LEADER',
      'no leader at term',
      'etcdNoLeader',
      '/health …; no leader',
    ],
    story: 'lesson-why-a-majority',
  },
  'no-space': {
    phrases: [
      'database space exceeded',
      'etcdserver: no space',
      'exceeded backend quota',
      'alarm:NOSPACE',
      'alarm NOSPACE',
      'Alarm(s): NOSPACE',
      '"alarm":"NOSPACE"',
    ],
    story: 'space-quota',
  },
  'low-space': { phrases: ['etcdBackendQuotaLowSpace', 'etcdDatabaseQuotaLowSpace'], story: 'space-quota' },
  'commit-out-of-range': {
    phrases: ['tocommit(…) is out of range', 'state.commit … is out of range'],
    story: 'stale-data-dir',
  },
  'unmarshal-failed': { phrases: ['unmarshal should never fail'], story: 'skipping-a-release' },
  'downgrade-target': {
    phrases: ['wrong downgrade target version format', 'invalid downgrade target'],
    story: 'downgrade',
  },
  'downgrade-in-progress': { phrases: ['cluster has a downgrade job in progress'], story: 'downgrade' },
  'no-downgrade': { phrases: ['no inflight downgrade job'], story: 'downgrade' },
  'no-cluster-version': { phrases: ['cluster version not found during downgrade'], story: 'downgrade' },
  downgrade: {
    phrases: ['invalid downgrade', 'cluster cannot be downgraded', 'version "3.…" is not supported'],
    story: 'downgrade',
  },
  'wal-record-size': { phrases: ['max entry size limit exceeded'], story: 'lesson-crash-recovery' },
  'crc-mismatch': { phrases: ['crc mismatch'], story: null },
  'wal-unreadable': {
    phrases: [
      'wal: file not found',
      'wal: snapshot not found',
      'wal: slice bounds',
      'failed to read WAL',
      'failed to open WAL',
      'read wal error',
      'open wal error',
    ],
    story: 'lesson-crash-recovery',
  },
  'wal-write-failed': {
    phrases: [
      'failed to save Raft hard state and entries',
      'raft save state and entries error',
      'failed to save state and entries error',
    ],
    story: 'lesson-crash-recovery',
  },
  'no-snapshot-file': {
    phrases: [
      'failed to recover v3 backend from snapshot',
      'recovering backend from snapshot error',
      'failed to find database snapshot file',
      "snapshot file doesn't exist",
      'failed to find [SNAPSHOT-INDEX].snap.db',
      'database snapshot file path error',
    ],
    story: 'bug-alarm-breaks-start',
  },
  'bad-db-page': {
    phrases: [
      'freepages: failed to get all reachable pages',
      'invalid freelist page',
      'invalid page type',
      'page … already freed',
      'page expected to be',
    ],
    story: null,
  },
  'db-open-failed': { phrases: ['cannot open database at', 'failed to open database'], story: null },
  'db-locked': { phrases: ['db file is flocked'], story: null },
  'disk-full': { phrases: ['no space left on device'], story: null },
  removed: {
    phrases: ['permanently removed from the cluster', 'data-dir used by this member must be removed'],
    story: 'replace-member',
  },
  bootstrapped: { phrases: ['has already been bootstrapped'], story: 'stale-data-dir' },
  'not-listed': {
    phrases: [
      'member count is unequal',
      'no match found for existing member',
      "couldn't find local name",
      'unmatched member while checking PeerURLs',
    ],
    story: null,
  },
  'no-member-list': {
    phrases: [
      'cannot fetch cluster info from peer urls',
      'failed to get cluster response',
      'could not get cluster response',
    ],
    story: null,
  },
  'cluster-id-mismatch': { phrases: ['cluster ID mismatch'], story: null },
  'incompatible-peer': {
    phrases: [
      'request sent was ignored by peer',
      'server version incompatibility',
      'request version incompatibility',
    ],
    story: null,
  },
  'unknown-peer': {
    phrases: ['failed to find remote peer in cluster', 'failed to find member … in cluster'],
    story: null,
  },
  'not-published': {
    phrases: ['failed to publish local member to cluster', 'publish error:'],
    story: null,
  },
  'stepped-down': {
    phrases: ['stepped down to follower since quorum is not active'],
    story: 'rule-check-quorum',
  },
  'backup-hash': { phrases: ['expected sha256', 'snapshot missing hash'], story: null },
  'reconfig-rejected': {
    phrases: [
      'not enough started members',
      'etcdserver: unhealthy cluster',
      'rejecting member add',
      'rejecting member remove',
      'rejecting member promote',
    ],
    story: 'replace-member',
  },
  'learner-behind': {
    phrases: ['can only promote a learner member which is in sync', 'learner is not ready'],
    story: 'learner',
  },
  'not-a-learner': { phrases: ['can only promote a learner member'], story: 'learner' },
  'too-many-learners': { phrases: ['too many learner members in cluster'], story: 'learner' },
  'learner-rpc': { phrases: ['rpc not supported for learner'], story: 'learner' },
  'member-exists': {
    phrases: ['member ID already exist', 'Peer URLs already exists', 'peerURL exists'],
    story: null,
  },
  'no-such-member': { phrases: ['member not found'], story: null },
  'bad-urls': { phrases: ['given member URLs are invalid'], story: null },
  'slow-fsync': {
    phrases: ['slow fdatasync', 'sync duration of …, expected less'],
    story: null,
  },
  'disk-latency-alert': {
    phrases: ['etcdHighFsyncDurations', 'etcdHighCommitDurations'],
    story: null,
  },
  'late-heartbeat': {
    phrases: ['failed to send out heartbeat on time', 'server is likely overloaded', 'likely from slow disk'],
    story: null,
  },
  'slow-request': {
    phrases: ['apply request took too long', 'took too long (…) to execute', 'apply entries took too long'],
    story: 'write-path',
  },
  'request-stats': { phrases: ['request stats'], story: null },
  'slow-trace': {
    phrases: [
      'trace[…] range',
      'trace[…] put',
      'trace[…] delete_range',
      'trace[…] transaction',
      'trace[…] compact',
      'trace[…] linearizableReadLoop',
    ],
    story: null,
  },
  'grpc-alert': { phrases: ['etcdGRPCRequestsSlow', 'etcdHighNumberOfFailedGRPCRequests'], story: null },
  'slow-read-index': {
    phrases: ['waiting for ReadIndex response took too long', 'timed out waiting for read index response'],
    story: 'stale-reads',
  },
  'late-read-index': { phrases: ['ignored out-of-date read index response'], story: 'linearizable-reads' },
  'apply-behind': { phrases: ['waiting for the applied index took too long'], story: 'write-path' },
  'peer-lost': {
    phrases: [
      'lost TCP streaming connection',
      'lost the TCP streaming connection',
      'peer became inactive',
      'peer … became inactive',
    ],
    story: 'lesson-partitions',
  },
  'peer-stream-closed': {
    phrases: [
      'closed TCP streaming connection',
      'closed the TCP streaming connection',
      'closed an existing TCP streaming connection',
    ],
    story: null,
  },
  'peer-unreachable': {
    phrases: [
      'prober detected unhealthy status',
      'failed to reach the peer URL',
      'failed to reach the peerURL',
      'health check for peer … could not connect',
      '"failed to get version"',
      'cannot get the version of member',
      'failed hash kv request',
    ],
    story: 'lesson-partitions',
  },
  'send-buffer-full': { phrases: ['sending buffer is full'], story: null },
  'receive-buffer-full': { phrases: ['receiving buffer is full'], story: null },
  'members-down-alert': { phrases: ['etcdMembersDown'], story: 'lesson-why-a-majority' },
  'peer-latency-alert': { phrases: ['etcdMemberCommunicationSlow'], story: null },
  'lost-leader': { phrases: ['lost leader … at term'], story: 'leader-failover' },
  'higher-term': { phrases: ['message with higher term from'], story: 'rule-pre-vote' },
  'lower-term': { phrases: ['message with lower term from'], story: 'two-leaders' },
  election: { phrases: ['is starting a new election'], story: 'leader-election' },
  'pre-candidate': { phrases: ['became pre-candidate at term'], story: 'rule-pre-vote' },
  candidate: { phrases: ['became candidate at term'], story: 'leader-election' },
  'leader-changed': {
    phrases: ['leader changed', 'changed leader from', 'previous leader failure'],
    story: null,
  },
  'leader-changes-alert': { phrases: ['etcdHighNumberOfLeaderChanges'], story: null },
  'vote-rejected': {
    phrases: [
      'rejected MsgVote from',
      'rejected MsgPreVote from',
      'MsgVoteResp rejection from',
      'MsgPreVoteResp rejection from',
    ],
    story: 'up-to-date-log',
  },
  'vote-ignored': { phrases: ['lease is not expired'], story: 'lesson-partitions' },
  'log-conflict': {
    phrases: ['found conflict at index', 'truncate the unstable entries', 'replace the unstable entries'],
    story: 'log-truncation',
  },
  'snapshot-sent': {
    phrases: [
      'sending database snapshot',
      'sent database snapshot',
      'start to send database snapshot',
      'sent snapshot[',
      'receiving database snapshot',
    ],
    story: 'snapshot-transfer',
  },
  'backup-sent': {
    phrases: ['sending database snapshot to client', 'sent database snapshot to client'],
    story: 'lesson-disaster-recovery',
  },
  'proposal-failed': {
    phrases: ['etcdHighNumberOfFailedProposals', 'raft proposal dropped'],
    story: 'leadership-transfer',
  },
  'connection-failed': {
    phrases: [
      'connection refused',
      'connection reset',
      'no such host',
      'no route to host',
      'transport is closing',
      'error reading from server: EOF',
      'error reading server preface',
    ],
    story: null,
  },
  'network-timeout': { phrases: ['i/o timeout', 'TLS handshake timeout'], story: null },
  'connection-rejected': { phrases: ['rejected connection'], story: null },
  'address-unavailable': {
    phrases: ['bind: address already in use', 'bind: cannot assign requested address'],
    story: null,
  },
  stopped: { phrases: ['etcdserver: server stopped'], story: 'lesson-client-guarantees' },
  'timed-out': {
    phrases: ['request timed out', 'context deadline exceeded', 'code = DeadlineExceeded'],
    story: 'lesson-client-guarantees',
  },
  canceled: {
    phrases: ['etcdserver: request canceled', 'etcdserver: request cancelled', 'context canceled'],
    story: 'lesson-client-guarantees',
  },
  'tls-failed': {
    phrases: [
      'x509:',
      'remote error: tls',
      'tls: bad certificate',
      'tls: failed to',
      'tls: first record',
      "tls: client didn't provide",
      'tls: private key',
      'does not match any of DNSNames',
      'authentication handshake failed',
    ],
    story: null,
  },
  'health-check-failed': { phrases: ['serving /health false', '/health error'], story: null },
  'db-growth-alert': { phrases: ['etcdExcessiveDatabaseGrowth'], story: 'lesson-compaction' },
  compacted: { phrases: ['required revision has been compacted'], story: 'watch-compacted' },
  'old-resource-version': {
    phrases: ['too old resource version', 'resource version is too old'],
    story: 'watch-compacted',
  },
  'watch-canceled': { phrases: ['watch is canceled by the server'], story: 'watch-compacted' },
  'future-revision': { phrases: ['required revision is a future revision'], story: 'index-revision-version' },
  'lease-not-found': { phrases: ['lease not found'], story: 'lease-keepalive' },
  'lease-exists': { phrases: ['lease already exists'], story: 'lease-keepalive' },
  'lease-too-long': { phrases: ['too large lease TTL'], story: null },
  'too-large': {
    phrases: [
      'request is too large',
      'trying to send message larger than max',
      'received message larger than max',
    ],
    story: null,
  },
  'too-many-operations': { phrases: ['too many operations in txn request'], story: null },
  'duplicate-key': { phrases: ['duplicate key given in txn request'], story: 'lesson-revisions' },
  'empty-key': { phrases: ['etcdserver: key is not provided'], story: null },
  'key-not-found': { phrases: ['etcdserver: key not found'], story: null },
  'conflicting-put-options': {
    phrases: ['etcdserver: value is provided', 'etcdserver: lease is provided'],
    story: null,
  },
  'bad-sort': { phrases: ['invalid sort option'], story: null },
  'bad-client-version': { phrases: ['invalid client api version'], story: null },
  'not-capable': { phrases: ['etcdserver: not capable'], story: null },
  'too-many-requests': { phrases: ['etcdserver: too many requests'], story: 'write-path' },
  'empty-user': { phrases: ['user name is empty'], story: null },
  'wrong-password': {
    phrases: ['authentication failed, invalid user ID or password'],
    story: null,
  },
  'permission-denied': {
    phrases: ['etcdserver: permission denied', 'auth: permission denied'],
    story: null,
  },
  'invalid-token': {
    phrases: ['invalid auth token', 'revision of auth store is old'],
    story: null,
  },
  'no-root': {
    phrases: ['root user does not exist', 'root user does not have root role'],
    story: null,
  },
  'invalid-auth-change': { phrases: ['invalid auth management'], story: null },
  'auth-off': { phrases: ['authentication is not enabled'], story: null },
  'name-taken': { phrases: ['user name already exists', 'role name already exists'], story: null },
  'no-such-name': {
    phrases: ['user name not found', 'role name not found', 'role name is empty'],
    story: null,
  },
  'not-granted': {
    phrases: ['role is not granted to the user', 'permission is not granted to the role'],
    story: null,
  },
  'no-permission-given': { phrases: ['permission not given'], story: null },
  'not-leader': {
    phrases: ['etcdserver: not leader', 'no leader endpoint given'],
    story: 'leadership-transfer',
  },
  'bad-transferee': { phrases: ['bad leader transferee'], story: 'leadership-transfer' },
  'clock-drift': { phrases: ['clock difference against peer', 'high clock drift'], story: null },
  'apply-failed': { phrases: ['failed to apply request'], story: null },
  'revoke-failed': { phrases: ['failed to revoke lease', 'failed to revoke … ("'], story: 'lease-keepalive' },
  'client-stream-ended': {
    phrases: [
      'etcdserver: watch canceled',
      'failed to receive watch request',
      'failed to send watch response',
      'failed to send watch control response',
      'failed to receive lease keepalive request',
      'failed to send lease keepalive response',
    ],
    story: null,
  },
  'client-attempt-failed': { phrases: ['retrying of unary invoker failed'], story: null },
  'start-failed': { phrases: ['"discovery failed"'], story: null },
  'process-exited': {
    phrases: ['etcd.service: Main process exited', 'Killed process … (etcd)'],
    story: null,
  },
  signal: {
    phrases: ['received signal; shutting down', 'received … signal, shutting down'],
    story: null,
  },
  closed: { phrases: ['closed etcd server'], story: null },
  'leadership-transfer': {
    phrases: ['starts to transfer leadership', 'received MsgTimeoutNow'],
    story: 'leadership-transfer',
  },
  'became-leader': { phrases: ['became leader at term'], story: 'leader-election' },
  elected: { phrases: ['elected leader … at term'], story: 'leader-election' },
  'defragment-started': {
    phrases: ['starting defragment', 'starting to defragment', '"msg":"defragmenting"'],
    story: 'lesson-compaction',
  },
  'defragment-finished': { phrases: ['finished defragment'], story: 'lesson-compaction' },
  'compaction-finished': { phrases: ['finished scheduled compaction'], story: 'lesson-compaction' },
  'cluster-version': {
    phrases: ['updated cluster version', 'updated the cluster version'],
    story: 'rolling-upgrade',
  },
  starting: { phrases: ['starting an etcd server', 'etcdmain: etcd Version:'], story: null },
  'unknown-variable': { phrases: ['unrecognized environment variable'], story: null },
  'directory-mode': { phrases: ['The recommended permission is'], story: null },
  'single-port': { phrases: ['Running http and grpc server on single port'], story: null },
  'simple-token': { phrases: ['simple token is not cryptographically signed'], story: null },
  published: { phrases: ['published local member to cluster', 'published {Name:'], story: null },
  'peer-connected': { phrases: ['peer became active', 'peer … became active'], story: null },
} as const satisfies Readonly<Record<string, EtcdMessage>>

export type EtcdMessageId = keyof typeof ETCD_MESSAGES
