import { humanBytes } from '../../../base/text.ts'
import { b, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize } from '../phrases.ts'

export const keySpaceCaptions = {
  'lease-expired': (e) =>
    p`${b`Lease ${codeTextPart(e.lease)} expired.`} It was not renewed within its TTL of ${e.ttl} s, so ${memberTextPart(e.member)} revokes it${e.keys === 0 ? '' : pluralize(e.keys, ' and deletes its key', ` and deletes its ${e.keys} keys`)}.`,
  compacted: (e) =>
    p`${b`${e.auto ? p`${memberTextPart(e.member)} auto-compacts the history` : 'The history is compacted'} at revision ${e.revision}.`} Reads of earlier revisions now fail.`,
  'leases-restarted': (e) =>
    p`${b`${memberTextPart(e.member)} resets the TTL of ${pluralize(e.leases, 'a lease', `${e.leases} leases`)}.`} Only the leader tracks lease expiry, so a new leader starts over.`,
  alarm: (e) => {
    if (!e.raised)
      return p`${b`${e.subject === '' ? 'The' : p`${memberTextPart(e.subject)}’s`} alarm is disarmed.`} ${e.left === 0 ? 'The cluster accepts writes again' : 'Another alarm is still active'}.`
    if (e.subject === '')
      return p`${b`Alarm: the members’ data differs.`} The cluster rejects writes until the alarm is disarmed.`
    return e.alarm === 'NOSPACE'
      ? p`${b`Alarm: ${memberTextPart(e.subject)}’s db file has reached its quota.`} The cluster rejects new values until the alarm is disarmed.`
      : p`${b`Alarm: ${memberTextPart(e.subject)}’s data differs from the others’.`} The cluster rejects writes until the alarm is disarmed.`
  },
  defragmented: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} is defragmenting its db file.`} It rewrites the file without its free pages, and blocks reads meanwhile.`
      : p`${b`${memberTextPart(e.member)} has defragmented its db file.`} It copied the rows to a new file: ${humanBytes(e.before)} before, ${humanBytes(e.after)} now.${e.after < e.before ? '' : ' It had too few free pages to shrink.'}`,
} satisfies EventCaptionTable
