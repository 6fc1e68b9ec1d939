/**
 * Checks a caption's facts against the frame that it appears in. Its words are made from those facts alone, so this
 * holds for every language. The words themselves are reviewed in the transcripts and in `src/i18n/captions.test.ts`.
 */
import { parseSegmentPath } from '../../../src/i18n/text-part.ts'
import type { TraceEvent } from '../../../src/model/events/trace.ts'
import type { Consequence } from '../../../src/model/frames/consequence.ts'
import type { MemberView, World } from '../../../src/model/frames/world.ts'
import type { CaptionFacts } from '../../../src/web/ui/captions/frame-caption.ts'
import type { PlaybackSample } from '../playback-samples.ts'
import { isStateTrue, lacksMajority } from './state-facts.ts'
import {
  findMember,
  hasNoMajorityLeader,
  is,
  isUp,
  leadsLatestTerm,
  matchOf,
  termAt,
} from './world-checks.ts'

export type CaptionSample = Pick<PlaybackSample, 'world' | 'events' | 'at' | 'caption'>

/** Names the kind of a caption's facts, so that a test can tell which have occurred. */
export function nameFacts(facts: CaptionFacts): string {
  if (facts.kind === 'condition') return facts.condition.state
  return facts.kind === 'milestone' ? (facts.summary?.kind ?? facts.event.kind) : facts.kind
}

export function isCaptionTrue({ caption: { facts }, world, events, at }: CaptionSample): boolean {
  if (facts.kind === 'none' || facts.kind === 'queued') return facts.kind === 'queued'
  if (facts.kind !== 'milestone') return isStateTrue(facts, world)
  const { event, summary, isTitle } = facts
  if (event.at > at) return false
  if (summary?.kind === 'consequence') return isConsequenceTrue(summary, world)
  // A title may outlast its request, but only briefly.
  if (event.kind === 'client-sent')
    return (
      summary?.kind === 'writesSent' ||
      !events.some(
        (one) => one.kind === 'client-done' && one.request === event.request && one.at < at - 500_000,
      )
    )
  return isTitle || isEventTrue(event, world, event.at === Math.floor(at))
}

function isConsequenceTrue(c: Consequence, world: World): boolean {
  if ((c.state === 'no-quorum') !== lacksMajority(world)) return false
  if (c.state !== 'no-quorum' && (c.state === 'led') === hasNoMajorityLeader(world)) return false
  if (c.cause === 'second-leader') return leadsLatestTerm(world, c.member, c.term)
  return c.cause !== 'crash' || !isUp(findMember(world, c.member))
}

/** @param isHeld Whether playback holds at the event's instant, where its callout is drawn although the next step may have followed. */
function isEventTrue(event: TraceEvent, world: World, isHeld: boolean): boolean {
  const find = (name: string): MemberView => findMember(world, name)
  const member = find('member' in event ? event.member : '')
  switch (event.kind) {
    case 'violation':
      return world.violations.length > 0
    case 'campaign':
      return event.type === 'pre'
        ? is(member, 'pre-candidate', event.term - 1)
        : is(member, 'candidate', event.term)
    case 'vote':
      if (isHeld) return true
      return event.reason === 'stale-log'
        ? find(event.candidate).last.index === event.theirs.index
        : is(find(event.candidate), event.pre ? 'pre-candidate' : 'candidate')
    case 'election':
      return event.result === 'won'
        ? leadsLatestTerm(world, event.member, event.term)
        : is(member, 'follower')
    case 'role':
    case 'quorum-lost':
      return is(member, 'follower')
    case 'transfer':
      return event.stage !== 'begun' || (is(member, 'leader') && member.transferee === event.to)
    case 'appended':
      return is(member, 'leader') && termAt(member, event.last) === member.term && member.commit < event.last
    case 'committed':
      return member.commit >= event.to
    case 'append-rejected':
      return isHeld || matchOf(member, find(event.leader)) < event.prev.index
    case 'append-ignored':
      return isUp(member) && member.last.index === event.lastIndex
    case 'configured': {
      const { isVoter, isLearner } = find(event.subject) ?? {}
      if (event.change === 'removed') return !isVoter && !isLearner
      return isVoter || (event.change !== 'added' && event.change !== 'promoted')
    }
    case 'healed':
      return world.links.groups === null && world.links.cuts.length === 0
    case 'crashed':
    case 'stopped':
      return !isUp(member)
    case 'memory-lost':
      return !isUp(member) && (event.last === 0 || event.lostSegment || member.last.index === event.last)
    case 'wal-cut':
      return member.last.index >= Number(parseSegmentPath(event.path).index) - 1
    case 'read-served':
      return member.revision >= event.revision
    case 'watch-notified':
      return isUp(member) && member.revision >= event.revision
    case 'purged':
    case 'defragmented':
    case 'leaf-split':
    case 'started':
    case 'resumed':
    case 'truncated':
    case 'snapshot-restored':
      return isUp(member)
    case 'snapshot-sent':
      return is(member, 'leader') && member.applied >= event.index
    case 'written':
      return event.last === 0 || event.overwritten > 0 || isHeld
        ? isUp(member)
        : member.durable < event.last && member.last.index >= event.last
    case 'synced':
      return member.durable >= event.durable
    case 'replayed':
      return (
        isUp(member) && (isHeld || event.isRepaired || event.next > event.last || member.applied < event.last)
      )
    case 'applied':
    case 'rows-compacted':
      return member.revision >= event.revision
    case 'db-committed':
      return member.applied >= event.index
    case 'snapshot-saved':
      return member.firstIndex > event.compacted
    default:
      // The others report something that has happened, such as a response (`request-facts.ts`).
      return true
  }
}
