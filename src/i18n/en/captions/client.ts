import { isKeyRequest, isStreamingRequest } from '../../../model/input/client-request.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type RichTextPart,
  type EventCaptionTable,
  type BrandedCaptionString,
} from '../../text-part.ts'
import { clientPart, clientPossessive } from '../phrases.ts'
import { INTERRUPTED_ERROR_TEXT, formatClientCommand } from '../../captions/caption-data.ts'

export const clientCaptions = {
  'client-sent': (e) =>
    p`${b`${clientWithVerb(e.client, 'sends', 'send')} ${codeTextPart(formatClientCommand(e.what))} to ${memberTextPart(e.to)}.`}`,
  'client-done': (e) => {
    const request = codeTextPart(formatClientCommand(e.what))
    const client = clientPart(e.client)
    switch (e.status) {
      case 'ok':
        if (isStreamingRequest(e.what)) return p`${b`${request} ended for ${client}.`} ${e.text}`
        if (!isKeyRequest(e.what)) return p`${b`${request} succeeded.`} The response has reached ${client}.`
        return e.what.verb === 'get'
          ? p`${b`${request} returned ${e.value === null ? 'no key' : codeTextPart(e.value)}.`} ${clientPart(e.client, true)} read revision ${e.what.revision || e.revision}.`
          : p`${b`${request} succeeded.`} The response tells ${client} that the store is at revision ${e.revision}.`
      case 'timeout':
        return p`${b`${request} timed out.`} No response reached ${client} in time, so the outcome is unknown.`
      case 'lost':
        return p`${b`${clientPart(e.client, true)} lost the connection.`} There was no response to ${request}, so the outcome is unknown.`
      case 'unavailable':
        return p`${b`${request} failed.`} ${clientPart(e.client, true)} could not reach any member.`
      case 'error':
        if (e.text === INTERRUPTED_ERROR_TEXT) return null
        return p`${b`${request} failed for ${client}.`} ${e.text}`
    }
  },
  /** A watch gets an empty response when it is created and after a long time without events. */
  'stream-response': (e) => {
    if (e.what.verb === 'lease-keep-alive')
      return p`${b`${clientWithVerb(e.client, 'renews', 'renew')} lease ${codeTextPart(e.what.id)}.`} Its TTL starts over.`
    const watch = codeTextPart(formatClientCommand(e.what))
    return e.text === ''
      ? p`${b`${clientWithVerb(e.client, 'has', 'have')} an open watch.`} ${watch} is waiting for changes.`
      : p`${b`${clientWithVerb(e.client, 'receives', 'receive')} a watch event.`} ${watch} reports a change.`
  },
  'client-retry': (e) => {
    const retries = p`${clientWithVerb(e.client, 'retries', 'retry')} ${codeTextPart(formatClientCommand(e.what))}`
    if (e.to === null) return p`${b`${retries} every second.`} No member is reachable.`
    if (e.noLeader)
      return p`${b`${retries} on ${memberTextPart(e.to)}.`} The request was never proposed, because there was no known leader.`
    return e.to === e.from
      ? p`${b`${retries} on ${memberTextPart(e.to)}.`} The member is reachable again.`
      : p`${b`${retries} on ${memberTextPart(e.to)}.`} The connection to ${memberTextPart(e.from)} broke.`
  },
  /** Caption for a proposal that Raft dropped. */
  'proposal-dropped': (e) => {
    const head = b`${memberTextPart(e.member)} drops ${clientPossessive(e.client)} write.`
    switch (e.why) {
      case 'handover':
        return p`${head} It accepts no writes while it transfers leadership${e.to === null ? '' : p` to ${memberTextPart(e.to)}`}.`
      case 'no-leader':
        return p`${head} It knows no leader to forward it to.`
      case 'removed':
        return p`${head} It has been removed from the cluster.`
    }
  },
  proposed: (e) => {
    switch (e.outcome) {
      case 'appended':
        return null
      case 'forwarded':
        return p`${b`${memberTextPart(e.member)} forwards the write to ${e.lead === null ? 'the leader' : memberTextPart(e.lead)}.`} Only the leader can create log entries.`
      case 'waiting':
        return p`${b`${memberTextPart(e.member)} knows no leader.`} The write waits until there is one.`
    }
  },
  'read-index': (e) =>
    e.stage === 'confirmed'
      ? p`${b`${memberTextPart(e.member)} can serve the read once it has applied entry ${e.index}.`} ${e.unconfirmed === true ? 'The leader assumes that it still leads, and does not check' : e.byHalf === true ? 'The leader needs no majority to confirm that it still leads' : 'ReadIndex: a majority has just confirmed the leader'}.`
      : null,
} satisfies EventCaptionTable

/** Formats a client name with the matching English verb form: `c1 asks`, `You ask`. */
function clientWithVerb(name: BrandedCaptionString, third: string, second: string): readonly RichTextPart[] {
  return p`${clientPart(name, true)} ${name === USER_CLIENT_NAME ? second : third}`
}
