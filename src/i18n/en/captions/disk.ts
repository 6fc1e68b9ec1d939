import { b, entryTextPart, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pathBaseName } from '../../captions/caption-data.ts'

export const diskCaptions = {
  'snapshot-taken': (e) =>
    p`${b`${memberTextPart(e.member)} takes a snapshot at entry ${entryTextPart(e.index, e.term)}.`} It has applied ${e.applied} entries since ${e.since === 0 ? p`the start` : p`its snapshot at ${e.since}`}.`,
  'snapshot-saved': (e) =>
    p`${b`${memberTextPart(e.member)}’s snapshot at entry ${entryTextPart(e.index, e.term)} is on disk.`} ${e.compacted === 0 ? 'It keeps its whole log in memory for now' : p`It compacts its in-memory log up to entry ${e.compacted}`}.`,
  'snapshot-sent': (e) =>
    p`${b`${memberTextPart(e.member)} sends ${memberTextPart(e.to)} a snapshot at entry ${entryTextPart(e.index, e.term)}.`} ${e.ahead === true ? p`${memberTextPart(e.to)} has acknowledged entries that the leader does not have` : p`The entries that ${memberTextPart(e.to)} needs were dropped: the leader’s log starts at ${e.first}`}.`,
  'snapshot-received': (e) =>
    p`${b`${memberTextPart(e.member)} receives ${memberTextPart(e.from)}’s snapshot at entry ${entryTextPart(e.index, e.term)}.`} It is saved next to the member’s own db until it is installed.`,
  'snapshot-restored': (e) =>
    p`${b`${memberTextPart(e.member)} installs the snapshot at entry ${entryTextPart(e.index, e.term)}.`} It replaces the member’s log and its key-value store, which is now at revision ${e.revision}.`,
  'wal-cut': (e) =>
    p`${b`${memberTextPart(e.member)} rotates its WAL.`} The last segment is full, so it opens ${codeTextPart(pathBaseName(e.path))}.`,
  purged: (e) =>
    p`${b`${memberTextPart(e.member)} purges ${codeTextPart(pathBaseName(e.path))}.`} Newer files have made it obsolete.`,
} satisfies EventCaptionTable
