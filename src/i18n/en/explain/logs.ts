import { entryTextPart as position, codeTextPart, memberTextPart, p } from '../../text-part.ts'
import { pluralize, termPart, termListParts } from '../phrases.ts'
import { formatCommittedRange, formatTruncatedRange } from '../captions/replication.ts'
import { truncatedEntryTerms } from '../../captions/caption-data.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const logExplanations = {
  'append-rejected': {
    question: (e) => p`Why does ${memberTextPart(e.member)} reject ${memberTextPart(e.leader)}’s entries?`,
    answer: (e) =>
      p`They follow entry ${e.prev.index} of ${termPart(e.prev.term)}, and ${memberTextPart(e.member)} has ${e.ownTerm === 0 ? 'no such entry' : p`one of ${termPart(e.ownTerm)} there`}. Accepting them would leave a gap or a fork. Its AppendEntries response hints where the logs may match: at ${e.hint.index}.`,
  },
  'append-ignored': {
    question: (e) => p`Why does ${memberTextPart(e.member)} keep what follows entry ${e.last}?`,
    answer: (e) =>
      p`The message ends at entry ${e.last}, but nothing in it conflicts with the log, which ends at ${e.lastIndex}. Messages can arrive late or twice. Truncating here could remove entries that ${memberTextPart(e.member)} has acknowledged, and that the leader may have committed since.`,
  },
  truncated: {
    question: (e) =>
      p`Why does ${memberTextPart(e.member)} truncate ${e.from === e.last ? 'entry' : 'entries'} ${formatTruncatedRange(e)}?`,
    answer: (e) => {
      const one = e.from === e.last
      if (e.entries.some(({ committed }) => committed === true))
        return p`The leader of ${termPart(e.newTerm)} has ${one ? 'another entry' : 'other entries'} there, and the leader’s log wins. But ${one ? 'it was' : 'these were'} committed: such a leader should never have been elected, or this should never have counted as committed.`
      return p`${one ? 'It is' : 'They are'} from ${termListParts(truncatedEntryTerms(e))}, and the leader of ${termPart(e.newTerm)} has ${one ? 'another entry' : 'other entries'} there. ${one ? 'It was' : 'They were'} not committed, so no client was told that ${one ? 'it' : 'they'} had succeeded.`
    },
  },
  committed: {
    question: (e) =>
      p`Why ${e.from === e.to ? 'is entry' : 'are entries'} ${formatCommittedRange(e)} committed?`,
    answer: (e) =>
      p`${memberTextPart(e.member)} knows that a majority has ${e.from === e.to ? 'it' : 'them'} on disk. The others learn from its next message that ${e.from === e.to ? 'it is' : 'they are'} committed.`,
  },
  entry: {
    question: (s) =>
      s.fate === 'lost'
        ? p`Why is entry ${s.index} no longer committed?`
        : p`Why is entry ${s.index} ${s.fate === 'committed' ? '' : 'not '}committed?`,
    answer: (s) => {
      const disks =
        s.joint === null
          ? p`${s.holders.length} of ${s.voters} ${pluralize(s.voters, 'disk', 'disks')} ${pluralize(s.holders.length, 'has', 'have')} it.`
          : p`Two majorities are needed, of the incoming and of the outgoing voters.`
      const leader = s.leader === null ? p`no leader` : memberTextPart(s.leader)
      const other = s.other?.leader == null ? p`another leader` : memberTextPart(s.other.leader)
      const otherTerm = s.other === null ? p`` : termPart(s.other.term)
      switch (s.fate) {
        case 'committed':
          return p`A leader has heard that a majority stored it. ${disks}`
        case 'superseded':
          return p`${otherTerm} has committed another entry at this index, created by ${other}.`
        case 'lost':
          return p`It was, and that should have been permanent. Then ${other}, the leader of ${otherTerm}, committed without it.`
        case 'counting':
          return p`${disks} ${s.joint === null ? p`${leader} has counted ${s.counted.length} and needs ${s.quorum}. ` : ''}Until then its client gets no response, because a response guarantees durability.`
        case 'awaiting-acks':
          return p`${disks} Storing it is not enough: ${leader} must know that it is stored.`
        case 'match-beyond-log':
          return p`${disks} A follower had committed further than ${leader}’s log reached, and acknowledged up to there. ${leader} could not commit up to an entry that it did not have.`
        case 'old-term':
          return p`${disks} It can still be overwritten by a leader whose last entry is from a later term (Figure 8). It is committed together with the first entry of ${termPart(s.leaderTerm)} that a majority has.`
        case 'contested':
          return p`${disks} ${other} leads ${otherTerm} without it, and truncates it from each log that it reaches. If a member that has it is elected after all, it can still be committed.`
        case 'leaderless':
          return p`${disks} If a member that has it is elected, it can still be committed; otherwise it can be overwritten.`
      }
    },
  },
  sends: {
    question: (s) => {
      const [leader, peer] = [memberTextPart(s.member), memberTextPart(s.peer)]
      switch (s.state) {
        case 'StateProbe':
          return p`Why does ${leader} probe ${peer}?`
        case 'StateReplicate':
          return p`Why does ${leader} send to ${peer} without waiting?`
        case 'StateSnapshot':
          return p`Why does ${peer} get a snapshot from ${leader}?`
      }
    },
    answer: (s) => {
      const peer = memberTextPart(s.peer)
      const sent = p`${s.inflight} of at most ${s.maxInflight} ${pluralize(s.inflight, 'AppendEntries request is', 'AppendEntries requests are')} in flight.`
      switch (s.state) {
        case 'StateProbe':
          return p`It does not know where ${peer}’s log matches its own: matchIndex is ${s.match}, and it tries ${s.next} next.${s.paused ? ' One AppendEntries is in flight, and no more are sent until it or a heartbeat gets a response.' : ''}`
        case 'StateReplicate':
          return p`${peer} has acknowledged everything up to ${s.match}. ${s.next} is sent next. ${sent}`
        case 'StateSnapshot':
          return s.match >= s.next
            ? p`${peer} has acknowledged entries up to ${s.match}, but the leader’s log is shorter, so it has no entry to continue from.`
            : p`The entries that ${peer} needs after ${s.match} are no longer in the log, so AppendEntries cannot catch it up.`
      }
    },
  },
  'read-index': {
    question: (e) => p`Why can ${memberTextPart(e.member)} serve a read without writing anything?`,
    answer: (e) =>
      e.unconfirmed === true
        ? p`The leader returned its own commit index, ${e.index}, without confirming that it is still the leader. A newer leader may have committed more.`
        : e.byHalf === true
          ? p`The leader returned its commit index, ${e.index}. It needed no majority to confirm that it still leads: another leader may have committed more.`
          : p`When the read arrived, the leader recorded its commit index, ${e.index}, and a majority has acknowledged its heartbeats since, so no newer leader can have been active at that moment. ${memberTextPart(e.member)} responds once it has applied ${e.index}.`,
  },
  'lease-expired': {
    question: (e) => p`Why does lease ${codeTextPart(e.lease)} expire now?`,
    answer: (e) =>
      p`A lease counts down on any member that thinks it is the leader. ${memberTextPart(e.member)} has counted ${e.ttl} s since it granted, renewed or took over the lease. It does not delete anything directly: it proposes revoking the lease, like any write.`,
  },
  compacted: {
    question: (e) => p`What does a compaction at revision ${e.revision} discard?`,
    answer: (e) =>
      p`For each key, every value older than the one it had at revision ${e.revision}. A key that was deleted by then is removed entirely. Reads at ${e.revision} or later work as before; earlier ones are rejected.`,
  },
  /** Explains why a new leader resets every lease to its full TTL. */
  'leases-restarted': {
    question: (e) => p`Why ${e.leases < 2 ? 'does the lease' : p`do ${e.leases} leases`} restart?`,
    answer: (e) =>
      p`The log records which leases exist, but not how much time they have left. Only the leader tracks that, in memory. ${memberTextPart(e.member)} has just become leader, so it resets each lease to its full TTL.`,
  },
  /** Explains why one member exceeding its quota blocks writes on all members. */
  alarm: {
    question: (e) => p`Why does the quota of ${memberTextPart(e.subject)} stop all members?`,
    answer: () =>
      p`One more write would push its db file over the quota. A member crashes when its disk fills up, so etcd stops earlier: the alarm is replicated through the log to every member. Reads and deletes still work.`,
  },
  /** Explains the purpose of defragmentation and that it blocks reads on the member. */
  defragmented: {
    question: () => p`What is defragmentation for?`,
    answer: (e) =>
      p`Compaction frees space inside the db file, but does not shrink it. ${memberTextPart(e.member)} copies the live data into a new file, which replaces the old one. Reads on ${memberTextPart(e.member)} block until it is done.`,
  },
  /** Explains why a member restores a snapshot instead of receiving entries. */
  'snapshot-restored': {
    question: (e) => p`Why does ${memberTextPart(e.member)} start over from a snapshot?`,
    answer: (e) =>
      p`The entry that it needed next was no longer in the leader’s log. So the leader sent its state as of ${position(e.index, e.term)}, and ${memberTextPart(e.member)} replaced its own keys with it. From there, normal replication resumes.`,
  },
} satisfies WhyCardTemplatesByKind
