import { entryPart as position, codePart, memberPart, p } from '../../text-part.ts'
import { pluralize, termPart, termListParts } from '../phrases.ts'
import { formatCommittedRange, formatTruncatedRange } from '../captions/replication.ts'
import { truncatedEntryTerms } from '../../captions/caption-data.ts'
import type { ExplanationTable } from '../../explain/explanation-template.ts'

export const logExplanations = {
  'append-refused': {
    question: (e) => p`Why does ${memberPart(e.member)} refuse ${memberPart(e.leader)}’s entries?`,
    answer: (e) =>
      p`They continue entry ${e.prev.index} of ${termPart(e.prev.term)}, and ${memberPart(e.member)} has ${e.ownTerm === 0 ? 'no such entry' : p`one of ${termPart(e.ownTerm)} there`}. Taking them would leave a hole or a fork. Its answer says where the logs may agree: at ${e.hint.index}.`,
  },
  truncated: {
    question: (e) =>
      p`Why does ${memberPart(e.member)} strike ${e.from === e.last ? 'entry' : 'entries'} ${formatTruncatedRange(e)}?`,
    answer: (e) => {
      const one = e.from === e.last
      if (e.entries.some(({ committed }) => committed === true))
        return p`The leader of ${termPart(e.newTerm)} has ${one ? 'another entry' : 'other entries'} there, and a leader’s log wins. But ${one ? 'it was' : 'these were'} committed: such a leader should never have been elected, or this never counted as committed.`
      return p`${one ? 'It is' : 'They are'} of ${termListParts(truncatedEntryTerms(e))}, and the leader of ${termPart(e.newTerm)} has ${one ? 'another entry' : 'other entries'} there. ${one ? 'It was' : 'They were'} not committed, so no client was told that ${one ? 'it' : 'they'} would last.`
    },
  },
  committed: {
    question: (e) =>
      p`Why ${e.from === e.to ? 'is entry' : 'are entries'} ${formatCommittedRange(e)} committed?`,
    answer: (e) =>
      p`${memberPart(e.member)} knows that a majority has ${e.from === e.to ? 'it' : 'them'} on disk. The others learn from its next message that ${e.from === e.to ? 'it is' : 'they are'} committed.`,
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
      const leader = s.leader === null ? p`no leader` : memberPart(s.leader)
      const other = s.other?.leader == null ? p`another leader` : memberPart(s.other.leader)
      const otherTerm = s.other === null ? p`` : termPart(s.other.term)
      switch (s.fate) {
        case 'committed':
          return p`A leader has heard that a majority stored it. ${disks}`
        case 'struck':
          return p`${otherTerm} has committed another entry in its place, made by ${other}.`
        case 'lost':
          return p`It was, and that should have been for good. Then ${other}, the leader of ${otherTerm}, committed without it.`
        case 'counting':
          return p`${disks} ${s.joint === null ? p`${leader} has counted ${s.counted.length} and needs ${s.quorum}. ` : ''}Before that its client gets no answer: an answer is a promise.`
        case 'unheard':
          return p`${disks} Stored is not enough: ${leader} must know.`
        case 'outrun':
          return p`${disks} A follower had committed further than ${leader}’s log reached, and confirmed that much. ${leader} could not commit up to an entry that it did not have.`
        case 'old-term':
          return p`${disks} It can still be struck by a leader whose last entry is of a later term (Figure 8). It is committed together with the first entry of ${termPart(s.leaderTerm)} that a majority has.`
        case 'rivalled':
          return p`${disks} ${other} leads ${otherTerm} without it, and strikes it from each log that it reaches. If one who has it is elected after all, it can still be committed.`
        case 'leaderless':
          return p`${disks} If one who has it is elected, it can still be committed; if one who lacks it is, it can be struck.`
      }
    },
  },
  sends: {
    question: (s) => {
      const [leader, peer] = [memberPart(s.member), memberPart(s.peer)]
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
      const peer = memberPart(s.peer)
      const sent = p`${s.inflight} of at most ${s.maxInflight} ${pluralize(s.inflight, 'append is', 'appends are')} unanswered.`
      switch (s.state) {
        case 'StateProbe':
          return p`It does not know where ${peer}’s log agrees with its own: ${s.match} is sure, ${s.next} is tried next.${s.paused ? ' One append is out now, and nothing more until its answer, or a heartbeat’s.' : ''}`
        case 'StateReplicate':
          return p`${peer} has answered: it holds everything up to ${s.match}. ${s.next} is sent next. ${sent}`
        case 'StateSnapshot':
          return s.match >= s.next
            ? p`${peer} has confirmed entries up to ${s.match}, and the leader’s log does not reach so far: it has no entry to go on from.`
            : p`What ${peer} lacks after ${s.match} is no longer in the log, so entries alone cannot bring it up.`
      }
    },
  },
  'read-index': {
    question: (e) => p`Why may ${memberPart(e.member)} answer a read without writing anything?`,
    answer: (e) =>
      e.unconfirmed === true
        ? p`The leader answered with its commit index, ${e.index}, as it knew it. It asked nobody whether it still leads: a later one may have committed more.`
        : e.byHalf === true
          ? p`The leader answered with its commit index, ${e.index}. It needed no majority to confirm that it still leads: another leader may have committed more.`
          : p`When the read came the leader noted its commit index, ${e.index}, and a majority has answered its heartbeats since: no later leader can have been at work at that moment. ${memberPart(e.member)} answers once it has applied ${e.index}.`,
  },
  'lease-expired': {
    question: (e) => p`Why does lease ${codePart(e.lease)} end now?`,
    answer: (e) =>
      p`Time runs for a lease on whoever believes that it leads. ${memberPart(e.member)} has counted ${e.ttl} s since it granted, renewed or took over the lease. It deletes nothing by itself: it proposes to revoke the lease, like any write.`,
  },
  compacted: {
    question: (e) => p`What is lost by a compaction at revision ${e.revision}?`,
    answer: (e) =>
      p`Of every key what it was before its last change up to ${e.revision}; a key that was deleted by then goes altogether. A read at ${e.revision} or later answers as before, an earlier one is refused.`,
  },
  /** Explains why a new leader resets every lease to its full TTL. */
  'leases-restarted': {
    question: (e) => p`Why ${e.leases < 2 ? 'does the lease' : p`do ${e.leases} leases`} start anew?`,
    answer: (e) =>
      p`The log tells every member which leases there are, but not how much of their time has passed: that only a leader counts, in its memory. ${memberPart(e.member)} has just begun to lead, so it gives each its whole time again.`,
  },
  /** Explains why one member exceeding its quota blocks writes on all members. */
  alarm: {
    question: (e) => p`Why does the quota of ${memberPart(e.subject)} stop all members?`,
    answer: () =>
      p`One more write would take its file db beyond the quota. A member that goes on until its disk is full dies, so etcd stops before: the alarm goes through the log to every member. Reading and deleting go on.`,
  },
  /** Explains the purpose of defragmentation and that it blocks reads on the member. */
  defragmented: {
    question: () => p`What is a defragmentation for?`,
    answer: (e) =>
      p`A compaction leaves free room inside the file db, and the file as long as before. ${memberPart(e.member)} copies what is still used into a new file, and puts that in place of the old one. Until it is done, reads that ${memberPart(e.member)} is asked for wait.`,
  },
  /** Explains why a member restores a snapshot instead of receiving entries. */
  'snapshot-restored': {
    question: (e) => p`Why does ${memberPart(e.member)} start over from a snapshot?`,
    answer: (e) =>
      p`The entry that it needed next was no longer in the leader’s log. So the leader sent what all entries up to ${position(e.index, e.term)} have led to, and ${memberPart(e.member)} put it in place of its own keys. From there on it takes entries again.`,
  },
} satisfies ExplanationTable
