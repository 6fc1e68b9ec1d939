import { isKeyRequest, isStreamingRequest } from '../../../../model/input/client-request.ts'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { WriteOutcome } from '../../../../model/claims/claim.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
  type BrandedCaptionString,
} from '../../text-part.ts'
import { clientPart, clientPossessive } from '../phrases.ts'
import { INTERRUPTED_ERROR_TEXT, formatClientCommand } from '../../captions/caption-data.ts'

export const clientCaptions = {
  'client-sent': (e) =>
    p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberTextPart(e.to)}:`} ${codeTextPart(formatClientCommand(e.what))}.`,
  'client-done': (e) => {
    const request = codeTextPart(formatClientCommand(e.what))
    switch (e.status) {
      case 'ok':
        if (isStreamingRequest(e.what)) return p`${b`${request} ends`} for ${clientPart(e.client)}: ${e.text}`
        if (!isKeyRequest(e.what))
          return p`${b`${clientWithVerb(e.client, 'has its answer', 'have your answer')}:`} ${request} is done.`
        return e.what.verb === 'get'
          ? p`${b`${clientWithVerb(e.client, 'reads', 'read')} ${request}:`} ${e.value === null ? 'no such key' : codeTextPart(e.value)}, at revision ${e.revision}.`
          : p`${b`${clientWithVerb(e.client, 'has its answer', 'have your answer')}:`} ${request} is done, revision ${e.revision}.`
      case 'timeout':
        return p`${b`${clientWithVerb(e.client, 'gives up on', 'give up on')} ${request}:`} no answer in time, the outcome is unknown.`
      case 'lost':
        return p`${b`${clientWithVerb(e.client, 'loses the connection', 'lose the connection')}`} before an answer to ${request} comes: the outcome is unknown.`
      case 'unavailable':
        return p`${b`${clientWithVerb(e.client, 'finds no member', 'find no member')} there`} for ${request}.`
      case 'error':
        if (e.text === INTERRUPTED_ERROR_TEXT) return null
        return p`${b`${clientWithVerb(e.client, 'gets an error', 'get an error')}`} for ${request}: ${e.text}`
    }
  },
  /** A watch gets an empty response when it is created and after a long time without events. */
  'client-heard': (e) => {
    if (e.what.verb === 'lease-keep-alive')
      return p`${b`Lease ${codeTextPart(e.what.id)} is renewed`} for ${clientPart(e.client)}: its whole time begins again.`
    return e.text === ''
      ? p`${b`A watch is open`} for ${clientPart(e.client)}: ${codeTextPart(formatClientCommand(e.what))}.`
      : p`${b`${clientWithVerb(e.client, 'hears', 'hear')} what has changed`}: ${codeTextPart(formatClientCommand(e.what))}.`
  },
  'client-retry': (e) => {
    const request = codeTextPart(formatClientCommand(e.what))
    if (e.to === null)
      return p`${b`${clientWithVerb(e.client, 'reaches', 'reach')} no member`} for ${request}, and ${e.client === USER_CLIENT_NAME ? 'try' : 'tries'} again every second.`
    if (e.noLeader)
      return p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberTextPart(e.to)} again`} for ${request}: it knows no leader, and could not even propose it.`
    return e.to === e.from
      ? p`${b`${clientWithVerb(e.client, 'asks', 'ask')} ${memberTextPart(e.to)} again`} for ${request}: it is back.`
      : p`${b`${clientWithVerb(e.client, 'turns', 'turn')} to ${memberTextPart(e.to)}`} for ${request}: the connection to ${memberTextPart(e.from)} broke.`
  },
  /** Caption for a proposal that Raft dropped. */
  'proposal-dropped': (e) => {
    const head = b`${memberTextPart(e.member)} drops ${clientPossessive(e.client)} write:`
    switch (e.why) {
      case 'handover':
        return p`${head} it hands over to ${e.to === null ? 'another' : memberTextPart(e.to)}, and takes none meanwhile.`
      case 'no-leader':
        return p`${head} it knows no leader to pass it on to.`
      case 'removed':
        return p`${head} it is no member any more.`
    }
  },
  proposed: (e) => {
    switch (e.outcome) {
      case 'appended':
        return null
      case 'forwarded':
        return p`${b`${memberTextPart(e.member)} passes the write on`} to ${e.lead === null ? 'the leader' : memberTextPart(e.lead)}: only a leader appends.`
      case 'waiting':
        return p`${b`${memberTextPart(e.member)} knows no leader:`} the write waits.`
    }
  },
  'read-index': (e) =>
    e.stage === 'confirmed'
      ? p`${b`${memberTextPart(e.member)} may answer a read`} once it has applied entry ${e.index}: ${e.unconfirmed === true ? 'the leader believes that it still leads, and does not check' : e.byHalf === true ? 'the leader needs no majority to go on believing that it leads' : 'a majority just confirmed the leader (ReadIndex)'}.`
      : null,
} satisfies EventCaptionTable

/** Two-line label for the eventual outcome of a write that got no response. The why-card has the full explanation. */
export const writeOutcomeLabel: (outcome: BrandedCaptionData<WriteOutcome>) => readonly [string, string] = (
  f,
) => {
  if (f.outcome === 'committed')
    return ['it was committed,', f.revision === 0 ? 'no key changed' : `revision ${f.revision}`]
  return [
    'lost its place to',
    f.leader === null ? `term ${f.leaderTerm}` : `${f.leader}’s term ${f.leaderTerm}`,
  ]
}

/** Formats a client name with the matching English verb form: `c1 asks`, `You ask`. */
function clientWithVerb(name: BrandedCaptionString, third: string, second: string): readonly RichTextPart[] {
  return p`${clientPart(name, true)} ${name === USER_CLIENT_NAME ? second : third}`
}
