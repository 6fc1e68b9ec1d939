import { b, codeTextPart as code, memberTextPart as name, p, type StepCaptionTable } from '../text-part.ts'
import type {
  ActionCaptionFacts,
  RepairKind,
  ClusterCaptionFacts,
  StorageCaptionFacts,
} from '../../model/steps/captions.ts'
import { formatList } from './phrases.ts'
import { humanBytes } from '../../base/text.ts'

const REPAIRS: Readonly<Record<RepairKind, string>> = {
  network: 'restoring the network',
  disks: 'fixing the disks',
  clocks: 'correcting the clocks',
  alarms: 'clearing the alarms',
  client: 'resuming your client',
}

export const actionStepCaptions: StepCaptionTable<ActionCaptionFacts> = {
  'wait-leader': () => p`${b`Fast-forwarding until there is a leader.`}`,
  'wait-connections': () => p`${b`Fast-forwarding.`} Members must be up for 5 s.`,
  'wait-expiry': () => p`${b`Fast-forwarding until the lease expires.`} No client is renewing it.`,
  'ask-for-votes': ({ member, crashed, revival, reconnects, delaysOthers }) => {
    const verbs = [...(revival === null ? [] : [`${revival}s`]), ...(reconnects ? ['reconnects'] : [])]
    const head = p`${name(member)} ${formatList([...verbs, 'campaigns'])}.`
    return p`${b`${head}`}${crashed === null ? '' : p` The leader, ${name(crashed)}, crashes.`}${delaysOthers ? p` The others wait, so ${name(member)} asks first.` : ''}`
  },
  repair: ({ members, others }) => {
    const revived = members.length === 0 ? [] : [`bringing back ${members.join(', ')}`]
    return p`${b`Repairing the cluster first:`} ${formatList([...revived, ...others.map((kind) => REPAIRS[kind])])}.`
  },
}

