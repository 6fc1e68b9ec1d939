/** What etcd, its client or its monitoring says when something is wrong, the most urgent first. Inspect and the search both read it. */
interface Saying {
  /** As it stands in a log, after `Error:`, or as the name of an alert. Capitals do not count. */
  readonly is: RegExp
  /** Which question of the guide shows it. */
  readonly scene: string | null
  /** What to ask or to do next. */
  readonly next: readonly string[]
}

const STATUS = 'etcdctl endpoint status --cluster -w table'
const MEMBERS = 'etcdctl member list -w table'
const HASHES = 'etcdctl endpoint hashkv --cluster'
const INSPECT_LOG = 'journalctl -u etcd --since -10m | grep -v \'"level":"info"\''

export const SAYINGS = {
  corrupt: {
    is: /corrupt cluster|alarm:CORRUPT|Alarm(\(s\):)? CORRUPT|found data inconsistency|checkInitialHashKV|hash values? mismatch/,
    scene: 'not-the-same',
    next: [HASHES, 'etcdctl snapshot save backup.db'],
  },
  'no-quorum': { is: /etcdInsufficientMembers/, scene: 'quorum-lost', next: [STATUS, MEMBERS] },
  'no-leader': {
    is: /etcdserver: no leader|RAFT NO LEADER|no leader at term|etcdNoLeader|lost leader [\da-f]+ at term/,
    scene: 'too-many',
    next: [STATUS, 'etcdctl endpoint health --cluster'],
  },
  'no-space': {
    is: /database space exceeded|alarm:NOSPACE|NOSPACE|exceeded backend quota|etcdBackendQuotaLowSpace|etcdDatabaseQuotaLowSpace/,
    scene: 'no-space',
    next: [
      STATUS,
      'etcdctl snapshot save backup.db',
      'etcdctl get --prefix --limit=1 -w json ""',
      'etcdctl compact REVISION',
      'etcdctl defrag --cluster --command-timeout=60s',
      'etcdctl alarm disarm',
    ],
  },
  'out-of-range': {
    is: /tocommit\(\d+\) is out of range|state\.commit \d+ is out of range/,
    scene: 'yesterdays-disk',
    next: [MEMBERS, 'etcdctl member remove ID', 'etcdctl member add NAME --peer-urls=URL'],
  },
  unreadable: {
    is: /unmarshal should never fail/,
    scene: 'skipped-minor',
    next: ['etcdctl snapshot save backup.db', 'etcd --name NAME --data-dir DIR --snapshot-count=1'],
  },
  'downgrade-target': {
    is: /wrong downgrade target version format|invalid downgrade target version/,
    scene: 'way-back',
    next: [STATUS, 'etcdctl downgrade validate VERSION'],
  },
  'downgrade-runs': {
    is: /cluster has a downgrade job in progress/,
    scene: 'way-back',
    next: [STATUS, 'etcdctl downgrade cancel'],
  },
  'no-downgrade': { is: /no inflight downgrade job/, scene: 'way-back', next: [STATUS] },
  'no-cluster-version': {
    is: /cluster version not found during downgrade/,
    scene: 'way-back',
    next: [STATUS],
  },
  downgrade: {
    is: /invalid downgrade|cluster cannot be downgraded|version "\d[\d.]*" is not supported/,
    scene: 'way-back',
    next: [STATUS],
  },
  'bad-log': {
    is: /crc mismatch|wal: file not found|wal: max entry|walpb: /,
    scene: 'yesterdays-disk',
    next: [MEMBERS],
  },
  'no-snapshot-file': {
    is: /failed to recover v3 backend from snapshot|failed to find database snapshot file|snapshot file doesn't exist/,
    scene: 'bug-alarm-breaks-start',
    next: [MEMBERS],
  },
  'bad-db': {
    is: /freepages: failed to get all reachable pages|invalid freelist page|page \d+ already freed|page expected to be|cannot open database at|failed to open database/,
    scene: null,
    next: [MEMBERS],
  },
  'disk-full': { is: /no space left on device/, scene: null, next: ['df -h'] },
  removed: {
    is: /permanently removed from the cluster|member (was|has been) removed|the member has been removed/,
    scene: 'one-of-three',
    next: [MEMBERS],
  },
  bootstrapped: {
    is: /has already been bootstrapped/,
    scene: 'yesterdays-disk',
    next: [MEMBERS, 'etcdctl member remove ID', 'etcdctl member add NAME --peer-urls=URL'],
  },
  'not-listed': {
    is: /member count is unequal|no match found for existing member|couldn't find local name|unmatched member while checking PeerURLs/,
    scene: 'never-formed',
    next: [MEMBERS, 'etcdctl member add NAME --peer-urls=URL'],
  },
  'other-cluster': {
    is: /cluster ID mismatch|request sent was ignored/,
    scene: 'never-formed',
    next: [MEMBERS],
  },
  'not-published': {
    is: /failed to publish local member to cluster|publish error: /,
    scene: 'never-formed',
    next: [MEMBERS],
  },
  'stepped-down': {
    is: /stepped down to follower since quorum is not active/,
    scene: 'rule-check-quorum',
    next: [STATUS],
  },
  'bad-backup': {
    is: /expected sha256|snapshot missing hash/,
    scene: null,
    next: ['etcdutl snapshot status backup.db -w table'],
  },
  'not-enough-started': {
    is: /not enough started members|etcdserver: unhealthy cluster|rejecting member (add|remove)/,
    scene: 'one-to-two',
    next: [MEMBERS, STATUS],
  },
  'learner-behind': {
    is: /can only promote a learner member which is in sync|learner is not ready/,
    scene: 'learner',
    next: [STATUS],
  },
  'not-a-learner': { is: /can only promote a learner member/, scene: 'learner', next: [MEMBERS] },
  'too-many-learners': {
    is: /too many learner members in cluster/,
    scene: 'learner',
    next: [MEMBERS, 'etcdctl member promote ID'],
  },
  'asked-a-learner': { is: /rpc not supported for learner/, scene: 'learner', next: [MEMBERS] },
  'member-exists': {
    is: /member ID already exist|Peer URLs already exists|peerURL exists/,
    scene: 'one-of-three',
    next: [MEMBERS, 'etcdctl member remove ID'],
  },
  'no-such-member': { is: /member not found/, scene: null, next: [MEMBERS] },
  'bad-urls': {
    is: /given member URLs are invalid/,
    scene: null,
    next: ['etcdctl member add NAME --peer-urls=https://HOST:2380'],
  },
  'disk-slow': {
    is: /slow fdatasync|sync duration of [\d.]+\w+, expected less|server is likely overloaded|likely from slow disk|failed to send out heartbeat on time|etcdHighFsyncDurations|etcdHighCommitDurations/,
    scene: 'slow-disk',
    next: ['etcdctl check perf', STATUS],
  },
  'apply-slow': {
    is: /apply request took too long|took too long \([^)]*\) to execute|apply entries took too long|etcdGRPCRequestsSlow|etcdHighNumberOfFailedGRPCRequests/,
    scene: 'slow-disk',
    next: [STATUS, 'etcdctl check perf'],
  },
  'read-waits': {
    is: /waiting for ReadIndex response took too long|timed out waiting for read index response/,
    scene: 'old-answer',
    next: [STATUS],
  },
  'apply-behind': { is: /waiting for the applied index took too long/, scene: 'slow-disk', next: [STATUS] },
  'peer-lost': {
    is: /lost (the )?TCP streaming connection|peer .*became inactive|failed to reach the peer URL|prober detected unhealthy status|health check for peer [\da-f]+ could not connect|dropped internal Raft message since sending buffer is full|etcdMembersDown|etcdMemberCommunicationSlow/,
    scene: 'one-bad-link',
    next: ['etcdctl endpoint health --cluster', STATUS],
  },
  'higher-term': { is: /message with higher term from/, scene: 'comes-back', next: [STATUS] },
  elections: {
    is: /is starting a new election|became (pre-)?candidate at term|etcdHighNumberOfLeaderChanges|changed leader from|previous leader failure|leader changed/,
    scene: 'new-leaders',
    next: [STATUS, INSPECT_LOG],
  },
  'vote-refused': { is: /rejected Msg(Pre)?Vote from/, scene: 'later-term', next: [STATUS] },
  'vote-ignored': { is: /lease is not expired/, scene: 'one-bad-link', next: [STATUS] },
  conflict: {
    is: /found conflict at index|truncate the unstable entries|replace the unstable entries/,
    scene: 'struck-out',
    next: [STATUS],
  },
  'snapshot-sent': {
    is: /sending database snapshot|sent database snapshot|start to send database snapshot|sent snapshot\[|receiving database snapshot/,
    scene: 'away-too-long',
    next: [STATUS],
  },
  'proposals-fail': {
    is: /etcdHighNumberOfFailedProposals|raft proposal dropped/,
    scene: 'handover',
    next: ['etcdctl endpoint health --cluster'],
  },
  unreachable: {
    is: /connection refused|connection reset|no such host|no route to host|transport is closing|error reading server preface/,
    scene: null,
    next: [MEMBERS, 'systemctl status etcd'],
  },
  stopped: { is: /etcdserver: server stopped/, scene: 'handover', next: [STATUS] },
  'timed-out': {
    is: /request timed out|context deadline exceeded|DeadlineExceeded/,
    scene: 'timed-out',
    next: ['etcdctl endpoint health --cluster', STATUS],
  },
  canceled: { is: /etcdserver: request cancell?ed|context canceled/, scene: 'timed-out', next: [STATUS] },
  certificates: {
    is: /x509: |tls: |remote error: tls|authentication handshake failed/,
    scene: null,
    next: ['etcdctl --cacert=CA --cert=CERT --key=KEY endpoint health'],
  },
  grows: { is: /etcdExcessiveDatabaseGrowth/, scene: 'still-as-large', next: [STATUS] },
  compacted: {
    is: /required revision has been compacted|too old resource version|resource version is too old/,
    scene: 'watch-behind',
    next: ['etcdctl get KEY', 'etcdctl endpoint status -w fields'],
  },
  'watch-canceled': {
    is: /etcdserver: watch canceled|watch is canceled by the server/,
    scene: 'watch-behind',
    next: ['etcdctl watch KEY --rev=REVISION'],
  },
  'future-revision': {
    is: /required revision is a future revision/,
    scene: 'three-numbers',
    next: ['etcdctl endpoint status -w fields'],
  },
  'lease-gone': {
    is: /requested lease not found/,
    scene: 'alive',
    next: ['etcdctl lease list', 'etcdctl lease grant 60'],
  },
  'lease-exists': { is: /lease already exists/, scene: 'alive', next: ['etcdctl lease list'] },
  'lease-too-long': { is: /too large lease TTL/, scene: null, next: ['etcdctl lease grant 60'] },
  'too-large': {
    is: /request is too large|trying to send message larger than max/,
    scene: null,
    next: ['etcd --max-request-bytes=BYTES'],
  },
  'too-many-operations': {
    is: /too many operations in txn request/,
    scene: 'one-revision',
    next: ['etcd --max-txn-ops=NUMBER'],
  },
  'key-twice': {
    is: /duplicate key given in txn request/,
    scene: 'one-revision',
    next: ['etcdctl txn --interactive'],
  },
  'no-key': { is: /key is not provided/, scene: null, next: ['etcdctl get --prefix "" --keys-only'] },
  'nothing-to-keep': { is: /etcdserver: key not found/, scene: null, next: ['etcdctl get KEY'] },
  'kept-and-given': {
    is: /etcdserver: value is provided|etcdserver: lease is provided/,
    scene: null,
    next: ['etcdctl put --help'],
  },
  'bad-sort': { is: /invalid sort option/, scene: null, next: ['etcdctl get --help'] },
  'bad-client-version': { is: /invalid client api version/, scene: null, next: ['etcdctl version'] },
  'not-capable': { is: /etcdserver: not capable/, scene: null, next: [STATUS] },
  'too-many-requests': { is: /too many requests/, scene: 'slow-disk', next: [STATUS] },
  'no-name': { is: /user name is empty/, scene: 'auth-on', next: ['etcdctl --user=NAME get KEY'] },
  'wrong-password': {
    is: /authentication failed, invalid user ID or password/,
    scene: 'auth-on',
    next: ['etcdctl --user=root user list'],
  },
  'not-allowed': {
    is: /etcdserver: permission denied/,
    scene: 'auth-on',
    next: ['etcdctl --user=root user get NAME --detail'],
  },
  'old-token': {
    is: /invalid auth token|revision of auth store is old/,
    scene: 'auth-on',
    next: ['etcdctl --user=NAME get KEY'],
  },
  'no-root': {
    is: /root user does not exist|root user does not have root role/,
    scene: 'auth-on',
    next: ['etcdctl user add root', 'etcdctl user grant-role root root'],
  },
  'root-stays': { is: /invalid auth management/, scene: null, next: ['etcdctl --user=root auth disable'] },
  'auth-off': { is: /authentication is not enabled/, scene: 'auth-on', next: ['etcdctl auth enable'] },
  'name-taken': {
    is: /user name already exists|role name already exists/,
    scene: null,
    next: ['etcdctl user list', 'etcdctl role list'],
  },
  'no-such-name': {
    is: /user name not found|role name not found|role name is empty/,
    scene: null,
    next: ['etcdctl user list', 'etcdctl role list'],
  },
  'not-granted': {
    is: /role is not granted to the user|permission is not granted to the role/,
    scene: null,
    next: ['etcdctl user get NAME', 'etcdctl role get NAME'],
  },
  'no-permission-given': {
    is: /permission not given/,
    scene: null,
    next: ['etcdctl role grant-permission ROLE readwrite KEY'],
  },
  'not-the-leader': {
    is: /etcdserver: not leader|no leader endpoint given/,
    scene: 'handover',
    next: [STATUS, 'etcdctl --endpoints=LEADER move-leader ID'],
  },
  'bad-transferee': { is: /bad leader transferee/, scene: 'handover', next: [MEMBERS] },
  clock: { is: /clock difference against peer|clock drift/, scene: 'lease-refilled', next: ['timedatectl'] },
  elected: {
    is: /elected leader [\da-f]+ at term|became leader at term/,
    scene: 'first-election',
    next: [STATUS],
  },
} as const satisfies Readonly<Record<string, Saying>>

export type SayingId = keyof typeof SAYINGS

export const SAYING_IDS = Object.keys(SAYINGS) as readonly SayingId[]

const PATTERNS = SAYING_IDS.map((id) => ({ id, is: new RegExp(SAYINGS[id].is, 'i') }))
/** Most lines of a log say nothing of all this, and one look tells. */
const ANY = new RegExp(PATTERNS.map(({ is }) => is.source).join('|'), 'i')
const MOST_OF_IT = 0.55

/** The most urgent thing that a line says; null when it is not known. */
export function sayingIn(line: string): SayingId | null {
  return ANY.test(line) ? (PATTERNS.find(({ is }) => is.test(line))?.id ?? null) : null
}

/** For whoever types from memory: the sayings of which `text` is most of the words, two at least, such as `lease not found`. */
export function sayingsLike(text: string): readonly SayingId[] {
  const typed = text.toLowerCase().replaceAll(/\s+/g, ' ')
  const isMost = (said: string): boolean =>
    said.includes(typed) && typed.length >= said.replace('etcdserver: ', '').length * MOST_OF_IT
  if (!typed.includes(' ')) return []
  return SAYING_IDS.filter((id) => SAYINGS[id].is.source.toLowerCase().split('|').some(isMost))
}
