/** Recognizes the milestones of elections. */
import { isUserAction } from '../events/event-display.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import type { Name } from '../name.ts'
import { comparePos, type Pos } from '../position.ts'
import { ROUND_MICROS } from './activity.ts'
import type { Finding } from './finding.ts'
import { MAX_CUES, type MilestoneName } from './milestones.ts'

/** A member's latest campaign, and the rejections of its stale log. */
interface Campaign {
  readonly activity: number
  readonly term: number
  readonly pre: boolean
  readonly hasWonPreVote: boolean
  count: number
  laterTerms: number
}

export function createElections() {
  return {
    leader: null as Name | null,
    campaigns: new Map<Name, Campaign>(),
    /** The latest election, until it is won or an input changes things. */
    open: null as number | null,
    /** The position of the step in which an election timer last ran out. */
    timeout: null as Pos | null,
    campaignAt: -Infinity,
    /** The elections since the latest win or input. */
    rounds: 0,
  }
}
type Elections = ReturnType<typeof createElections>

/** @param cause The position of the latest fault or repair. */
export function recognizeElection(state: Elections, event: TraceEvent, cause: Pos | null): Finding | null {
  const join = (name: MilestoneName, activity = state.open ?? event.id): Finding => ({
    name,
    activity,
    cause,
  })
  switch (event.kind) {
    case 'input':
      if (isUserAction(event) && event.input.kind !== 'client')
        Object.assign(state, { open: null, rounds: 0 })
      return null
    case 'transfer':
      if (event.stage === 'begun') state.open = event.id
      return join('transfer')
    case 'timer-fired':
      state.timeout = { at: event.at, seq: event.seq }
      return null
    case 'campaign': {
      const hasTimedOut = state.timeout !== null && comparePos(state.timeout, event) === 0
      return { ...join(beginCampaign(state, event)), ...(hasTimedOut && { hasTimedOut }) }
    }
    case 'vote': {
      const campaign = state.campaigns.get(event.candidate)
      if (event.granted || campaign?.term !== event.term || campaign.pre !== event.pre) return null
      // Without a leader, another rejection of a pre-vote is just a race between timers.
      if (event.reason !== 'stale-log')
        return event.pre && state.leader === null ? null : join('vote-rejected', campaign.activity)
      const count = ++campaign.count
      const laterTerms = (campaign.laterTerms += Number(event.own.term > event.theirs.term))
      const summary = { kind: 'rejections', count, laterTerms, longer: count - laterTerms } as const
      return { ...join(count === 1 ? 'stale-log' : 'stale-logs', campaign.activity), summary }
    }
    case 'election': {
      const campaign = state.campaigns.get(event.member)
      // A stale candidate's rejections have said it all, and a rival's campaign or victory is better news.
      if (event.result === 'lost')
        return campaign?.count === 0 && state.campaigns.size === 1 && state.leader === null
          ? join('defeated', campaign.activity)
          : null
      if (event.pre && campaign) state.campaigns.set(event.member, { ...campaign, hasWonPreVote: true })
      if (event.pre) return null
      Object.assign(state, { leader: event.member, open: null, rounds: 0 })
      state.campaigns.delete(event.member)
      return join('won', campaign?.activity)
    }
    case 'quorum-lost':
      return join('quorum-lost', event.id)
    case 'role':
      if (event.to === 'follower') state.campaigns.delete(event.member)
      if (event.from !== 'leader') return null
      if (event.member === state.leader) state.leader = null
      return join('stepped-down')
    case 'crashed':
    case 'stopped':
      if (event.member === state.leader) state.leader = null
      state.campaigns.delete(event.member)
      return null
    default:
      return null
  }
}

/** Records a campaign. It begins an election, unless it continues one, is a rival's, or is one more of a stuck cluster. */
function beginCampaign(
  state: Elections,
  { id, at, member, type, term }: TraceEventOf<'campaign'>,
): MilestoneName {
  const continues = state.campaigns.get(member)?.hasWonPreVote === true || type === 'transfer'
  const isRival = state.open !== null && at - state.campaignAt <= ROUND_MICROS
  const begins = !continues && !isRival && (state.open === null || state.rounds < MAX_CUES)
  if (begins) Object.assign(state, { open: id, rounds: state.rounds + 1 })
  const isFirstToAsk =
    continues && ![...state.campaigns.values()].some((one) => one.term === term && !one.pre)
  state.campaignAt = at
  // An input between a pre-vote and its election does not part them.
  state.open ??= continues && type !== 'transfer' ? (state.campaigns.get(member)?.activity ?? id) : id
  const activity = state.open
  state.campaigns.set(member, {
    activity,
    term,
    pre: type === 'pre',
    hasWonPreVote: false,
    count: 0,
    laterTerms: 0,
  })
  if (begins) return type === 'pre' ? 'pre-vote' : 'campaign'
  return isFirstToAsk ? 'votes-requested' : 'campaign-again'
}
