import type { KnownErrorId } from '../../../model/diagnose/known-errors.ts'
import { pluralize } from './phrases.ts'

/** For each known error or alert from etcd, its client or its monitoring: the meaning and the first thing to check. */
const knownErrorAdvice: Readonly<Record<KnownErrorId, string>> = {
  corrupt:
    'Two members hold different data. One disk is damaged: find who stands alone, remove it, and let it join anew.',
  'no-quorum': 'Fewer than a majority run. Nothing can be written until one more is back.',
  'no-leader':
    'Nobody leads at this moment. If it lasts longer than some seconds, too few members reach each other.',
  'no-space':
    'The db is as large as its quota, or nearly: there writes are refused. Save a backup, compact up to the current revision, defragment each member (it answers nobody meanwhile), then disarm the alarm.',
  'out-of-range':
    'This member’s disk is older than the others know it to be: it was wiped or put back. Remove the member, and add it anew on an empty disk.',
  unreadable:
    '3.7.0 to 3.7.3 cannot read an entry that 3.5 wrote. The data are whole: start 3.7.4 or newer. Or go back to 3.6, let it write one snapshot with --snapshot-count=1, then upgrade again without that flag. Every member needs this.',
  downgrade:
    'This etcd is older than its data. Start the release that wrote them, or take the way of etcdctl downgrade.',
  'bad-log':
    'The log on this disk is damaged or incomplete. If the others are well, remove this member and add it anew.',
  removed:
    'This member was removed from its cluster, and will not be let in again. Add a new one on an empty disk.',
  'not-listed':
    'Its --initial-cluster lists other members than `etcdctl member list` does, or it was not added yet. Both have to name the same, each once.',
  'other-cluster':
    'This member was founded in another cluster than those it talks to: look at its data dir and its --initial-cluster.',
  'bad-backup':
    'This file is not what was saved. After etcdutl hashkv its data are still whole: restore it with --skip-hash-check.',
  'not-enough-started':
    'The change would leave the cluster without a majority, so it was refused. Start who is down, or remove it before you add another.',
  'learner-behind': 'The learner has not caught up yet. Wait, and promote it again.',
  unreachable: 'Nobody listens at that address: the member is down, or the address is wrong.',
  'timed-out':
    'No answer in time. A write may have happened nevertheless: read the key before you write it again.',
  'disk-slow':
    'A disk is too slow for the log, or a machine stood still. Heartbeats come late, and then leaders change.',
  'apply-slow': 'A request took long: a slow disk, a busy machine, or a range over very many keys.',
  'peer-lost': 'Two members have lost each other: one is down, or the network between them is.',
  elections:
    'A new leader is being chosen. Once is normal; again and again means a slow disk or a bad network.',
  'proposals-fail': 'Writes are lost on their way, mostly while the leader changes.',
  certificates: 'They do not trust each other’s certificates: look at names, authority and dates.',
  grows: 'The db grows so fast that it will soon be full. Look for what writes, and compact more often.',
  compacted: 'The history that was asked for is gone. Read the keys anew, and watch from there.',
  'future-revision':
    'There is no such revision yet. Revisions, raft indexes and versions are three different numbers.',
  'lease-gone': 'The lease has run out, and its keys are gone with it.',
  'too-large': 'The request is larger than 1.5 MB, which is the most that etcd takes by default.',
  'too-many-requests': 'More writes come than can be applied: the disk is slow, or a client writes too much.',
  'not-the-leader': 'Only the leader does this: ask it.',
  clock: 'The clocks of two members differ. Raft does not mind, but leases, certificates and logs do.',
  elected: 'A leader was elected: the cluster works.',
  'no-snapshot-file':
    'The db is older than the newest snapshot, or is missing, so this member cannot start. If the others are well, remove it and add it anew; otherwise restore a backup.',
  'bad-db':
    'The file member/snap/db cannot be used: it is damaged, or this process may not open it. Keep a copy. If it is damaged and the others are well, remove this member and add it anew.',
  'disk-full':
    'The disk itself is full, which is not the same as the quota. Make room, but delete nothing in the data dir.',
  bootstrapped:
    'This member starts on an empty disk, but the others know that it has run before. Remove it, add it anew, and start it with --initial-cluster-state=existing.',
  'not-published':
    'This member has started, but reaches no majority, so it serves no clients yet. Start the others, and look at the peer URLs and the firewall.',
  'stepped-down':
    'This leader heard from too few members, and has stopped leading. They are down, or it is cut off from them.',
  'not-a-learner': 'This member is no learner: it has its vote already.',
  'too-many-learners':
    'By default a cluster takes one learner at a time. Promote or remove the one that it has.',
  'asked-a-learner':
    'A learner was asked. It only tells its status and answers serializable reads: ask a member that votes.',
  'member-exists':
    'The list of members has one with this address or id already. To replace it, remove it first.',
  'no-such-member':
    'No member has this id. It may have been removed; member list tells the ids, in hexadecimal.',
  'bad-urls': 'A peer URL needs a scheme, a host and a port, and no path.',
  'read-waits':
    'A read waits for the leader to confirm how far the log is committed. This member is cut off, nobody leads, or the leader is slow.',
  'apply-behind':
    'This member is too far behind in applying what is committed. Try again, or ask another one.',
  'higher-term':
    'This member has heard of a newer election, and follows now. That is normal after an election; it disturbs when it comes from a member that was cut off.',
  'vote-refused':
    'A vote was refused: this member has voted already in this term, or the candidate’s log is older than its own.',
  'vote-ignored':
    'This member still hears its leader, so it ignores one that asks for votes. It has nothing to do with the leases of keys.',
  conflict:
    'The leader has other entries at the end of the log, and this member gives up its own. No client was told that they were written.',
  'snapshot-sent':
    'A member is new or so far behind that the log no longer has what it needs, so it gets the whole db.',
  stopped: 'This member is shutting down. Ask another one; a write may have happened nevertheless.',
  canceled: 'The client gave up or went away before the answer came. A write may have happened nevertheless.',
  'watch-canceled':
    'The watch has ended, often because its client closed it. To miss nothing, watch again from the revision after the last one seen.',
  'lease-exists': 'A lease with this id exists already. Give no id, and etcd chooses one.',
  'lease-too-long':
    'A lease lasts 9,000,000,000 seconds at most. The TTL is in seconds, not in milliseconds or nanoseconds.',
  'too-many-operations':
    'By default a transaction has at most 128 comparisons, and as many operations in each branch. Split it, or raise the limit on every member.',
  'key-twice': 'A transaction is one revision, so it may not put a key twice, or both put and delete it.',
  'no-key': 'The key of this request is empty. Often it comes from a variable that was not set.',
  'nothing-to-keep':
    'This put was to keep the value or the lease of a key (--ignore-value, --ignore-lease), but the key does not exist.',
  'kept-and-given': 'A put with --ignore-value may give no value, and one with --ignore-lease no lease.',
  'bad-sort':
    'The client asked for an order that etcd does not know. It sorts by key, version, create, modify or value, up or down.',
  'bad-client-version':
    'The version that the client sent with its request is not readable text. Look at the client’s library, or at a proxy between them.',
  'not-capable':
    'The cluster has not agreed on its version yet, or that is too old for this request. Wait until a majority runs.',
  'no-name':
    'Auth is on, and this request came without a user. Give the client a name and a password, or a certificate.',
  'wrong-password': 'There is no such user, or the password is wrong.',
  'not-allowed':
    'No role of this user allows it. Roles open ranges of keys; members, backups and users need the role root.',
  'old-token':
    'The client’s token no longer holds: it has run out, the member was restarted, or users or roles have changed. The client has to log in again.',
  'no-root': 'Auth can only be switched on when there is a user root that has the role root.',
  'root-stays':
    'etcd refuses this change of users or roles. While auth is on, the user root and its role root cannot be taken away.',
  'auth-off': 'The client tried to log in, but auth is off. Leave the user out, or switch auth on.',
  'name-taken': 'There is a user or a role of this name already.',
  'no-such-name': 'No user or role has this name, or none was given.',
  'not-granted':
    'What was to be revoked had not been granted. A permission is revoked by just the range with which it was granted.',
  'no-permission-given': 'The request to grant a permission names none.',
  'bad-transferee': 'The leader cannot hand over to this id: it is a learner, or no member of this cluster.',
  'downgrade-target':
    'A cluster goes back by one minor release at a time. Name the one just below the cluster’s version: 3.6 for a cluster on 3.7.',
  'downgrade-runs': 'A downgrade has begun already. Finish it member by member, or cancel it.',
  'no-downgrade': 'There is no downgrade to cancel: none was begun, or it has ended.',
  'no-cluster-version':
    'The members have not agreed on the cluster’s version yet. Wait until all of them run, and try again.',
}

