import type { KnownErrorId } from '../../../model/diagnose/known-errors.ts'
import { pluralize } from './phrases.ts'

/** For each known error or alert from etcd, its client or its monitoring: the meaning and the first thing to check. */
const knownErrorAdvice: Readonly<Record<KnownErrorId, string>> = {
  corrupt: 'A corruption check found that two members hold different data.',
  'no-quorum': 'Fewer than a majority of members are running. Writes fail until one more is back.',
  'no-leader':
    'There is currently no leader. If this lasts more than a few seconds, too few members can reach each other.',
  'no-space': 'The db is at or near its quota, where writes are rejected.',
  'out-of-range':
    'This member’s log is shorter than it once was: its disk was wiped, damaged or restored from an old copy.',
  unreadable:
    '3.7.0 to 3.7.3 cannot read an entry that 3.5 wrote. The data is intact: start 3.7.4 or newer. On any other release, this panic suggests damaged data.',
  downgrade:
    'This etcd is older than its data. Start the release that wrote the data, or follow the etcdctl downgrade procedure.',
  'torn-record':
    'The last WAL record is torn, often by a full disk. 3.5.5 and 3.5.6 do not start on it, but 3.5.7 or newer repairs it.',
  'bad-log': 'The log on this disk is corrupt or incomplete.',
  removed: 'This member was removed from its cluster, and cannot rejoin with its old data.',
  'not-listed':
    'Its --initial-cluster does not match `etcdctl member list`, or it has not been added yet. Both must list the same members, each once.',
  'other-cluster':
    'This member was bootstrapped in a different cluster than its peers. Check its data dir and its --initial-cluster.',
  'bad-backup':
    'This file has no hash, or has changed since it was saved. Open it in Inspect to see whether its data is intact.',
  'not-enough-started': 'The change would leave the cluster without a majority, so it was rejected.',
  'learner-behind': 'The learner has not caught up yet. Wait, and promote it again.',
  unreachable: 'Nothing is listening at that address: the member is down, or the address is wrong.',
  'timed-out': 'The request timed out. A write may still have succeeded, so read the key before you retry.',
  'disk-slow':
    'A disk is too slow for the WAL, or a machine stalled. Heartbeats arrive late, which causes leader changes.',
  'apply-slow':
    'A request was slow. Likely causes are a slow disk, a busy machine, or a range over very many keys.',
  'peer-lost': 'Two members have lost their connection: one is down, or the network between them is.',
  elections:
    'A new leader is being elected. One election is normal; repeated elections point to a slow disk or a bad network.',
  'proposals-fail': 'Proposals are being dropped, usually during a leader change.',
  certificates:
    'They do not trust each other’s certificates. Check the names, the CA and the validity dates.',
  grows: 'The db is growing so fast that it will soon be full. Find the writer, and compact more often.',
  compacted: 'The requested history has been compacted. Read the keys again, and watch from that revision.',
  'future-revision':
    'That revision does not exist yet. Revisions, raft indexes and versions are three different numbers.',
  'lease-gone': 'The lease has expired, and its keys were deleted with it.',
  'too-large': 'The request is larger than 1.5 MB, etcd’s default limit.',
  'too-many-requests':
    'Writes arrive faster than they can be applied: the disk is slow, or a client writes too much.',
  'not-the-leader': 'Only the leader handles this request. Send it to the leader.',
  clock: 'The clocks of two members differ. Raft is not affected, but leases, certificates and logs are.',
  elected: 'A leader was elected: the cluster is working.',
  'no-snapshot-file': 'The db is older than the newest snapshot, or is missing, so this member cannot start.',
  'bad-db':
    'The file member/snap/db cannot be used: it is corrupt, or this process lacks permission to open it.',
  'disk-full':
    'The disk itself is full, which is not the same as the quota. Free up space, but do not delete anything in the data dir, and do not defragment: that needs more space.',
  bootstrapped: 'This member is starting with an empty disk, but the others know that it has run before.',
  'not-published':
    'This member has started but cannot reach a majority, so it serves no clients yet. Start the others, and check the peer URLs and the firewall.',
  'stepped-down':
    'This leader stopped hearing from a majority and stepped down. The other members are down, or it is partitioned from them.',
  'not-a-learner': 'This member is not a learner: it is already a voter.',
  'too-many-learners': 'By default a cluster allows one learner at a time. Promote the existing one first.',
  'asked-a-learner':
    'The request went to a learner, which serves only status requests and serializable reads. Send it to a voter.',
  'member-exists': 'A member with this address or ID already exists. If you have just added it, start it.',
  'no-such-member':
    'No member has this ID. It may have been removed; member list shows the IDs, in hexadecimal.',
  'bad-urls': 'A peer URL needs a scheme, a host and a port, and no path.',
  'read-waits':
    'A read is waiting for the leader to confirm the commit index. This member is partitioned, there is no leader, or the leader is slow.',
  'apply-behind':
    'This member is too far behind in applying committed entries. Retry, or use another member.',
  'higher-term':
    'This member saw a higher term and became a follower. That is normal after an election, but disruptive when the term comes from a member that was partitioned.',
  'vote-refused':
    'A vote request was rejected: this member has already voted in this term, or the candidate’s log is less up to date than its own.',
  'vote-ignored':
    'This member still hears from its leader, so it ignores vote requests. This is unrelated to key leases.',
  conflict:
    'The end of this member’s log conflicts with the leader’s, so it truncates those entries. They were never acknowledged to a client.',
  'snapshot-sent':
    'A member is new, or so far behind that the entries it needs were compacted, so it receives the whole db.',
  stopped: 'This member is shutting down. Use another one; a write may still have succeeded.',
  canceled:
    'The client canceled or disconnected before the response arrived. A write may still have succeeded.',
  'watch-canceled':
    'The watch has ended, often because its client closed it. To avoid missing events, watch again from the revision after the last one seen.',
  'lease-exists': 'A lease with this ID already exists. Omit the ID, and etcd chooses one.',
  'lease-too-long':
    'A lease lasts 9,000,000,000 seconds at most. The TTL is in seconds, not in milliseconds or nanoseconds.',
  'too-many-operations':
    'By default a transaction has at most 128 comparisons, and as many operations in each branch. Split it, or raise the limit on every member.',
  'key-twice': 'A transaction is one revision, so it cannot put a key twice, or both put and delete it.',
  'no-key': 'The key in this request is empty, often because of an unset variable.',
  'nothing-to-keep':
    'This put asks to keep the key’s value or lease (--ignore-value, --ignore-lease), but the key does not exist.',
  'kept-and-given': 'A put cannot have both --ignore-value and a value, or both --ignore-lease and a lease.',
  'bad-sort':
    'The client requested an unknown sort order. etcd sorts by key, version, create, modify or value, ascending or descending.',
  'bad-client-version':
    'The version that the client sent with its request is not valid text. Check the client library, or any proxy in between.',
  'not-capable':
    'The cluster has not agreed on its version yet, or the version is too old for this request. Wait until a majority is running.',
  'no-name':
    'Auth is enabled, but this request has no user. Give the client a user name and password, or a certificate.',
  'wrong-password': 'There is no such user, or the password is wrong.',
  'not-allowed':
    'None of this user’s roles allows the request. Roles grant access to key ranges; managing members, backups and users requires the root role.',
  'old-token':
    'The client’s token is no longer valid: it expired, the member restarted, or users or roles changed. The client must authenticate again.',
  'no-root': 'Auth can be enabled only when a root user with the root role exists.',
  'root-stays':
    'etcd rejects this change to users or roles. While auth is enabled, the root user and its root role cannot be removed.',
  'auth-off': 'The client tried to authenticate, but auth is disabled. Omit the user, or enable auth.',
  'name-taken': 'A user or role with this name already exists.',
  'no-such-name': 'No user or role has this name, or none was given.',
  'not-granted':
    'The role or permission to revoke was never granted. To revoke a permission, give exactly the range that it was granted with.',
  'no-permission-given': 'The grant request does not specify a permission.',
  'bad-transferee':
    'Leadership cannot be transferred to this ID: it is a learner, or not a member of this cluster.',
  'downgrade-target':
    'A cluster downgrades one minor release at a time. Specify the one just below the cluster version: 3.6 for a cluster on 3.7.',
  'downgrade-runs': 'A downgrade is already in progress. Finish it member by member, or cancel it.',
  'no-downgrade': 'There is no downgrade to cancel: none was started, or it has finished.',
  'no-cluster-version':
    'The members have not agreed on the cluster version yet. Wait until all of them are running, and try again.',
}

