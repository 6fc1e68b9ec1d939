/** Recognizes the milestones of elections. */
import { isUserAction } from '../events/event-display.ts'
import { isInvalidVote } from '../events/network.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import type { Name } from '../name.ts'
import { comparePos, type Pos } from '../position.ts'
import { posBefore, ROUND_MICROS } from './activity.ts'
import type { Finding } from './finding.ts'
import { MAX_CUES, type MilestoneName } from './milestones.ts'

/** A member's latest campaign, and the rejections of its stale log. */
interface Campaign {
  readonly activity: number
  readonly term: number
  readonly pre: boolean
  readonly isTransfer: boolean
  /** Set once its member follows the old leader again. Its requests may still be on their way. */
  readonly isWithdrawn?: true
  count: number
  laterTerms: number
}

/** The members that have campaigned or voted together, and their latest election. `first` was their first candidate. */
interface Side {
  readonly first: Name
  activity: number
}

export function createElections() {
  return {
    leader: null as Name | null,
    campaigns: new Map<Name, Campaign>(),
    /** The latest election, until it is won or an input changes things. */
    open: null as number | null,
    /** Each member's side since the latest win or input. */
    sides: new Map<Name, Side>(),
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
        Object.assign(state, { open: null, rounds: 0, sides: new Map() })
      return null
    case 'transfer':
      if (event.stage === 'begun') state.open = event.id
      return join('transfer')
    case 'campaign':
      return { ...beginCampaign(state, event), cause }
    case 'message-ignored': {
      const campaign = state.campaigns.get(event.member)
      if (isInvalidVote(event)) return campaign === undefined ? null : join('vote-ignored', campaign.activity)
      const isAtInput = cause !== null && comparePos(cause, posBefore(event)) === 0
      const isOrder =
        event.type === 'MsgHup' ? isAtInput : event.type === 'MsgTimeoutNow' && campaign === undefined
      return isOrder ? join('campaign-refused', event.type === 'MsgHup' ? event.id : undefined) : null
    }
    case 'vote': {
      const campaign = state.campaigns.get(event.candidate)
      if (campaign?.term !== event.term || campaign.pre !== event.pre) return null
      if (event.granted) {
        const side = state.sides.get(event.member) ?? state.sides.get(event.candidate)
        if (side !== undefined) state.sides.set(event.member, side)
        return null
      }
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
      if (event.pre) return null
      Object.assign(state, { leader: event.member, open: null, rounds: 0, sides: new Map() })
      forgetWithdrawn(state)
      state.campaigns.delete(event.member)
      return join('won', campaign?.activity)
    }
    case 'quorum-lost':
      return join('quorum-lost', event.id)
    case 'role': {
      const { member } = event
      const campaign = state.campaigns.get(member)
      if (campaign !== undefined && event.why === 'leader-found' && state.open !== null)
        state.campaigns.set(member, { ...campaign, isWithdrawn: true })
      else if (event.to === 'follower') state.campaigns.delete(member)
      if (event.from !== 'leader') return null
      const wasLatest = member === state.leader
      if (wasLatest) state.leader = null
      const isDeposed =
        wasLatest && event.why === 'higher-term' && state.campaigns.get(event.by)?.isTransfer !== true
      return isDeposed ? join('deposed', event.id) : join('stepped-down')
    }
    case 'crashed':
    case 'stopped':
      if (event.member === state.leader) state.leader = null
      state.campaigns.delete(event.member)
      return null
    default:
      return null
  }
}

function forgetWithdrawn({ campaigns }: Elections): void {
  for (const [member, { isWithdrawn }] of campaigns) if (isWithdrawn) campaigns.delete(member)
}

/** Records a campaign. It begins an election, unless it continues one, is a rival's, or is one more of a stuck cluster. */
function beginCampaign(
  state: Elections,
  { id, at, member, type, trigger, term }: TraceEventOf<'campaign'>,
): Finding {
  forgetWithdrawn(state)
  const isTransfer = trigger === 'transfer'
  const continues = trigger === 'pre-vote-won' || isTransfer
  const isRival = state.open !== null && at - state.campaignAt <= ROUND_MICROS
  const begins = !continues && !isRival && (state.open === null || state.rounds < MAX_CUES)
  const isFirstToAsk =
    continues && ![...state.campaigns.values()].some((one) => one.term === term && !one.pre)
  if (begins) Object.assign(state, { open: id, rounds: state.rounds + 1 })
  // An input between a pre-vote and its election does not part them.
  state.open ??= trigger === 'pre-vote-won' ? (state.campaigns.get(member)?.activity ?? id) : id
  state.campaignAt = at
  const { open, sides } = state
  const side = sides.get(member) ??
    [...sides.values()].find(({ activity }) => activity === open) ?? { first: member, activity: open }
  if (begins || isTransfer) side.activity = open
  sides.set(member, side)
  const { activity } = side
  state.campaigns.set(member, { activity, term, pre: type === 'pre', isTransfer, count: 0, laterTerms: 0 })
  const later = isFirstToAsk ? 'votes-requested' : 'campaign-again'
  return { name: begins ? (type === 'pre' ? 'pre-vote' : 'campaign') : later, activity, side: side.first }
}
