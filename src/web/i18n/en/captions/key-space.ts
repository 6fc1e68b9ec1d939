import { humanBytes } from '../../../../base/human-bytes.ts'
import { b, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize } from '../phrases.ts'

export const keySpaceCaptions = {
  'lease-expired': (e) =>
    p`${b`Lease ${codeTextPart(e.lease)} has run out`}: ${memberTextPart(e.member)} has counted its ${e.ttl} s and seen no renewal. It asks all to revoke it${e.keys === 0 ? '' : pluralize(e.keys, ', and its key goes with it', `, and its ${e.keys} keys go with it`)}.`,
  compacted: (e) =>
    p`${b`The key space is compacted at revision ${e.revision}`}${e.auto ? p`, as ${memberTextPart(e.member)} does by itself` : ''}: reads of earlier revisions are refused from now on.`,
  'leases-restarted': (e) =>
    p`${b`${memberTextPart(e.member)} gives ${pluralize(e.leases, 'a lease its', `${e.leases} leases their`)} whole time again`}: only a leader counts it, and a new one starts over.`,
  alarm: (e) => {
    if (e.subject === '')
      return e.raised
        ? p`${b`Alarm: the members’ data differ.`} Until it is disarmed, no write is taken.`
        : p`${b`The alarm is switched off`}${e.left === 0 ? ': members take new values again' : ', another one is still on'}.`
    if (!e.raised)
      return p`${b`The alarm of ${memberTextPart(e.subject)} is switched off`}${e.left === 0 ? ': members take new values again' : ', another one is still on'}.`
    return e.alarm === 'NOSPACE'
      ? p`${b`Alarm: the file db of ${memberTextPart(e.subject)} has reached its quota.`} No member takes new values until it is disarmed.`
      : p`${b`Alarm: the data of ${memberTextPart(e.subject)} differ from the others’.`} Until it is disarmed, no write is taken.`
  },
  defragmented: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} rewrites its db file`}, without the free room in it: until that is done, reads there wait.`
      : p`${b`${memberTextPart(e.member)} has defragmented its file db`}: ${humanBytes(e.before)} before, ${humanBytes(e.after)} now.`,
} satisfies EventCaptionTable