export const clusterStepCaptions: StepCaptionTable<ClusterCaptionFacts> = {
  'heartbeats-sent': ({ leader, ms }) =>
    p`${b`The leader, ${name(leader)}, sends heartbeats every ${ms} ms.`} Each one refills a follower’s timer.`,
  'heartbeats-missed': ({ member }) =>
    p`${b`Now the heartbeats don’t reach ${name(member)}.`} Its election timer runs down.`,
  'heartbeats-resumed': ({ member }) =>
    p`${b`One gets through in time.`} ${name(member)}’s timer is full again.`,
  'heartbeats-rule': ({ leader }) =>
    p`${b`Heartbeats prevent elections.`} As long as they arrive, no timer runs out, and ${name(leader)} stays the leader.`,
  'heartbeats-what-if': () => p`What if none gets through?`,
  'heartbeats-timeout': ({ member }) =>
    p`${b`${name(member)} times out.`} It assumes that the leader is gone, and asks for votes.`,
  'heartbeats-timeout-rule': ({ leader, isIgnored }) =>
    p`${b`Without heartbeats, a follower tries to take over.`} ${isIgnored ? p`Here ${name(leader)} still leads, so the request is ignored.` : p`It cannot tell a cut link from a crash.`}`,
  'election-crash': ({ leader }) =>
    p`${b`The leader, ${name(leader)}, crashes.`} Without heartbeats, the election timers run down.`,
  'election-pre-vote': ({ member }) =>
    p`${b`${name(member)} times out.`} In a pre-vote, it first checks that it could win.`,
  'election-vote': ({ member, term }) =>
    p`${b`${name(member)} starts term ${term} and asks for votes.`} Each member has one vote per term.`,
  'election-won': ({ member }) =>
    p`${b`${name(member)} has a majority, and leads.`} Its heartbeats keep the timers from running out.`,
  'election-rule': ({ member, term }) =>
    p`${b`A majority of votes makes a leader.`} Any two majorities overlap, so only ${name(member)} can lead term ${term}.`,
  'election-what-if': () => p`What if two time out together?`,
  'split-crash': ({ leader }) =>
    p`${b`${name(leader)} crashes.`} This time, two election timers run out together.`,
  'split-votes': ({ first, second }) =>
    p`${b`${name(first)} and ${name(second)} both ask for votes.`} Each member votes for the first to ask.`,
  'split-tie': ({ term }) =>
    p`${b`The vote is split: term ${term} has no leader.`} The timers run again, from random lengths.`,
  'split-retry': ({ member, term }) =>
    p`${b`${name(member)} times out and tries again.`} It wins term ${term}.`,
  'split-rule': () =>
    p`${b`Random timeouts break ties.`} A split vote only costs time, and rarely happens twice.`,
  'vote-setup': ({ stale }) => p`${b`First, ${name(stale)} misses two writes.`} Can it still win a vote?`,
  'vote-cause': ({ leader, candidate, last, isPre }) =>
    p`${b`${name(leader)} crashes, and ${name(candidate)} asks for votes.`} ${isPre ? p`Its pre-vote request says: my log ends at ${last}.` : p`Its request says: my log ends at ${last}.`}`,
  'vote-effect': ({ voter, own, theirs }) =>
    p`${b`${name(voter)} rejects the vote.`} Its own log ends at ${own}, beyond ${theirs}.`,
  'vote-answers': ({ stale }) => p`${b`Every answer is no.`} ${name(stale)} has only its own vote.`,
  'vote-rule': ({ stale, isCommitted }) =>
    p`${b`A stale log gets no vote.`} ${isCommitted ? p`If ${name(stale)} won, it would overwrite committed entries.` : p`The entries that ${name(stale)} lacks might be committed.`}`,
  'vote-what-if': ({ stale }) => p`What if ${name(stale)} were up to date?`,
  'granted-setup': ({ member }) => p`${b`This time, ${name(member)} gets both writes.`} Can it win a vote?`,
  'granted-effect': ({ voter, member }) =>
    p`${b`${name(voter)} says yes.`} ${name(member)}’s log is as up to date as its own.`,
  'granted-won': ({ member, term }) =>
    p`${b`The votes go back to ${name(member)}.`} With a majority, it leads term ${term}.`,
  'granted-rule': () =>
    p`${b`Only an up-to-date log can win.`} So a new leader always has every committed entry.`,
  'commit-append': ({ leader, index }) =>
    p`${b`${name(leader)} appends your write as entry ${index}.`} It is not committed yet.`,
  'commit-replicate': ({ leader }) =>
    p`${b`${name(leader)} sends each follower a copy.`} A follower saves it to disk, then acknowledges it.`,
  'commit-majority': ({ leader, acks, voters }) =>
    p`${b`${acks} of ${voters} are a majority.`} ${name(leader)} commits the entry and replies to you.`,
  'commit-notify': ({ leader }) =>
    p`${b`The followers learn of the commit last.`} ${name(leader)}’s next message carries the commit index.`,
  'commit-rule': ({ leader, slow }) =>
    p`${b`An entry is committed once a majority has it on disk.`} ${slow.length > 0 ? p`${name(leader)} did not wait for ${formatList(slow)}.` : p`Here, that takes every voter.`}`,
  'commit-what-if': () => p`What if too few answer?`,
  'minority-setup': ({ up, voters }) => p`${b`First, only ${up} of ${voters} stay up.`} Can a write commit?`,
  'minority-acks': ({ leader, acks, quorum }) =>
    p`${b`The count stops at ${acks}, and ${name(leader)} needs ${quorum}.`} The commit index does not move.`,
  'minority-rule': ({ index }) =>
    p`${b`Without a majority, nothing commits.`} Entry ${index} stays in the log, and you get no reply.`,
  'add-request': ({ member }) =>
    p`${b`You ask the leader to add ${name(member)}.`} The change is replicated like any write.`,
  'add-configured': ({ member, voters, quorum }) =>
    p`${b`With ${voters} voters, the quorum is ${quorum}.`} ${name(member)} counts already, before it has started.`,
  'add-join': ({ member, leader, isSnapshot }) =>
    p`${b`${name(member)} starts with an empty log.`} ${isSnapshot ? p`${name(leader)} sends it a snapshot of its db.` : p`${name(leader)} sends it every entry so far.`}`,
  'add-rule': ({ member, voters, quorum }) =>
    p`${b`A member is added first, and catches up afterward.`} With ${name(member)}, a commit now needs ${quorum} of ${voters}.`,
  'add-what-if': () => p`What if too few are up?`,
  'refused-setup': ({ members }) =>
    p`${b`First, ${formatList(members)} ${members.length > 1 ? 'crash' : 'crashes'}.`} Can you add a member?`,
  'refused-request': ({ leader, member }) =>
    p`${b`${name(leader)} refuses to add ${name(member)}.`} Too few of the voters are connected.`,
  'refused-rule': () =>
    p`${b`etcd refuses a change that puts the quorum at risk.`} A new member counts before it can vote.`,
  'replace-setup': ({ dead }) => p`${b`${name(dead)} is down for good.`} How do you replace it?`,
  'replace-preview': ({ dead, up, quorum }) =>
    p`${b`If you added first, ${name(dead)} would still count.`} You would need ${quorum} members, and have ${up} up.`,
  'replace-remove': ({ dead, voters, quorum }) =>
    p`${b`So remove ${name(dead)} first.`} That leaves ${voters} voters, and the quorum is ${quorum}.`,
  'replace-add': ({ member, voters, quorum }) =>
    p`${b`Then add ${name(member)}.`} There are ${voters} voters again, and the quorum is ${quorum}.`,
  'replace-rule': ({ dead }) =>
    p`${b`Remove first, then add.`} Until it is removed, ${name(dead)} counts as a voter but cannot vote.`,
  'replace-what-if': () => p`What if you add first?`,
  'add-first-request': ({ member, dead }) =>
    p`${b`You add ${name(member)} first.`} ${name(dead)} still counts as a voter.`,
  'add-first-rule': ({ member, up, quorum }) =>
    p`${b`Adding first is risky: ${up} are up, and ${quorum} are needed.`} ${up > quorum ? p`Neither the dead member nor ${name(member)} can vote.` : p`Until ${name(member)} runs, one more failure stops the cluster.`}`,
  'catch-up-setup': ({ member }) => p`${b`First, ${name(member)} misses many writes.`} How will it catch up?`,
  'catch-up-gap': ({ member, leader, next, first }) =>
    p`${b`${name(member)} is back and needs entry ${next}.`} But ${name(leader)}’s log now starts at ${first}.`,
  'catch-up-snapshot': ({ member, leader }) =>
    p`${b`${name(leader)} sends a snapshot of its db instead.`} It replaces ${name(member)}’s db and log.`,
  'catch-up-rule': ({ member, index }) =>
    p`${b`A snapshot replaces entries that are gone.`} ${name(member)} has jumped to index ${index} without replaying them.`,
  'catch-up-what-if': () => p`What if it missed only two?`,
  'few-setup': ({ member }) => p`${b`First, ${name(member)} misses two writes.`} How will it catch up?`,
  'few-restart': ({ member, leader, next }) =>
    p`${b`${name(member)} is back and needs entry ${next}.`} ${name(leader)} still has it.`,
  'few-append': ({ leader }) => p`${b`${name(leader)} sends just the missing entries.`} They fill the gap.`,
  'few-rule': () =>
    p`${b`A short gap needs no snapshot.`} The leader keeps its latest entries for slow followers.`,
}

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'history-put': ({ key, value, revision }) =>
    p`${b`A put sets ${code(key)} to ${code(value)} at revision ${revision}.`} The db gets a new row.`,
  'history-other-key': ({ key, revision }) =>
    p`${b`A put to ${code(key)} gets revision ${revision}.`} All keys share one counter.`,
  'history-put-again': ({ key, old, revision }) =>
    p`${b`${code(key)} changes again at revision ${revision}.`} ${code(old)} ends there, but its row stays.`,
  'history-read': ({ key, value, revision }) =>
    p`${b`You ask for ${code(key)} at revision ${revision}.`} It is still ${code(value)} there.`,
  'history-rule': ({ key }) =>
    p`${b`etcd never overwrites a value.`} Each change adds a revision, so ${code(key)} keeps its history.`,
  'history-what-if': ({ key }) => p`What if ${code(key)} is deleted?`,
  'history-delete': ({ key, revision }) =>
    p`${b`Deleting ${code(key)} adds a row too.`} Revision ${revision} is a tombstone.`,
  'history-recreate': ({ key, revision }) =>
    p`${b`A put creates ${code(key)} again at revision ${revision}.`} Its version restarts at 1.`,
  'history-delete-rule': ({ old }) =>
    p`${b`A delete erases nothing.`} It leaves a gap, and ${code(old)} is still in the history.`,
  'read-setup': ({ key }) => p`${b`First, ${code(key)} changes.`} Can you read its past?`,
  'read-cause': ({ key, revision }) => b`A client asks for ${code(key)} at revision ${revision}.`,
  'read-effect': ({ found }) =>
    p`${b`The last change before that is revision ${found}.`} Its row in the db has the value.`,
  'read-rule': ({ key, value, revision }) =>
    p`${b`At revision ${revision}, ${code(key)} was ${code(value)}.`} A read takes the last change at or before its revision.`,
  'read-what-if': () => p`What if you compact first?`,
  'read-compact': ({ revision, old }) =>
    p`${b`etcd compacts at revision ${revision}.`} ${code(old)} was replaced by then, so it is deleted.`,
  'read-compacted-rule': ({ revision }) =>
    p`${b`A compacted revision cannot be read.`} The history now begins at revision ${revision}.`,
  'compaction-setup': () => b`First, old values pile up for a compaction.`,
  'compaction-cause': ({ revision }) => b`A client compacts the history at revision ${revision}.`,
  'compaction-effect': ({ revision }) =>
    p`${b`Values that ended by revision ${revision} are deleted.`} Those that cross the line stay.`,
  'compaction-rule': () =>
    p`${b`Compaction deletes history, never a current value.`} The db file keeps its size.`,
  'compaction-what-if': () => p`What if you also defragment?`,
  'defrag-setup': () => b`First, large values grow the db file.`,
  'defrag-compact': () => p`${b`A compaction frees their pages.`} The file stays just as long.`,
  'defrag-copy': ({ member }) =>
    p`${b`${name(member)} defragments its db.`} It copies the live data into a new file.`,
  'defrag-rule': ({ before, after }) =>
    p`${b`Only defragmentation returns disk space.`} The file shrank from ${humanBytes(before)} to ${humanBytes(after)}.`,
  'rotation-setup': () => b`First, writes fill the WAL until it must rotate.`,
  'rotation-cause': () => b`Entries fill the segment past its size limit.`,
  'rotation-effect': ({ member }) => b`${name(member)} closes the segment and opens a new one.`,
  'rotation-rule': () =>
    p`${b`New entries go to the new segment.`} Rotation lets etcd delete old entries a file at a time.`,
  'rotation-what-if': () => p`What if a write does not fit?`,
  'oversize-cause': ({ member }) =>
    p`${b`A large write does not fit.`} ${name(member)} appends it anyway, far past the limit.`,
  'oversize-rule': () =>
    p`${b`A record is never split between segments.`} etcd checks the size only after writing.`,
  'snapshot-setup': () => b`First, entries pile up until a snapshot is due.`,
  'snapshot-due': ({ limit }) =>
    p`${b`etcd counts the entries that it applies.`} More than ${limit} trigger a snapshot.`,
  'snapshot-cause': ({ index }) => b`The db already has the result of every entry up to ${index}.`,
  'snapshot-effect': ({ member, index }) =>
    p`${b`${name(member)} marks entry ${index} with a snapshot.`} It copies no keys, since the db has them.`,
  'snapshot-rule': ({ index }) =>
    p`${b`A snapshot makes old entries unnecessary.`} The db covers those up to ${index}, and the count starts over.`,
  'snapshot-what-if': ({ member }) => p`What if ${name(member)} restarts?`,
  'restart-setup': () => b`First, two writes follow a snapshot.`,
  'restart-crash': ({ member }) => b`${name(member)} crashes and loses the log in its memory.`,
  'restart-replay': ({ member, index }) =>
    p`${b`${name(member)} restarts and replays the WAL.`} It begins after the snapshot at entry ${index}.`,
  'restart-rule': ({ replayed, last }) =>
    p`${b`A snapshot keeps a restart short.`} Only ${replayed} of ${last} entries were replayed.`,
  'purge-setup': () => b`First, segments pile up for a purge.`,
  'purge-snapshot': ({ index }) =>
    p`${b`A snapshot covers the entries up to ${index}.`} Their segments stay, and more pile up.`,
  'purge-cause': ({ keep }) =>
    p`${b`Every 30 seconds, etcd purges the WAL.`} Here it keeps the newest ${keep} ${keep === 1 ? 'segment' : 'segments'} (default: 5).`,
  'purge-effect': ({ member, count }) =>
    p`${b`${name(member)} deletes ${count === 1 ? 'the oldest segment' : p`the oldest ${count} segments`}.`} Those entries are covered by the snapshot.`,
  'purge-rule': () =>
    p`${b`A purge keeps the WAL from growing forever.`} It deletes only what a restart no longer needs.`,
  'purge-what-if': () => p`What if there is no snapshot?`,
  'no-snapshot-setup': () => b`First, segments pile up with no new snapshot.`,
  'no-snapshot-effect': ({ count }) =>
    p`${b`The purge deletes nothing.`} A restart would need all ${count} segments.`,
  'no-snapshot-rule': () =>
    p`${b`Without snapshots, the WAL only grows.`} A purge can delete only what a snapshot covers.`,
  'recovery-setup': ({ member }) => p`${b`First, ${name(member)} stores a write.`} Will it survive a crash?`,
  'recovery-crash': ({ member, index }) =>
    p`${b`${name(member)} crashes and loses its memory.`} Entry ${index} is still on disk, in the WAL.`,
  'recovery-restart': ({ member }) =>
    p`${b`${name(member)} restarts.`} It replays the WAL to rebuild its log in memory.`,
  'recovery-apply': ({ member, index }) =>
    p`${b`${name(member)} learns that entry ${index} is committed.`} It applies the write again.`,
  'recovery-rule': () => p`${b`A synced write survives a crash.`} A restart reads it back from the WAL.`,
  'recovery-what-if': () => p`What if the fsync is not done?`,
  'unsynced-append': ({ member, index }) =>
    p`${b`${name(member)} appends entry ${index} in memory.`} The fsync is not done yet.`,
  'unsynced-crash': ({ index }) =>
    p`${b`The power fails, and entry ${index} vanishes.`} It never reached the disk.`,
  'unsynced-restart': ({ member, last }) =>
    p`${b`${name(member)} restarts and replays the WAL.`} Its log now ends at entry ${last}.`,
  'unsynced-rule': ({ member, index }) =>
    p`${b`A write counts only after its fsync.`} ${name(member)} had not acknowledged entry ${index} yet.`,
}
