/** Texts of the animated marks. The paint worker bundles this file, so it may use only the `stage` catalog. */
import type { Translator } from '../../i18n/translator.ts'
import type { Flight, ClientRequestView } from '../../../model/protocol/view/world.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { StageAnimationTexts } from '../../scene/scene-texts.ts'
import { formatFlightLabel } from '../kit/flight-label.ts'

export function animationTexts(t: Translator): StageAnimationTexts {
  return {
    flight: (flight) => (isHeartbeat(flight) || isClient(flight) ? '' : formatFlightLabel(t, flight)),
    dropped: t('stage.dropped'),
    heartbeat: t('stage.heartbeat'),
    vote: t('stage.yourVote'),
    yes: t('stage.yes'),
    no: t('stage.no'),
    state: (request, at) => requestStateText(t, request, at),
  }
}

export function isSingleKeyRead(what: ClientRequest): boolean {
  return what.verb === 'get' && what.span === undefined && what.keysOnly !== true
}

/** Returns whether the request is a txn whose comparison failed, which still counts as a successful response. */
export function isFailedTxn({ what, text }: ClientRequestView): boolean {
  return what.verb === 'txn' && text.startsWith('FAILURE')
}

const MAX_DEADLINE_SECONDS = 3600

function requestStateText(t: Translator, request: ClientRequestView, at: number): string {
  switch (request.state) {
    case 'waiting': {
      const seconds = (micros: number): string => (micros / 1_000_000).toFixed(1)
      const limit = Math.round((request.deadline - request.sentAt) / 1_000_000)
      const spent = seconds(Math.max(0, at - request.sentAt))
      if (request.responseCount > 0) return t('stage.listens', { spent })
      // A streaming request has no deadline.
      return t('stage.waiting', { spent, limit: limit > MAX_DEADLINE_SECONDS ? '' : String(limit) })
    }
    case 'ok':
      if (isFailedTxn(request)) return t('stage.conditionFailed')
      if (request.what.verb === 'watch') return t('stage.ended')
      if (isSingleKeyRead(request.what))
        return t('stage.readValue', { from: request.to, value: request.value })
      return successText(t, request)
    case 'timeout':
    case 'lost':
      return t(request.what.verb === 'get' ? 'stage.timedOut' : 'stage.unknown')
    case 'unavailable':
      return t('stage.unavailable')
    case 'error':
      return t('stage.refused')
  }
}

/** Describes a successful request. The revision is shown only for key operations. */
function successText(t: Translator, { what, revision }: ClientRequestView): string {
  switch (what.verb) {
    case 'put':
    case 'del':
    case 'get':
    case 'txn':
      return t('stage.okRevision', { revision })
    case 'member-add':
      return t(what.learner ? 'stage.okLearner' : 'stage.okVoter')
    case 'member-promote':
      return t('stage.okVoter')
    case 'member-remove':
      return t('stage.okRemoved')
    default:
      return t('stage.ok')
  }
}

function isHeartbeat({ type, reads }: Flight): boolean {
  if (reads) return false
  return type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp'
}

function isClient({ type }: Flight): boolean {
  return type === 'ClientRequest' || type === 'ClientReply'
}