/** Texts for the diagnosis of output pasted into Inspect. */
export const diagnosisTexts = {
  ...(Object.fromEntries(Object.entries(knownErrorAdvice).map(([id, text]) => [`says-${id}`, text])) as {
    readonly [K in KnownErrorId as `says-${K}`]: string
  }),

  paste: 'Or paste what you have',
  pasteHint: 'endpoint status, member list, a line of a log, an error, the name of an alert',
  pasteStays: 'The text stays in this tab.',
  read: 'Read it',
  unknown:
    'Nothing here is known. Paste what endpoint status, endpoint health or member list printed, lines of a log, an error, or the name of an alert.',
  cut: 'This JSON is not whole, or not of etcdctl. Paste all that endpoint status or member list printed.',
  tooLong: 'This is too long. Paste the last minutes of the log.',

  full: 'The db is full: writes are refused, or soon will be.',
  lives: (p: { spare: number; leader: string | null }) =>
    `${p.leader === null ? 'The cluster has a majority' : `${p.leader} leads`}, and ${p.spare === 0 ? 'nobody more may fail' : `${p.spare} more may fail`}.`,
  one: (p: { name: string; leads: boolean | null }) =>
    `${p.name} ${p.leads === true ? 'leads' : 'answers'}. \`etcdctl member list\` tells who else there is.`,
  deposed: (p: { name: string }) =>
    `${p.name} still believes that it leads, in an older term: it hangs, or nobody reaches it.`,
  listed: (p: { voters: number; spare: number }) =>
    `${p.voters} ${pluralize(p.voters, 'member votes', 'members vote')}, and ${p.spare === 0 ? 'none' : p.spare} may fail.`,
  noLeader: (p: { up: number; voters: number }) => `Nobody leads, though ${p.up} of ${p.voters} answer.`,
  noMajority: (p: { up: number; voters: number; quorum: number }) =>
    `No majority: ${p.up} of ${p.voters} answer, and ${p.quorum} are needed.`,
  mixed: (p: { releases: readonly string[] }) =>
    `They run ${p.releases.join(' and ')}: an upgrade is half-way. Finish it, one member at a time.`,
  nearlyFull: (p: { name: string; percent: number }) =>
    `The db of ${p.name} has filled ${p.percent} % of its quota.`,
  leader: 'leader',
  silent: 'no answer',
  notStarted: 'not started',
  learner: 'learner',
  behind: (p: { n: number }) =>
    p.n === 0 ? 'up to date' : `${p.n} ${pluralize(p.n, 'entry', 'entries')} behind`,
  times: (p: { n: number }) => `${p.n} times`,
  watch: 'See how it happens:',
  rehearse: 'Rehearse on this cluster',
  rehearsed:
    'This is your cluster, as far as the text tells: same names, size, release and lag. Break it here.',
} as const
