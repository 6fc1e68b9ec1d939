import type { MessageDropReason } from '../../model/events/network.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { Ballot, CampaignReport } from '../../model/panels/campaign.ts'
import type { PastEvents } from './explain-context.ts'

/** Collects what the voters, the network and the candidate have reported about a campaign, up to its member's next one. */
export function reportCampaign(
  { id, member, term, type }: TraceEventOf<'campaign'>,
  past: PastEvents,
): CampaignReport {
  const pre = type === 'pre'
  const [request, reply] = pre ? ['MsgPreVote', 'MsgPreVoteResp'] : ['MsgVote', 'MsgVoteResp']
  const ballots = new Map<Name, Ballot>()
  const events: CampaignReport['events'][number][] = []
  /** The requests and the granted votes of this campaign, by message number. */
  const messages = new Map<number, TraceEventOf<'sent'>>()
  const drop = (sent: TraceEventOf<'sent'> | undefined, why: MessageDropReason | null): void => {
    if (sent === undefined || why === null) return
    const [voter, fate] =
      sent.from === member ? [sent.to, 'request-dropped' as const] : [sent.from, 'reply-dropped' as const]
    if (ballots.get(voter)?.fate === 'pending') ballots.set(voter, { voter, fate, why })
  }
  let grants = 0
  for (let next = id + 1; next < past.length; next++) {
    const event = past.at(next)
    if (event.kind === 'campaign' && event.member === member) break
    switch (event.kind) {
      case 'sent': {
        const isRequest = event.type === request && event.from === member
        const isGrant = event.type === reply && event.to === member && !event.reject
        if (event.term !== term || !(isRequest || isGrant)) break
        if (isRequest) ballots.set(event.to, { voter: event.to, fate: 'pending' })
        messages.set(event.msg, event)
        drop(event, event.why)
        break
      }
      case 'dropped':
        drop(messages.get(event.msg), event.why)
        break
      case 'vote':
        if (event.candidate === member && event.term === term && event.pre === pre && event.reason !== null)
          ballots.set(event.member, { voter: event.member, fate: event.reason })
        break
      case 'tally':
        if (event.member !== member) break
        grants = event.grants
        if (event.granted) ballots.delete(event.voter)
        break
      case 'message-ignored':
        if (event.type === request && event.from === member) {
          ballots.delete(event.member)
          events.push(event)
        } else if (event.type === reply && event.member === member && event.why !== 'wrong-role')
          events.push(event)
        break
      case 'role':
        if (event.member === member) events.push(event)
        break
      default:
    }
  }
  return { grants, ballots: [...ballots.values()], events }
}
