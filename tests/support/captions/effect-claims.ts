/** Checks the effects that a caption's facts announce or rule out against what the run does next, in no language. */
import { isVoteIgnored } from '../../../src/model/events/elections.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { ClusterCondition } from '../../../src/model/frames/cluster-condition.ts'
import { isNetworkLinkUp } from '../../../src/model/frames/reachability.ts'
import type { World } from '../../../src/model/frames/world.ts'
import { comparePos, type Pos } from '../../../src/model/position.ts'
import type { CaptionFacts } from '../../../src/web/ui/captions/frame-caption.ts'
import type { ConsoleRun } from './console-play.ts'
import { nameFacts } from './facts.ts'
import { findMember, is } from './world-checks.ts'

interface Evidence {
  readonly history: readonly TraceEvent[]
  /** Returns the events of a kind from now until the reader's next fault or repair. */
  readonly next: <K extends TraceEventKind>(kind: K) => readonly TraceEventOf<K>[]
  /** The simulated microseconds for which the reader leaves the cluster alone. */
  readonly calm: number
}

const SECOND = 1_000_000
/** A message that is announced must be sent, unless the reader interferes within this time. */
const PATIENCE = 2.5 * SECOND

function isEventBorneOut(event: TraceEvent, { history, next, calm }: Evidence): boolean {
  const member = 'member' in event ? event.member : null
  const sends = (to: string, ...types: readonly string[]): boolean =>
    calm < PATIENCE ||
    next('sent').some((one) => one.from === member && one.to === to && types.includes(one.type))
  const listEarlier = <K extends TraceEventKind>(kind: K) =>
    history.filter(
      (one): one is TraceEventOf<K> =>
        one.kind === kind && 'member' in one && one.member === member && comparePos(one, event) <= 0,
    )
  /** Searches the server's own log of this step. */
  const logs = (text: string): boolean =>
    listEarlier('log-line').some((line) => comparePos(line, event) === 0 && line.text.includes(text))
  switch (event.kind) {
    case 'snapshot-restored':
      return listEarlier('log-line').some(({ text }) =>
        text.includes(`restored snapshot [index: ${event.index},`),
      )
    case 'snapshot-ignored': {
      if (logs('restored snapshot')) return false
      if (event.why === 'old-term') return logs(`[term: ${event.ownTerm}] ignored a MsgSnap`)
      const held = Math.max(
        listEarlier('committed').at(-1)?.to ?? Infinity,
        listEarlier('snapshot-received').at(-1)?.lastBefore ?? 0,
      )
      return event.why === 'not-a-member' || held >= (event.why === 'committed' ? event.commit : event.index)
    }
    case 'vote':
      return isVoteIgnored(event) || sends(event.candidate, 'MsgVoteResp', 'MsgPreVoteResp')
    case 'append-rejected':
      return sends(event.leader, 'MsgAppResp')
    case 'proposed':
      return event.outcome !== 'forwarded' || event.lead === null || sends(event.lead, 'MsgProp')
    case 'write-lost':
      return (
        event.why === 'acknowledged' ||
        !commits(
          event.request,
          history,
          history.filter((one) => one.kind === 'committed'),
        )
      )
    default:
      return true
  }
}

function isCaptionBorneOut(facts: CaptionFacts, world: World, evidence: Evidence): boolean {
  if (facts.kind === 'request') return isRequestStuck(facts, world, evidence)
  if (facts.kind === 'condition') return isConditionBorneOut(facts.condition, world, evidence)
  if (facts.kind !== 'milestone') return true
  const { event, summary } = facts
  if (summary?.kind === 'writeDone') return event.kind === 'client-done' && event.status === 'ok'
  if (summary?.kind !== 'consequence' || summary.cause === 'second-leader') return true
  if (summary.state === 'no-quorum') return summary.cause === 'campaign' || commitsNothingNew(evidence)
  return (
    summary.state !== 'leader-cut-off' || !summary.isElectionBlocked || hasFollower(summary.leader, world)
  )
}

