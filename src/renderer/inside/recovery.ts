/** A featured recovery: the last few entries as large cards, in memory and directly below that in the WAL. */
import { easeCubicInOut } from 'd3'

import type { TermAndIndex } from '../../model/raft-state.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxAround, boxPath, clamp, lerp, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, termLineColor, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { FONT_SIZE, NARROW_STAGE_WIDTH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { entryLines } from '../shared/entry-text.ts'
import { findPhase } from '../storage/choreography.ts'
import { factLabel, fadeInOut, slotMarks } from '../storage/piece-marks.ts'
import { pieceCellMarks, type Interior } from './overview-marks.ts'
import type { Quadrants } from './quadrants.ts'
import type { LivePiece } from './transitions.ts'

/** The size in pixels of a card at scale 1, and the gap between two. */
const CARD = { width: 72, height: 58, gap: 7 }
/** The number of entries before the featured one, and their size and opacity relative to it. */
const EARLIER = { wide: 4, narrow: 2, scale: 0.62, opacity: 0.6 }
/** The parts of a replay in which the earlier entries set off, and in which the featured one rises. */
const EARLIER_START: Interval = { from: 0, to: 0.35 }
const FEATURED_RISE: Interval = { from: 0.5, to: 1 }
/** The share of a replay that an earlier entry takes to rise. */
const RISE_SHARE = 0.25
const LOST_LABEL_FADE_IN: Interval = { from: 2 / 3, to: 1 }
const UP_ARROW = 'M0 16V-16M-9-6L0-16L9-6'

/** Lays out the two rows. A card's `back` is the number of entries by which it precedes the featured one. */
function measureRecovery({ box, dividerY, isNarrow }: Quadrants) {
  const count = box.width < NARROW_STAGE_WIDTH ? EARLIER.narrow : EARLIER.wide
  const size = isNarrow ? 16 : 22
  const half = box.y + box.height - dividerY
  const pitch = CARD.width + CARD.gap
  const large = Math.min(
    (half - 3 * size - 16) / CARD.height,
    (box.width - 64) / pitch / (1 + count * EARLIER.scale),
  )
  const small = Math.max(1, EARLIER.scale * large)
  const width = pitch * (large + count * small)
  const middle = box.x + box.width / 2
  const offset = half / 2 + 0.7 * size
  return {
    count,
    size,
    memoryY: dividerY - offset,
    tray: boxAround({ x: middle, y: dividerY + offset }, width + 12, large * CARD.height + 24),
    diskY: dividerY + offset,
    placeCard: (back: number) => ({
      x: middle + width / 2 - pitch * (back === 0 ? large / 2 : large + (back - 0.5) * small),
      scale: back === 0 ? large : small,
    }),
  }
}

