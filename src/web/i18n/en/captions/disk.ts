import { b, entryPart, codePart, memberPart, p, type EventCaptionTable } from '../../text-part.ts'
import { termPart } from '../phrases.ts'
import { baseName } from '../../captions/caption-data.ts'

export const diskCaptions = {
  'snapshot-taken': (e) =>
    p`${b`${memberPart(e.member)} takes a snapshot`} at entry ${entryPart(e.index, e.term)}: ${e.applied} entries were applied since ${e.since === 0 ? p`the start` : p`the one at ${e.since}`}.`,
  'snapshot-saved': (e) => {
    const head = b`${memberPart(e.member)}’s snapshot at ${entryPart(e.index, e.term)} is on disk`
    return e.compacted === 0
      ? p`${head}; its log keeps all its entries for now.`
      : p`${head}: its log in memory lets go of the entries up to ${e.compacted}.`
  },
  'snapshot-sent': (e) =>
    e.ahead === true
      ? p`${b`${memberPart(e.member)} sends ${memberPart(e.to)} its whole state`}: ${memberPart(e.to)} has confirmed entries that the leader’s log does not have. The snapshot is at ${entryPart(e.index, e.term)}.`
      : p`${b`${memberPart(e.member)} sends ${memberPart(e.to)} its whole state`}: what ${memberPart(e.to)} needs next is no longer in the log, which begins at ${e.first}. The snapshot is at ${entryPart(e.index, e.term)}.`,
  'snapshot-received': (e) =>
    p`${b`${memberPart(e.member)} has ${memberPart(e.from)}’s snapshot on its disk`}, at entry ${entryPart(e.index, e.term)}, beside its own key space.`,
  'snapshot-restored': (e) =>
    p`${b`${memberPart(e.member)} starts over from the snapshot`} at entry ${entryPart(e.index, e.term)} of ${termPart(e.term)}: revision ${e.revision}. What its own log held before is gone.`,
  'wal-cut': (e) =>
    p`${b`${memberPart(e.member)} begins a new WAL segment`}, ${codePart(baseName(e.path))}: the last one is full.`,
  purged: (e) =>
    p`${b`${memberPart(e.member)} removes ${codePart(baseName(e.path))}`}: newer files make it superfluous.`,
} satisfies EventCaptionTable
