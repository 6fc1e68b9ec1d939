/** The Inside tab: the drawings of the other close-ups, small, with memory above and the disk below. */
import { scaleBand, scaleLinear } from 'd3'

import type { StoragePart } from '../../model/frames/storage.ts'
import { overlaps, boxAround, boxCenter, boxPath, clamp, type Box, type Point } from '../graphics/geometry.ts'
import {
  textBox,
  listDrawnItems,
  shapeMark,
  textMark,
  transformMarks,
  withRole,
  type Mark,
  type TextMark,
} from '../graphics/mark.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { TEXT_MARGIN, type CloseUpSpace } from '../layout/close-up-layout.ts'
import { fittingLabel } from '../storage/piece-marks.ts'
import type { CloseUpInput } from './input.ts'
import { HANDLE_HEIGHT } from './revisions/regions.ts'
import { keyStoreMarks } from './revisions/revisions-close-up.ts'
import { logAndWalMarks } from './wal/wal-close-up.ts'

type Medium = 'memory' | 'disk'

const COLUMN_OF: Readonly<Record<StoragePart, number>> = { log: 0, wal: 0, index: 1, db: 1 }
/** Maps the area's width to the gap between the columns, in pixels. */
const toGap = scaleLinear([290, 370, 700], [12, 18, 56]).clamp(true)

/** In a lower area, in pixels, the headings name the medium, which then has no line of its own. */
const MIN_LABELED_HEIGHT = 240
/** The share of the drawings' height that memory gets. */
const MEMORY_SHARE = 0.38
/** The most pixels of height for the Raft log's cells and the db's rows. */
const MAX_HEIGHT = { log: 60, rows: 76 }
/** The pixels at the end of a heading that are left for the page's zoom icon. */
const ICON_WIDTH = 20

/** A medium's place, in stage pixels. */
interface Band {
  readonly medium: Medium
  readonly box: Box
  /** The line that names the medium. Null in a low area. */
  readonly label: Box | null
  readonly headingOf: (part: StoragePart) => Box
  readonly drawingOf: (part: StoragePart) => Box
}

/** Draws all four structures of a member. */
export function overviewMarks(input: CloseUpInput): readonly Mark[] {
  const [memory, disk] = layoutBands(input.space)
  const index = memory.drawingOf('index')
  const log = limitHeight(memory.drawingOf('log'), MAX_HEIGHT.log)
  const db = disk.drawingOf('db')
  const rows = limitHeight({ ...db, height: db.height - HANDLE_HEIGHT }, MAX_HEIGHT.rows)
  const logAndWal = logAndWalMarks(input, log, disk.drawingOf('wal')).map(standForEntry)
  const findEntry = (wanted: number): Point => {
    const cell = listDrawnItems(logAndWal).find(
      ({ kind, entry }) => kind === 'entry' && entry?.index === wanted,
    )
    return boxCenter(cell?.box ?? log)
  }
  const heading = headingMarks('db', disk, input)
  const store = keyStoreMarks(input, { index, rows, heading }, findEntry)
  return [
    ...bandMarks(memory, input),
    ...bandMarks(disk, input),
    ...headingMarks('log', memory, input),
    ...headingMarks('index', memory, input),
    ...headingMarks('wal', disk, input),
    ...applyMarks(log, index, input),
    ...logAndWal,
    ...store,
    ...heading,
    ...unflushedMarks(store, rows, input),
  ]
}

/** Makes a WAL record stand for its entry, and not for its bytes, so that selecting it outlines the write in all four places. */
function standForEntry(mark: Mark): Mark {
  return mark.item?.record === undefined ? mark : { ...mark, item: { ...mark.item, record: undefined } }
}

/** Labels the newest row while it is hatched, because it is drawn on the disk and a crash would still lose it. */
function unflushedMarks(
  store: readonly Mark[],
  rows: Box,
  { context, space, steps }: CloseUpInput,
): readonly Mark[] {
  const size = space.font.small
  const newest = steps.at(-1)?.view.db?.rows.at(-1)
  const y = rows.y + rows.height + size + 2
  if (newest?.isCommitted !== false) return []
  const row = store.findLast(({ item }) => item?.kind === 'db-row' && item.revision === newest.main)
  if (row === undefined) return []
  const text = context.t('notFlushed')
  const width = estimateTextWidth(text, size)
  const x = Math.min(row.x, rows.x + rows.width - width / 2)
  // The compaction's label is on the same line.
  if (
    store.some(
      (mark) => mark.kind === 'text' && overlaps(textBox(mark), boxAround({ x, y }, width + size, size)),
    )
  )
    return []
  return withRole('db', [
    textMark('inside:unflushed', text, { x, y, size, fill: 'i2', opacity: row.opacity }),
  ])
}

/** Returns how far memory is lost, from 0 while the member runs to 1 while it is down. */
function measureLoss({ context, steps }: CloseUpInput): number {
  const view = steps.at(-1)?.view
  const { stopping = 1, starting = 1 } = context.motion.of(view?.member ?? '')
  return view?.memory === null ? stopping : 1 - starting
}

/** Returns the middle of a box, at most `most` pixels high. */
function limitHeight(box: Box, most: number): Box {
  return boxAround(boxCenter(box), box.width, Math.min(box.height, most))
}