function isConditionBorneOut(c: ClusterCondition, world: World, evidence: Evidence): boolean {
  const { next, calm } = evidence
  const isWon = (): boolean => next('election').some(({ result, pre }) => result === 'won' && !pre)
  switch (c.state) {
    case 'too-few':
    case 'apart':
      return commitsNothingNew(evidence)
    case 'electing':
    case 'leader-cut-off':
    case 'no-leader':
      return calm < 8 * SECOND || isWon() || (c.state === 'no-leader' && c.stalled.length > 0)
    case 'unelectable':
      return !isWon()
    case 'stuck-leader':
      if (!hasFollower(c.leader, world) || (c.isDeaf && !hearsNobody(c.leader, world))) return false
      return c.checksQuorum
        ? calm < 5 * SECOND || next('role').some(({ member }) => member === c.leader)
        : next('quorum-lost').length === 0
    default:
      return true
  }
}

function isRequestStuck(
  { request, action, obstacle: { kind, member } }: Extract<CaptionFacts, { readonly kind: 'request' }>,
  world: World,
  { history, next }: Evidence,
): boolean {
  const { members, links } = world
  const neverFinishes = !next('client-done').some((one) => one.request === request && one.status === 'ok')
  const isDoomed = action === 'write' ? !commits(request, history, next('committed')) : neverFinishes
  switch (kind) {
    case 'no-majority':
      // A member whose own messages all arrive is only deaf.
      return (
        isDoomed &&
        (!hearsNobody(member, world) ||
          members.some(({ name, status }) => status !== 'running' || !isNetworkLinkUp(links, member, name)))
      )
    case 'overwritten':
    case 'proposal-lost':
      return isDoomed
    case 'awaits-retry':
      return (
        next('client-retry').some((one) => one.request === request) ||
        !next('client-done').some((one) => one.request === request && one.status === 'timeout')
      )
    case 'deaf':
      return neverFinishes && hearsNobody(member, world)
    case 'leader-unreachable':
    case 'leader-unheard':
      return neverFinishes
    case 'no-leader':
    case 'leader-changed': {
      const { lead, term } = findMember(world, member)
      const leader = members.find(
        ({ name, status }) => name === lead && name !== member && status === 'running',
      )
      return (
        leader === undefined || !is(leader, 'leader', term) || !isNetworkLinkUp(links, leader.name, member)
      )
    }
    default:
      return true
  }
}

function commits(
  request: number,
  history: readonly TraceEvent[],
  committed: readonly TraceEventOf<'committed'>[],
): boolean {
  return history.some(
    (event) =>
      event.kind === 'appended' &&
      event.own &&
      event.entries.some(
        ({ asked, index, term }) =>
          asked?.request === request &&
          committed.some((one) => one.leads && one.term === term && one.from <= index && index <= one.to),
      ),
  )
}

/** Returns whether nothing commits that was appended from now on. An earlier entry's acknowledgment may be in flight. */
const commitsNothingNew = ({ next }: Evidence): boolean =>
  !next('appended').some(
    ({ own, member, term, first }) =>
      own && next('committed').some((one) => one.member === member && one.term === term && one.to >= first),
  )

const hearsNobody = (member: string, { members, links }: World): boolean =>
  members.every(
    ({ name, status }) => name === member || status !== 'running' || !isNetworkLinkUp(links, name, member),
  )

const hasFollower = (leader: string, { members }: World): boolean =>
  members.some(({ name, lead }) => name !== leader && lead === leader)

/** Returns the contradictions, each as its kind and its details. */
export function listFalseEffects({ samples, history }: ConsoleRun): readonly (readonly [string, string])[] {
  const faults = history.filter(
    (one) => one.kind === 'input' && !['client', 'interrupt'].includes(one.input.kind),
  )
  const gather = (now: Pos): Evidence => {
    const end = faults.find((one) => comparePos(one, now) > 0) ?? history.at(-1)!
    const next = <K extends TraceEventKind>(kind: K) =>
      history.filter(
        (one): one is TraceEventOf<K> => one.kind === kind && comparePos(one, now) >= 0 && one.id < end.id,
      )
    return { history, next, calm: end.at - now.at }
  }
  return [
    // The event list shows the caption of any event.
    ...history
      .filter((event) => !isEventBorneOut(event, gather(event)))
      .map((event) => [`the run belies a ${event.kind} event`, JSON.stringify(event)] as const),
    ...samples
      .filter(({ caption, pos, world }) => !isCaptionBorneOut(caption.facts, world, gather(pos)))
      .map(
        ({ caption, at }) =>
          [`the run belies ${nameFacts(caption.facts)}`, `“${caption.text}” at ${at}`] as const,
      ),
  ]
}
