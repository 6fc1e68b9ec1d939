import type { StorageView } from '../../../model/frames/storage.ts'
import { boxCenter, clamp } from '../../graphics/geometry.ts'
import type { Transition } from '../../storage/choreography.ts'
import { elide, formatSize } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, truncateText, wrapText } from '../../graphics/text-width.ts'
import { findFetchedRevision } from './lookup.ts'
import { countDeletedRows, type Phase, type DbPicture } from './picture.ts'
import { formatRevision } from './pieces.ts'
import { findLeaf } from './tree-layout.ts'
import { WEIGHT } from '../../graphics/measures.ts'

/** The share of a phase in which its note fades in. */
const FADE_IN_SHARE = 0.15
/** The most pixels that a key or a value takes in a note. */
const MAX_QUOTE_WIDTH = { wide: 160, narrow: 58 }

/** Explains the phase under way, or else the state, in the gutter between the tree and the file. */
export function noteMarks(picture: DbPicture): readonly Mark[] {
  const { note: box, font } = picture.bands
  const { text, opacity } = pickNote(picture)
  const [headline = '', detail = ''] = text.split('\n')
  const leading = font.note + 3
  const room = Math.floor(box.height / leading)
  const lines = [headline, ...wrapText(detail, box.width, font.note, Math.max(1, room - 1))].slice(0, room)
  const { x, y } = boxCenter(box)
  return [
    shapeMark('db:note', '', { item: { kind: 'callout', text: `${headline} ${detail}`, box } }),
    ...lines.map((line, i) =>
      textMark(`db:note:${i}`, line, {
        x,
        y: y + (i - (lines.length - 1) / 2) * leading + BASELINE_EMS * font.note,
        size: font.note,
        opacity,
        ...(i === 0 ? { weight: WEIGHT.bold } : { fill: 'i3' }),
      }),
    ),
  ]
}

/** Returns a headline and a detail on two lines. A new note fades in. */
function pickNote(picture: DbPicture): { readonly text: string; readonly opacity: number } {
  const { transitions, view } = picture.blend
  const notes = [{ text: describeState(transitions[0]?.before ?? view, picture), opacity: 1 }]
  for (const transition of transitions)
    for (const [phase, progress] of transition.phases) {
      const text =
        phase === 'settle'
          ? describeState(transition.after, picture)
          : describePhase(phase, transition, picture)
      if (progress > 0 && text !== notes.at(-1)?.text)
        notes.push({ text, opacity: clamp(progress / FADE_IN_SHARE) })
    }
  return notes.at(-1) ?? { text: '', opacity: 0 }
}

function describePhase(phase: Phase, { before, after }: Transition<Phase>, picture: DbPicture): string {
  const { t } = picture.context
  const [was, is] = [before.db ?? picture.db, after.db ?? picture.db]
  const splits = is.leafCount > was.leafCount
  const compacts = countDeletedRows(before) > 0
  const sizes = { before: formatSize(was.bytes), size: formatSize(is.bytes) }
  switch (phase) {
    case 'crash':
      // A graceful stop commits the open transaction first.
      return was.pages.pending.length > 0 && is.pages.txid === was.pages.txid
        ? t('dbLostNote')
        : describeState(after, picture)
    case 'sweep':
    case 'shift':
      return describeState(after, picture)
    case 'restore':
      return t('restoreNote')
    case 'write':
      return t('writeNote')
    case 'full':
      return t(splits ? 'fullNote' : 'outgrowNote')
    case 'reshape':
      return t(splits ? 'splitNote' : compacts ? 'mergeNote' : 'outgrowNote')
    case 'copy':
      return t('copyNote')
    case 'switch':
      return t('switchNote', { page: is.pages.txid % 2 })
    case 'free':
      return compacts ? describeState(after, picture) : t('freeNote')
    case 'rebuild':
      return t('dbRebuildNote')
    case 'replace':
      return t('replaceNote', sizes)
    case 'index':
      return describeRead(after, 'dbIndexNote', picture)
    case 'descend':
      return describeRead(after, 'descendNote', picture)
  }
}

function describeState(view: StorageView, picture: DbPicture): string {
  const { t } = picture.context
  const { bytes, pages, depth, compacted } = view.db ?? picture.db
  if (view.memory === null) return t('dbDownNote')
  if (view.memory.read !== null) return describeRead(view, 'foundNote', picture)
  // Background writes get no note, or it would flicker.
  const isFollowed = picture.held.some(
    ({ db }) => db?.pages.txid === pages.txid && db.pages.pending.length > 0,
  )
  if (countDeletedRows(view) > 0) return t('sweepNote', { revision: compacted })
  if (isFollowed && pages.pending.length > 0) return t('writeNote')
  // A commit alone frees one page per level, and the root bucket's.
  if (compacted > 0 && pages.freeCount > depth + 1) return t('freePagesNote', { n: pages.freeCount })
  if (view.memory.hasNoSpaceAlarm) return t(bytes > view.memory.quotaBytes ? 'overQuotaNote' : 'alarmNote')
  if (picture.defragmented?.after === bytes)
    return t('replaceNote', { before: formatSize(picture.defragmented.before), size: formatSize(bytes) })
  return t(pages.tree[0]?.span === 0 ? 'inlineNote' : depth === 1 ? 'leafNote' : 'treeNote')
}

function describeRead(
  view: StorageView,
  note: 'dbIndexNote' | 'descendNote' | 'foundNote',
  { context: { t }, bands, db }: DbPicture,
): string {
  const { pages, rows, depth } = view.db ?? db
  const found = findFetchedRevision(view)
  const width = MAX_QUOTE_WIDTH[bands.isNarrow ? 'narrow' : 'wide']
  const key = elide(view.memory?.read?.key ?? '', width, bands.font.note)
  if (found === null) return t('notFoundNote', { key })
  const value = truncateText(rows.find((row) => row === found)?.value ?? '', width, bands.font.note)
  const facts = { key, value, revision: formatRevision(found) }
  if (note !== 'dbIndexNote' && findLeaf(pages, found) === undefined) return t('bufferedNote', facts)
  return t(note === 'descendNote' && depth === 1 ? 'searchLeafNote' : note, facts)
}