/** Texts for the diagnosis of output pasted into Inspect. */
export const diagnosisTexts = {
  ...(Object.fromEntries(Object.entries(knownErrorAdvice).map(([id, text]) => [`says-${id}`, text])) as {
    readonly [K in KnownErrorId as `says-${K}`]: string
  }),

  paste: 'Or paste what you have',
  pasteHint: 'endpoint status, member list, a log line, an error, an alert name',
  pasteStays: 'The text stays in this tab.',
  read: 'Analyze',
  unknown:
    'Nothing was recognized. Paste the output of endpoint status, endpoint health or member list, log lines, an error, or an alert name.',
  cut: 'This JSON is incomplete, or not from etcdctl. Paste the full output of endpoint status or member list.',
  tooLong: 'This is too long. Paste the last few minutes of the log.',

  full: 'The db is full: writes are rejected, or soon will be.',
  lives: (p: { spare: number; leader: string | null }) =>
    `${p.leader === null ? 'The cluster has a majority' : `${p.leader} leads`}, and ${p.spare === 0 ? 'no more members can fail' : `${p.spare} more can fail`}.`,
  one: (p: { name: string; leads: boolean | null }) =>
    `${p.name} ${p.leads === true ? 'leads' : 'responds'}. \`etcdctl member list\` shows the other members.`,
  deposed: (p: { name: string }) =>
    `${p.name} still thinks it is the leader, in an older term: it is hung or unreachable.`,
  listed: (p: { voters: number; spare: number }) =>
    `${p.voters} ${pluralize(p.voters, 'member votes', 'members vote')}, and ${p.spare === 0 ? 'none' : p.spare} can fail.`,
  noLeader: (p: { up: number; voters: number }) =>
    `There is no leader, although ${p.up} of ${p.voters} respond.`,
  noMajority: (p: { up: number; voters: number; quorum: number }) =>
    `No majority: ${p.up} of ${p.voters} respond, and ${p.quorum} are needed.`,
  mixed: (p: { releases: readonly string[] }) =>
    `They run ${p.releases.join(' and ')}: an upgrade is in progress. Finish it, one member at a time.`,
  nearlyFull: (p: { name: string; percent: number }) =>
    `The db of ${p.name} is at ${p.percent}% of its quota.`,
  leader: 'leader',
  silent: 'no response',
  notStarted: 'not started',
  learner: 'learner',
  behind: (p: { n: number }) =>
    p.n === 0 ? 'up to date' : `${p.n} ${pluralize(p.n, 'entry', 'entries')} behind`,
  times: (p: { n: number }) => `${p.n} times`,
  watch: 'See how it happens:',
  rehearse: 'Rehearse on this cluster',
  rehearsed:
    'This is your cluster, as far as the text describes it: the same names, size, release and lag. Try breaking it here.',
} as const
