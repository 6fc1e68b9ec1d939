import { b, entryTextPart, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { termPart } from '../phrases.ts'
import { pathBaseName } from '../../captions/caption-data.ts'

export const diskCaptions = {
  'snapshot-taken': (e) =>
    p`${b`${memberTextPart(e.member)} takes a snapshot`} at entry ${entryTextPart(e.index, e.term)}: ${e.applied} entries were applied since ${e.since === 0 ? p`the start` : p`the one at ${e.since}`}.`,
  'snapshot-saved': (e) => {
    const head = b`${memberTextPart(e.member)}’s snapshot at ${entryTextPart(e.index, e.term)} is on disk`
    return e.compacted === 0
      ? p`${head}; its log keeps all its entries for now.`
      : p`${head}: its log in memory lets go of the entries up to ${e.compacted}.`
  },
  'snapshot-sent': (e) =>
    e.ahead === true
      ? p`${b`${memberTextPart(e.member)} sends ${memberTextPart(e.to)} its whole state`}: ${memberTextPart(e.to)} has confirmed entries that the leader’s log does not have. The snapshot is at ${entryTextPart(e.index, e.term)}.`
      : p`${b`${memberTextPart(e.member)} sends ${memberTextPart(e.to)} its whole state`}: what ${memberTextPart(e.to)} needs next is no longer in the log, which begins at ${e.first}. The snapshot is at ${entryTextPart(e.index, e.term)}.`,
  'snapshot-received': (e) =>
    p`${b`${memberTextPart(e.member)} has ${memberTextPart(e.from)}’s snapshot on its disk`}, at entry ${entryTextPart(e.index, e.term)}, beside its own key space.`,
  'snapshot-restored': (e) =>
    p`${b`${memberTextPart(e.member)} starts over from the snapshot`} at entry ${entryTextPart(e.index, e.term)} of ${termPart(e.term)}: revision ${e.revision}. What its own log held before is gone.`,
  'wal-cut': (e) =>
    p`${b`${memberTextPart(e.member)} begins a new WAL segment`}, ${codeTextPart(pathBaseName(e.path))}: the last one is full.`,
  purged: (e) =>
    p`${b`${memberTextPart(e.member)} removes ${codeTextPart(pathBaseName(e.path))}`}: newer files make it superfluous.`,
} satisfies EventCaptionTable
