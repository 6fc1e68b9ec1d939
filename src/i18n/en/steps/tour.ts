import type { TourCaptionFacts } from '../../../model/steps/tour.ts'
import {
  b,
  codeTextPart as key,
  memberTextPart as member,
  p,
  type StepCaptionTable,
} from '../../text-part.ts'

export const tourStepCaptions: StepCaptionTable<TourCaptionFacts> = {
  'tour-intro': ({ servers, leader }) =>
    p`${b`This is etcd: ${servers} servers that keep the same data.`} They agree on it with Raft. The leader, ${member(leader)}, sends the others heartbeats.`,
  'tour-append': ({ word, leader }) =>
    p`${b`${key(word)} goes to the leader first.`} Each row is one server’s log, and ${member(leader)} adds an entry to its own.`,
  'tour-replicate': ({ word }) =>
    p`${b`The leader copies ${key(word)} to the others.`} Each one writes it to disk, and then answers.`,
  'tour-commit': ({ word, quorum, servers }) =>
    p`${b`${quorum} of ${servers} is a majority, so ${key(word)} is committed.`} Only now does your write succeed.`,
  'tour-ask-crash': ({ word, leader }) =>
    p`${b`Every server has ${key(word)}.`} What happens if the leader, ${member(leader)}, fails?`,
  'tour-timers': ({ old }) =>
    p`${b`${member(old)} is down, and the heartbeats stop.`} The ring around each server is its election timer, and it is running out.`,
  'tour-campaign': ({ candidate }) =>
    p`${b`${member(candidate)} times out first and starts an election.`} It asks the others for their votes.`,
  'tour-elected': ({ word, leader }) =>
    p`${b`A majority elects ${member(leader)}.`} A new leader starts a new term, in a new color, and ${key(word)} is still there.`,
  'tour-wal': ({ word, member: name }) =>
    p`${b`Inside ${member(name)}, ${key(word)} has survived the crash.`} It is a record in the write-ahead log (WAL), a file on disk.`,
  'tour-replay': ({ word, member: name }) =>
    p`${b`${member(name)} restarts and replays its WAL.`} That rebuilds the log in its memory, including ${key(word)}.`,
  'tour-revision': ({ word }) =>
    p`${b`A new value for ${key(word)} overwrites nothing.`} Every change gets a number, its revision, and the old value stays.`,
  'tour-read': ({ word, revision }) =>
    p`${b`So you can read the past.`} At revision ${revision}, ${key(word)} still has the value that you gave it.`,
  'tour-end': ({ word }) =>
    p`${b`Now the cluster is yours.`} Pick a demo under “Show me”, or try to make it forget ${key(word)}.`,
}
