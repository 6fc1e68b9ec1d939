import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize, clientListParts, formatLocalizedDuration, termPart } from '../phrases.ts'

const REPAIR_NOTES = {
  log: ' It truncated the torn end of its WAL.',
  snapshot: ' It skipped a corrupt snapshot file.',
} as const

export const processCaptions = {
  started: (e) =>
    e.restart
      ? p`${b`${memberTextPart(e.member)} restarts.`} It recovers ${termPart(e.term)} and its log from disk, up to entry ${e.last.index} (${termPart(e.last.term)}).${e.repairs.map((what) => REPAIR_NOTES[what]).join('')}`
      : p`${b`${memberTextPart(e.member)} starts.`} Every member begins as a follower.`,
  crashed: (e) => {
    const head = b`${memberTextPart(e.member)}, ${e.role === 'leader' ? 'the' : 'a'} ${e.role}, crashed.`
    if (e.lostEntries > 0)
      return p`${head} It lost ${e.lostEntries} ${pluralize(e.lostEntries, 'entry', 'entries')} that it had not yet fsynced.`
    return e.role === 'leader'
      ? p`${head} Its heartbeats stop, so they no longer reset the election timers.`
      : p`${head} Its log is safe on disk.`
  },
  stopped: (e) => {
    if (e.why === 'removed')
      return p`${b`${memberTextPart(e.member)} shuts down.`} It was permanently removed from the cluster.`
    return e.why === 'clean'
      ? p`${b`${memberTextPart(e.member)} shuts down cleanly.`} Everything that it applied is on disk.`
      : p`${b`${memberTextPart(e.member)} exits with a fatal error.`} ${e.text}`
  },
  closing: (e) =>
    p`${b`${memberTextPart(e.member)} is shutting down.`} It accepts no new requests, and waits up to ${formatLocalizedDuration(e.until - e.at)} for ${clientListParts(e.clients)} to disconnect.`,
  paused: (e) =>
    p`${b`${memberTextPart(e.member)} is paused.`} Its timers stop, and incoming messages queue up.`,
  resumed: (e) => p`${b`${memberTextPart(e.member)} resumes.`} It handles the messages that queued up.`,
} satisfies EventCaptionTable