/** Draws both rows and their labels. `darkness` runs from 0 while the member is up to 1 while it is down. */
export function recoveryMarks(interior: Interior, darkness: number): readonly Mark[] {
  const { context, quadrants, blend } = interior
  const { count, size, memoryY, diskY, tray, placeCard } = measureRecovery(quadrants)
  const featured = context.emphasis.entry ?? 0
  // A restart does not replay what a snapshot covers, so those entries would look lost.
  const first = Math.max(featured - count, (blend.view.wal.snapshot?.index ?? 0) + 1)
  const isShown = ({ index }: TermAndIndex): boolean => index <= featured && index >= first
  const replayed = findPhase(blend, 'replay')?.progress ?? 1
  /** Draws a card at a `depth` from 0 in memory to 1 on disk. */
  const place = (piece: LivePiece<'entry' | 'record'>, back: number, depth: number, shown: number) => {
    const { x, scale } = placeCard(back)
    const left = 1 - (piece.exit?.transition.phases.get(piece.exit.phase) ?? 0)
    return transformMarks(cardMarks(piece, back === 0, interior), {
      x,
      y: lerp(memoryY, diskY, depth),
      scale: scale * lerp(0.5, 1, left),
      opacity: shown * clamp(1.5 * left - 0.5) * (back === 0 ? 1 : EARLIER.opacity),
    })
  }
  const records = blend
    .all('record')
    .filter(({ record }) => record.type === 'entry' && !record.isOverwritten && isShown(record))
  const entries = blend.all('entry').flatMap((piece) => {
    if (!isShown(piece.entry)) return []
    const back = featured - piece.entry.index
    if (piece.enter?.phase !== 'replay') return place(piece, back, 0, piece.enter?.progress ?? 1)
    const from = lerp(EARLIER_START.to, EARLIER_START.from, back / count)
    const risen = progressIn(back === 0 ? FEATURED_RISE : { from, to: from + RISE_SHARE }, replayed)
    return place(piece, back, 1 - easeCubicInOut(risen), clamp(8 * risen))
  })
  const written = records.find(({ record }) => record.index === featured)
  const syncing = written === undefined || written.exit ? 0 : clamp(20 * (1 - depthOf(written)))
  const { x, scale } = placeCard(0)
  const style = { x: quadrants.logX, size, weight: WEIGHT.bold, fill: 'i1' } as const
  return [
    shapeMark('wal:tray', boxPath(tray, RADIUS.large), { fill: 'bg2', stroke: 'i1', width: STROKE.regular }),
    ...slotMarks('wal:slot', boxAround({ x, y: diskY }, scale * CARD.width, scale * CARD.height), 1),
    ...factLabel('memory:name', [context.t('memoryName')], Infinity, {
      ...style,
      y: quadrants.dividerY - 0.5 * size,
    }),
    ...factLabel(
      'disk:name',
      [context.t(count === EARLIER.wide ? 'walOnDisk' : 'walOnDiskBrief')],
      Infinity,
      {
        ...style,
        y: quadrants.dividerY + 1.25 * size,
      },
    ),
    ...factLabel('memory:empty', [context.t('memoryLost')], Infinity, {
      ...style,
      x: tray.x + tray.width / 2,
      y: memoryY + 0.7 * size,
      anchor: 'middle',
      size: 2 * size,
      fill: 'bad',
      opacity: progressIn(LOST_LABEL_FADE_IN, darkness),
    }),
    ...records.flatMap((piece) =>
      place(piece, featured - piece.record.index, depthOf(piece), clamp(20 * depthOf(piece))),
    ),
    ...entries,
    ...crossingMarks('wal:fsync', 'fsync', 180, syncing * (written?.enter?.progress ?? 1), quadrants),
    ...crossingMarks('wal:replay', context.t('replay'), 0, fadeInOut(replayed, 20), quadrants),
  ]
}

/** Returns how far a record has come from memory to disk, from 0 to 1. Only its fsync takes it there. */
function depthOf({ pose, enter }: LivePiece<'record'>): number {
  return (1 - clamp(pose.hatch)) * (enter?.progress ?? 1)
}

/** Draws an entry or its record around the origin. */
function cardMarks(
  piece: LivePiece<'entry' | 'record'>,
  isFeatured: boolean,
  { context, blend: { view } }: Interior,
): readonly Mark[] {
  const isEntry = piece.kind === 'entry'
  const { index, term } = isEntry ? piece.entry : piece.record
  const entry = isEntry ? piece.entry : context.entryAt(index, term, view.member)
  const text = String(index)
  const cell = pieceCellMarks(
    piece.id,
    { ...piece.pose, ...CARD },
    term,
    [text, ...(entry === undefined ? [] : entryLines(entry, context.t))],
    piece.exit
      ? null
      : { kind: isEntry ? 'entry' : 'wal-record', member: view.member, text, entry: { index, term } },
  )
  const outline = boxPath(boxAround(ORIGIN, CARD.width, CARD.height), RADIUS.large)
  return isFeatured
    ? [
        ...cell,
        shapeMark(`${piece.id}:outline`, outline, { stroke: termLineColor(term), width: STROKE.strong }),
      ]
    : cell
}

/** Names what carries entries across the line, beside the featured card's path. The arrow points up at a `rotate` of 0. */
function crossingMarks(id: string, text: string, rotate: number, opacity: number, quadrants: Quadrants) {
  const { size, placeCard } = measureRecovery(quadrants)
  const card = placeCard(0)
  const width = estimateTextWidth(text, FONT_SIZE.body, WEIGHT.bold) + 36
  const marks = [
    shapeMark(id, boxPath(boxAround(ORIGIN, width, 28), 14), { fill: 'i1' }),
    shapeMark(`${id}:arrow`, UP_ARROW, {
      x: 15 - width / 2,
      scale: 0.5,
      rotate,
      stroke: 'bg0',
      width: 4,
      round: true,
    }),
    textMark(`${id}:label`, text, {
      x: 8,
      y: BASELINE_EMS * FONT_SIZE.body,
      weight: WEIGHT.bold,
      fill: 'bg0',
    }),
  ]
  const scale = size / FONT_SIZE.body
  const x = card.x - (card.scale * (CARD.width + CARD.gap) + scale * width) / 2
  return transformMarks(marks, { x, y: quadrants.dividerY, scale, opacity })
}