function layoutBands({ area, isNarrow }: CloseUpSpace): readonly [Band, Band] {
  const isLabeled = area.height >= MIN_LABELED_HEIGHT
  const padding = clamp(area.height / 30 - 3, 2, 12)
  const [labelHeight, headingHeight] = [isLabeled ? 14 + padding : 0, 17 + padding]
  const [inset, gap] = [isNarrow ? 0 : 8, toGap(area.width)]
  const columns = scaleBand([0, 1], [area.x + inset, area.x + area.width - inset + gap])
  const chrome = labelHeight + headingHeight + padding
  const room = area.height - 2 * chrome - padding
  const place = (medium: Medium, y: number, height: number): Band => {
    const rowAt =
      (top: number, rowHeight: number) =>
      (part: StoragePart): Box => ({
        x: columns(COLUMN_OF[part]) ?? 0,
        y: y + top,
        width: columns.step() - gap,
        height: rowHeight,
      })
    return {
      medium,
      box: { x: area.x - TEXT_MARGIN, y, width: area.width + 2 * TEXT_MARGIN, height: chrome + height },
      label: isLabeled ? { x: area.x + inset, y: y + 3, width: area.width, height: labelHeight } : null,
      headingOf: rowAt(labelHeight, headingHeight),
      drawingOf: rowAt(labelHeight + headingHeight, height),
    }
  }
  const memory = place('memory', area.y, Math.round(MEMORY_SHARE * room))
  return [memory, place('disk', area.y + memory.box.height + padding, Math.round((1 - MEMORY_SHARE) * room))]
}

/** Draws a medium's background and its name. Memory turns red while the member is down. */
function bandMarks({ medium, box, label }: Band, input: CloseUpInput): readonly Mark[] {
  const { context, space, steps } = input
  const view = steps.at(-1)?.view
  const isLost = medium === 'memory' && view?.memory === null
  const loss = medium === 'disk' ? 0 : measureLoss(input)
  const isUnsafe = medium === 'disk' && view?.ignoresFsync === true
  const note = context.t(isLost ? 'memoryEmpty' : isUnsafe ? 'fsyncOff' : `${medium}Note`)
  const outline = boxPath(box, RADIUS.large)
  const style = { size: space.font.small, fill: isLost || isUnsafe ? 'bad' : 'i2', halo: null } as const
  return [
    shapeMark(
      `inside:${medium}`,
      outline,
      medium === 'memory' ? { fill: 'bg2', stroke: 'l3', dash: DASH.short } : { fill: 'bg0', stroke: 'l3' },
    ),
    ...(loss > 0
      ? [
          shapeMark('inside:loss', outline, {
            fill: 'bad-fill',
            stroke: 'bad',
            dash: DASH.short,
            opacity: loss,
          }),
        ]
      : []),
    ...(label === null
      ? []
      : titleMarks(`inside:${medium}`, context.t(`${medium}Name`), note, label, style, style.size)),
  ]
}

function headingMarks(
  part: StoragePart,
  { medium, label, headingOf }: Band,
  { context: { t }, space }: CloseUpInput,
): readonly Mark[] {
  const [id, box] = [`inside:${part}`, headingOf(part)]
  const text = t(`inside ${part}`)
  const size = label === null ? space.font.small : space.font.body
  const note = t(label === null ? `inside ${medium}` : `inside ${part} note`)
  return [
    shapeMark(id, '', { item: { kind: 'heading', part, text, box } }),
    ...withRole(
      part,
      titleMarks(
        id,
        text,
        note,
        { ...box, width: box.width - ICON_WIDTH },
        { size, fill: 'i1', halo: part === 'db' ? 'bg0' : null },
        space.font.small,
      ),
    ),
  ]
}

/** Draws a title at the start of a line, and a note after it if that fits. */
function titleMarks(
  id: string,
  title: string,
  note: string,
  line: Box,
  { size, fill, halo }: Pick<TextMark, 'size' | 'fill' | 'halo'>,
  noteSize: number,
): readonly Mark[] {
  const y = boxCenter(line).y + BASELINE_EMS * size
  const indent = estimateTextWidth(title, size, WEIGHT.bold) + size / 2
  return [
    textMark(`${id}:title`, title, { x: line.x, y, size, fill, anchor: 'start', weight: WEIGHT.bold }),
    ...fittingLabel(`${id}:note`, [note], line.width - indent, {
      x: line.x + indent,
      y,
      size: noteSize,
      halo,
      fill: 'i2',
    }),
  ]
}

/** Draws the arrow from the Raft log to the key index. */
function applyMarks(log: Box, index: Box, input: CloseUpInput): readonly Mark[] {
  const { context, space } = input
  const gap = index.x - log.x - log.width
  const reach = Math.max(4, 0.45 * gap - 3)
  const marks = [
    shapeMark('inside:apply', `M${-reach} 0H${reach}m-5-4l5 4l-5 4`, {
      stroke: 'i3',
      width: STROKE.regular,
      round: true,
    }),
    ...fittingLabel('inside:apply:label', [context.t('apply')], gap - 6, {
      y: -9,
      anchor: 'middle',
      size: space.font.small,
      fill: 'i2',
    }),
  ]
  return transformMarks(marks, { x: index.x - gap / 2, y: boxCenter(log).y, opacity: 1 - measureLoss(input) })
}
