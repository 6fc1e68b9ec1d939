import type { ClusterCaptionFacts } from '../../../model/steps/captions.ts'
import { b, memberTextPart as name, p, type StepCaptionTable } from '../../text-part.ts'
import { formatList } from '../phrases.ts'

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
    p`${b`If you added first, ${name(dead)} would still count.`} With ${up} up, the quorum would be ${quorum}.`,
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
