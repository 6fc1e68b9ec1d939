import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize, clientListParts, formatLocalizedDuration, logPointParts, termPart } from '../phrases.ts'

const REPAIR_NOTES = {
  log: ' The end of its log was torn, and is cut off.',
  snapshot: ' A snapshot file was broken, and it started without it.',
} as const

export const processCaptions = {
  started: (e) =>
    e.restart
      ? p`${b`${memberTextPart(e.member)} is back`} with what its disk kept: ${termPart(e.term)}, last entry (${logPointParts(e.last)}).${e.repairs.map((what) => REPAIR_NOTES[what]).join('')}${e.release === null ? '' : ` It runs etcd ${e.release} now.`}`
      : p`${b`${memberTextPart(e.member)} starts`} as a follower in ${termPart(e.term)}.`,
  crashed: (e) => {
    const head = b`${memberTextPart(e.member)}, ${e.role}, crashed`
    return e.lostEntries === 0
      ? p`${head}; no entry was lost.`
      : p`${head} and lost ${e.lostEntries} ${pluralize(e.lostEntries, 'entry', 'entries')} that no fsync had covered.`
  },
  stopped: (e) => {
    if (e.why === 'removed')
      return p`${b`${memberTextPart(e.member)} stops itself:`} it was removed from the cluster for good.`
    return e.why === 'clean'
      ? p`${b`${memberTextPart(e.member)} is stopped`} and has written down all that it applied.`
      : p`${b`${memberTextPart(e.member)} cannot go on:`} ${e.text}`
  },
  closing: (e) =>
    p`${b`${memberTextPart(e.member)} is told to end`} and takes no new requests. It waits for ${clientListParts(e.clients)} to hang up, ${formatLocalizedDuration(e.until - e.at)} at most.`,
  paused: (e) =>
    p`${b`${memberTextPart(e.member)}’s process is paused:`} it does nothing, its messages wait.`,
  resumed: (e) => p`${b`${memberTextPart(e.member)}’s process goes on`} and finds what has waited for it.`,
} satisfies EventCaptionTable
