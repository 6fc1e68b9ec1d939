import type { Translator } from '../../../i18n/translator.ts'
import type { Flight } from '../../../model/frames/world.ts'

/** Returns a short localized label for a message, such as "vote request". */
export function formatFlightLabel(t: Translator, flight: Flight): string {
  switch (flight.type) {
    case 'MsgApp':
      return t('stage.append', { from: flight.index + 1, to: flight.index + flight.entries })
    case 'MsgAppResp':
      return flight.reject ? t('stage.appendRejected') : t('stage.stored', { index: flight.index })
    case 'MsgVote':
      return t('stage.voteAsked')
    case 'MsgVoteResp':
      return t(flight.reject ? 'stage.voteRejected' : 'stage.voteGranted')
    case 'MsgPreVote':
      return t('stage.preVoteAsked')
    case 'MsgPreVoteResp':
      return t(flight.reject ? 'stage.preVoteRejected' : 'stage.preVoteGranted')
    case 'MsgSnap':
    case 'MsgSnapStatus':
      return t('stage.snapshot')
    case 'MsgReadIndex':
    case 'MsgReadIndexResp':
      return t('stage.readIndex')
    case 'MsgTimeoutNow':
      return t('stage.timeoutNow')
    case 'MsgProp':
      return t('stage.proposal')
    case 'MsgHeartbeat':
      if (flight.reads) return t('stage.readAsked')
      return t('stage.heartbeat')
    case 'MsgHeartbeatResp':
      if (flight.reads) return t('stage.readConfirmed')
      return t('stage.heartbeatAnswer')
    case 'ClientRequest':
      return t('stage.clientRequest')
    case 'ClientReply':
      return t('stage.clientReply')
    default:
      return flight.type
  }
}
