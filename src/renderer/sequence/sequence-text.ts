import { readsOneValue } from '../../model/input/client-request.ts'
import type { NameShortener } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { SequenceData, SequenceEvent } from '../../model/panels/sequence.ts'
import type { Flight } from '../../model/frames/world.ts'
import { formatCommand } from '../shared/request-text.ts'
import { truncateText } from '../graphics/text-width.ts'
import type { Catalog } from '../../i18n/catalog.ts'

/** The width in pixels beyond which a command or a value is shortened. */
const MAX_LABEL_WIDTH = 180

export type SequenceTexts = Catalog<'sequence'>

/** A label on a member's or a client's lane. */
export interface LaneNote {
  readonly id: number
  readonly at: SimMicros
  readonly member: Name
  readonly kind: SequenceEvent['kind']
  readonly text: string
}

export function listLaneNotes({ events }: SequenceData, t: SequenceTexts): readonly LaneNote[] {
  const preCandidates = new Set<Name>()
  const describe = (event: Exclude<SequenceEvent, { kind: 'client-sent' | 'client-done' }>): string => {
    switch (event.kind) {
      case 'campaign':
        if (event.type !== 'pre')
          return (preCandidates.delete(event.member) || event.type === 'transfer' ? t.candidate : t.timeout)(
            event,
          )
        preCandidates.add(event.member)
        return t.preCandidate
      case 'election':
        return t.leader({ votes: event.grants })
      case 'role':
        return t.stepsDown
      case 'committed':
        return t.commit({ index: event.to })
      default:
        return t[event.kind]
    }
  }
  return events.flatMap((event): LaneNote[] => {
    const { id, at, kind } = event
    if (kind === 'client-sent') return []
    if (kind !== 'client-done') return [{ id, at, kind, member: event.member, text: describe(event) }]
    // Any other outcome is the label of the response.
    return event.status === 'ok' || event.status === 'error'
      ? []
      : [{ id, at, kind, member: event.client, text: event.status === 'timeout' ? t.timedOut : t.noResponse }]
  })
}

/** Returns a function that names a message as the Raft paper does, a client's request by its command, and a read's response by its value. */
export function createMessageNamer(
  { events }: SequenceData,
  t: SequenceTexts,
  shorten: NameShortener,
): (flight: Flight) => string {
  const requests = new Map(events.flatMap((one) => (one.kind === 'client-sent' ? [[one.request, one]] : [])))
  const results = new Map(events.flatMap((one) => (one.kind === 'client-done' ? [[one.request, one]] : [])))
  const nameSuccess = (request: number): string => {
    const { what, finding, value } = results.get(request) ?? {}
    if (finding !== undefined) return t.replyFinding(finding)
    if (what?.verb !== 'get' || !readsOneValue(what)) return t.ok
    return value == null ? t.noSuchKey : truncateText(`${what.key}=${value}`, MAX_LABEL_WIDTH, 14)
  }
  return ({ type, reject, index, entries, request }) => {
    switch (type) {
      case 'MsgVote':
        return 'RequestVote'
      case 'MsgVoteResp':
        return reject ? t.rejected : t.granted
      case 'MsgPreVoteResp':
        return reject ? t.preRejected : t.preGranted
      case 'MsgApp':
        return `AppendEntries [${entries === 0 ? '' : index + 1}${entries > 1 ? `–${index + entries}` : ''}]`
      case 'MsgAppResp':
        return reject ? t.backUp : t.success
      case 'MsgHeartbeat':
        return t.heartbeat
      case 'MsgHeartbeatResp':
        return t.heartbeatReply
      case 'MsgReadIndexResp':
        return t.readAt({ index })
      case 'MsgSnap':
        return 'InstallSnapshot'
      case 'MsgProp':
        return t.forward
      case 'ClientRequest': {
        const sent = requests.get(request)
        return sent === undefined
          ? t.request
          : truncateText(shorten(formatCommand(sent)), MAX_LABEL_WIDTH, 14)
      }
      case 'ClientReply':
        return reject ? t.error : nameSuccess(request)
      default:
        return type.replace(/^Msg/, '')
    }
  }
}
