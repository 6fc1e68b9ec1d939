/**
 * A known error message or alert from etcd, its client or its monitoring. The Inspect page and search both use these.
 */
interface KnownError {
  /** Matches the text in a log, after `Error:`, or as an alert name. Matching is case-insensitive. */
  readonly pattern: RegExp
  /** The ID of the scene that demonstrates the error, or null if there is none. */
  readonly scene: string | null
  /** Harmless commands to run next. Steps that can destroy data belong in `advice/known-error-advice.ts`. */
  readonly nextCommands: readonly string[]
}

const STATUS = 'etcdctl endpoint status --cluster -w table'
const MEMBERS = 'etcdctl member list -w table'
const DISK_LOAD = 'iostat -x 1 5'
const INSPECT_LOG = 'journalctl -u etcd --since -10m'

/** All known errors by ID, most urgent first. */
export const KNOWN_ERRORS = {
  corrupt: {
    pattern:
      /corrupt cluster|alarm:CORRUPT|alarm=CORRUPT|Alarm(\(s\):)? CORRUPT|found data inconsistency|checkInitialHashKV|hash values? mismatch/,
    scene: 'data-inconsistency',
    nextCommands: ['etcdctl alarm list'],
  },
  'no-quorum': { pattern: /etcdInsufficientMembers/, scene: 'quorum-lost', nextCommands: [STATUS, MEMBERS] },
  'no-leader': {
    pattern:
      /etcdserver: no leader|RAFT NO LEADER|no leader at term|etcdNoLeader|lost leader [\da-f]+ at term/,
    scene: 'majority-down',
    nextCommands: [STATUS, 'etcdctl endpoint health --cluster'],
  },
  'no-space': {
    pattern:
      /database space (?:quota )?exceeded|etcdserver: no space(?! left)|NOSPACE|exceeded backend quota|etcdBackendQuotaLowSpace|etcdDatabaseQuotaLowSpace/,
    scene: 'space-quota',
    nextCommands: [STATUS, 'etcdctl get --prefix --limit=1 -w json ""'],
  },
  'out-of-range': {
    pattern: /tocommit\(\d+\) is out of range|state\.commit \d+ is out of range/,
    scene: 'stale-data-dir',
    nextCommands: [MEMBERS],
  },
  unreadable: {
    // Any other reason comes from an older protobuf library, and so from damaged data.
    pattern: /unmarshal should never fail(?! \(proto:.(?!cannot parse))/,
    scene: 'skipping-a-release',
    nextCommands: ['etcd --version'],
  },
  'downgrade-target': {
    pattern: /wrong downgrade target version format|invalid downgrade target version/,
    scene: 'downgrade',
    nextCommands: [STATUS, 'etcdctl downgrade validate VERSION'],
  },
  'downgrade-runs': {
    pattern: /cluster has a downgrade job in progress/,
    scene: 'downgrade',
    nextCommands: [STATUS],
  },
  'no-downgrade': { pattern: /no inflight downgrade job/, scene: 'downgrade', nextCommands: [STATUS] },
  'no-cluster-version': {
    pattern: /cluster version not found during downgrade/,
    scene: 'downgrade',
    nextCommands: [STATUS],
  },
  downgrade: {
    pattern: /invalid downgrade|cluster cannot be downgraded|version "\d[\d.]*" is not supported/,
    scene: 'downgrade',
    nextCommands: [STATUS],
  },
  'torn-record': {
    pattern: /wal: max entry size limit exceeded, recBytes/,
    scene: null,
    nextCommands: ['etcd --version', 'df -h'],
  },
  'bad-log': {
    pattern: /crc mismatch|wal: file not found|wal: max entry|walpb: /,
    scene: 'stale-data-dir',
    nextCommands: [MEMBERS],
  },
  'no-snapshot-file': {
    pattern:
      /failed to recover v3 backend from snapshot|failed to find database snapshot file|snapshot file doesn't exist/,
    scene: 'bug-alarm-breaks-start',
    nextCommands: [MEMBERS],
  },
  'bad-db': {
    pattern:
      /freepages: failed to get all reachable pages|invalid freelist page|page \d+ already freed|page expected to be|cannot open database at|failed to open database/,
    scene: null,
    nextCommands: [MEMBERS],
  },
  'disk-full': { pattern: /no space left on device/, scene: null, nextCommands: ['df -h'] },
  removed: {
    pattern: /permanently removed from the cluster|member (was|has been) removed|the member has been removed/,
    scene: 'replace-member',
    nextCommands: [MEMBERS],
  },
  bootstrapped: {
    pattern: /has already been bootstrapped/,
    scene: 'stale-data-dir',
    nextCommands: [MEMBERS],
  },
  'not-listed': {
    pattern:
      /member count is unequal|no match found for existing member|couldn't find local name|unmatched member while checking PeerURLs/,
    scene: 'bootstrap-failure',
    nextCommands: [MEMBERS],
  },
  'other-cluster': {
    pattern: /cluster ID mismatch|request sent was ignored/,
    scene: 'bootstrap-failure',
    nextCommands: [MEMBERS],
  },
  'not-published': {
    pattern: /failed to publish local member to cluster|publish error: /,
    scene: 'bootstrap-failure',
    nextCommands: [MEMBERS],
  },
  'stepped-down': {
    pattern: /stepped down to follower since quorum is not active/,
    scene: 'rule-check-quorum',
    nextCommands: [STATUS],
  },
  'bad-backup': {
    pattern: /expected sha256|snapshot missing hash/,
    scene: null,
    nextCommands: ['etcdutl snapshot status backup.db -w table'],
  },
  'not-enough-started': {
    pattern: /not enough started members|etcdserver: unhealthy cluster|rejecting member (add|remove)/,
    scene: 'second-member',
    nextCommands: [MEMBERS, STATUS],
  },
  'learner-behind': {
    pattern: /can only promote a learner member which is in sync|learner is not ready/,
    scene: 'learner',
    nextCommands: [STATUS],
  },
  'not-a-learner': {
    pattern: /can only promote a learner member/,
    scene: 'learner',
    nextCommands: [MEMBERS],
  },
  'too-many-learners': {
    pattern: /too many learner members in cluster/,
    scene: 'learner',
    nextCommands: [MEMBERS, 'etcdctl member promote ID'],
  },
  'asked-a-learner': { pattern: /rpc not supported for learner/, scene: 'learner', nextCommands: [MEMBERS] },
  'member-exists': {
    pattern: /member ID already exist|Peer URLs already exists|peerURL exists/,
    scene: 'replace-member',
    nextCommands: [MEMBERS],
  },
  'no-such-member': { pattern: /member not found/, scene: null, nextCommands: [MEMBERS] },
  'bad-urls': {
    pattern: /given member URLs are invalid/,
    scene: null,
    nextCommands: ['etcdctl member add NAME --peer-urls=https://HOST:2380'],
  },
  'disk-slow': {
    pattern:
      /slow fdatasync|sync duration of [\d.]+\w+, expected less|server is likely overloaded|likely from slow disk|failed to send out heartbeat on time|etcdHighFsyncDurations|etcdHighCommitDurations/,
    scene: 'slow-disk',
    nextCommands: [DISK_LOAD, STATUS],
  },
  'apply-slow': {
    pattern:
      /apply request took too long|took too long \([^)]*\) to execute|apply entries took too long|etcdGRPCRequestsSlow|etcdHighNumberOfFailedGRPCRequests/,
    scene: 'slow-disk',
    nextCommands: [STATUS, DISK_LOAD],
  },
  'read-waits': {
    pattern: /waiting for ReadIndex response took too long|timed out waiting for read index response/,
    scene: 'stale-reads',
    nextCommands: [STATUS],
  },
  'apply-behind': {
    pattern: /waiting for the applied index took too long/,
    scene: 'slow-disk',
    nextCommands: [STATUS],
  },
  'peer-lost': {
    pattern:
      /lost (the )?TCP streaming connection|peer .{0,40}became inactive|failed to reach the peer URL|prober detected unhealthy status|health check for peer [\da-f]+ could not connect|dropped internal Raft message since sending buffer is full|etcdMembersDown|etcdMemberCommunicationSlow/,
    scene: 'partial-partition',
    nextCommands: ['etcdctl endpoint health --cluster', STATUS],
  },
  'higher-term': {
    pattern: /message with higher term from/,
    scene: 'disruptive-rejoin',
    nextCommands: [STATUS],
  },
  elections: {
    pattern:
      /is starting a new election|became (pre-)?candidate at term|etcdHighNumberOfLeaderChanges|changed leader from|previous leader failure|leader changed/,
    scene: 'frequent-elections',
    nextCommands: [STATUS, INSPECT_LOG],
  },
  'vote-refused': { pattern: /rejected Msg(Pre)?Vote from/, scene: 'up-to-date-log', nextCommands: [STATUS] },
  'vote-ignored': { pattern: /lease is not expired/, scene: 'partial-partition', nextCommands: [STATUS] },
  conflict: {
    pattern: /found conflict at index|truncate the unstable entries|replace the unstable entries/,
    scene: 'log-truncation',
    nextCommands: [STATUS],
  },
  'snapshot-sent': {
    pattern:
      /sending database snapshot|sent database snapshot|start to send database snapshot|sent snapshot\[|receiving database snapshot/,
    scene: 'snapshot-transfer',
    nextCommands: [STATUS],
  },
  'proposals-fail': {
    pattern: /etcdHighNumberOfFailedProposals|raft proposal dropped/,
    scene: 'leadership-transfer',
    nextCommands: ['etcdctl endpoint health --cluster'],
  },
  unreachable: {
    pattern:
      /connection refused|connection reset|no such host|no route to host|transport is closing|error reading server preface/,
    scene: null,
    nextCommands: [MEMBERS, 'systemctl status etcd'],
  },
  stopped: { pattern: /etcdserver: server stopped/, scene: 'leadership-transfer', nextCommands: [STATUS] },
  'timed-out': {
    pattern: /request timed out|context deadline exceeded|DeadlineExceeded/,
    scene: 'write-timeout',
    nextCommands: ['etcdctl endpoint health --cluster', STATUS],
  },
  canceled: {
    pattern: /etcdserver: request cancell?ed|context canceled/,
    scene: 'write-timeout',
    nextCommands: [STATUS],
  },
  certificates: {
    pattern: /x509: |tls: |remote error: tls|authentication handshake failed/,
    scene: null,
    nextCommands: ['etcdctl --cacert=CA --cert=CERT --key=KEY endpoint health'],
  },
  grows: { pattern: /etcdExcessiveDatabaseGrowth/, scene: 'defragmentation', nextCommands: [STATUS] },
  compacted: {
    pattern: /required revision has been compacted|too old resource version|resource version is too old/,
    scene: 'watch-compacted',
    nextCommands: ['etcdctl get KEY', 'etcdctl endpoint status -w fields'],
  },
  'watch-canceled': {
    pattern: /etcdserver: watch canceled|watch is canceled by the server/,
    scene: 'watch-compacted',
    nextCommands: ['etcdctl watch KEY --rev=REVISION'],
  },
  'future-revision': {
    pattern: /required revision is a future revision/,
    scene: 'index-revision-version',
    nextCommands: ['etcdctl endpoint status -w fields'],
  },
  'lease-gone': {
    pattern: /requested lease not found/,
    scene: 'lease-keepalive',
    nextCommands: ['etcdctl lease list', 'etcdctl lease grant 60'],
  },
  'lease-exists': {
    pattern: /lease already exists/,
    scene: 'lease-keepalive',
    nextCommands: ['etcdctl lease list'],
  },
  'lease-too-long': { pattern: /too large lease TTL/, scene: null, nextCommands: ['etcdctl lease grant 60'] },
  'too-large': {
    pattern: /request is too large|trying to send message larger than max/,
    scene: null,
    nextCommands: ['etcd --max-request-bytes=BYTES'],
  },
  'too-many-operations': {
    pattern: /too many operations in txn request/,
    scene: 'transaction-revision',
    nextCommands: ['etcd --max-txn-ops=NUMBER'],
  },
  'key-twice': {
    pattern: /duplicate key given in txn request/,
    scene: 'transaction-revision',
    nextCommands: ['etcdctl txn --interactive'],
  },
  'no-key': {
    pattern: /key is not provided/,
    scene: null,
    nextCommands: ['etcdctl get --prefix "" --keys-only'],
  },
  'nothing-to-keep': { pattern: /etcdserver: key not found/, scene: null, nextCommands: ['etcdctl get KEY'] },
  'kept-and-given': {
    pattern: /etcdserver: value is provided|etcdserver: lease is provided/,
    scene: null,
    nextCommands: ['etcdctl put --help'],
  },
  'bad-sort': { pattern: /invalid sort option/, scene: null, nextCommands: ['etcdctl get --help'] },
  'bad-client-version': {
    pattern: /invalid client api version/,
    scene: null,
    nextCommands: ['etcdctl version'],
  },
  'not-capable': { pattern: /etcdserver: not capable/, scene: null, nextCommands: [STATUS] },
  'too-many-requests': { pattern: /too many requests/, scene: 'slow-disk', nextCommands: [STATUS] },
  'no-name': {
    pattern: /user name is empty/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl --user=NAME get KEY'],
  },
  'wrong-password': {
    pattern: /authentication failed, invalid user ID or password/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl --user=root user list'],
  },
  'not-allowed': {
    pattern: /etcdserver: permission denied/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl --user=root user get NAME --detail'],
  },
  'old-token': {
    pattern: /invalid auth token|revision of auth store is old/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl --user=NAME get KEY'],
  },
  'no-root': {
    pattern: /root user does not exist|root user does not have root role/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl user add root', 'etcdctl user grant-role root root'],
  },
  'root-stays': {
    pattern: /invalid auth management/,
    scene: null,
    nextCommands: ['etcdctl --user=root user get root'],
  },
  'auth-off': {
    pattern: /authentication is not enabled/,
    scene: 'enabling-auth',
    nextCommands: ['etcdctl user list'],
  },
  'name-taken': {
    pattern: /user name already exists|role name already exists/,
    scene: null,
    nextCommands: ['etcdctl user list', 'etcdctl role list'],
  },
  'no-such-name': {
    pattern: /user name not found|role name not found|role name is empty/,
    scene: null,
    nextCommands: ['etcdctl user list', 'etcdctl role list'],
  },
  'not-granted': {
    pattern: /role is not granted to the user|permission is not granted to the role/,
    scene: null,
    nextCommands: ['etcdctl user get NAME', 'etcdctl role get NAME'],
  },
  'no-permission-given': {
    pattern: /permission not given/,
    scene: null,
    nextCommands: ['etcdctl role grant-permission ROLE readwrite KEY'],
  },
  'not-the-leader': {
    pattern: /etcdserver: not leader|no leader endpoint given/,
    scene: 'leadership-transfer',
    nextCommands: [STATUS, 'etcdctl --endpoints=LEADER move-leader ID'],
  },
  'bad-transferee': {
    pattern: /bad leader transferee/,
    scene: 'leadership-transfer',
    nextCommands: [MEMBERS],
  },
  clock: {
    pattern: /clock difference against peer|clock drift/,
    scene: 'lease-failover',
    nextCommands: ['timedatectl'],
  },
  elected: {
    pattern: /elected leader [\da-f]+ at term|became leader at term/,
    scene: 'leader-election',
    nextCommands: [STATUS],
  },
} as const satisfies Readonly<Record<string, KnownError>>

export type KnownErrorId = keyof typeof KNOWN_ERRORS

export const KNOWN_ERROR_IDS = Object.keys(KNOWN_ERRORS) as readonly KnownErrorId[]

const PATTERNS = KNOWN_ERROR_IDS.map((id) => ({ id, pattern: new RegExp(KNOWN_ERRORS[id].pattern, 'i') }))
/** All patterns combined, to skip the many log lines that match none of them with a single test. */
const ANY = new RegExp(PATTERNS.map(({ pattern }) => pattern.source).join('|'), 'i')
/** Only this many characters of a line are matched, which bounds the time that a hostile line can take. */
const MAX_MATCHED_LENGTH = 8192
const MIN_COVERAGE = 0.55

/** Returns the most urgent known error that matches a line, or null if none does. */
export function matchKnownError(line: string): KnownErrorId | null {
  const head = line.slice(0, MAX_MATCHED_LENGTH)
  return ANY.test(head) ? (PATTERNS.find(({ pattern }) => pattern.test(head))?.id ?? null) : null
}

/**
 * Finds known errors from a partial message such as `lease not found`. `text` must have at least two words and cover
 * most of the message.
 */
export function findSimilarKnownErrors(text: string): readonly KnownErrorId[] {
  const typed = text.toLowerCase().replaceAll(/\s+/g, ' ')
  const coversMessage = (message: string): boolean =>
    message.includes(typed) && typed.length >= message.replace('etcdserver: ', '').length * MIN_COVERAGE
  if (!typed.includes(' ')) return []
  return KNOWN_ERROR_IDS.filter((id) =>
    KNOWN_ERRORS[id].pattern.source.toLowerCase().split('|').some(coversMessage),
  )
}
