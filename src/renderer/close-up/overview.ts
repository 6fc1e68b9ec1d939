/** The Inside tab: the drawings of the other close-ups, small, with memory above and the disk below. */
import { scaleBand } from 'd3'

import type { StoragePart } from '../../model/frames/storage.ts'
import { boxAround, boxCenter, boxPath, clamp, type Box, type Point } from '../graphics/geometry.ts'
import {
  listDrawnItems,
  shapeMark,
  textMark,
  transformMarks,
  withRole,
  type Mark,
  type TextMark,
} from '../graphics/mark.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import type { CloseUpSpace } from '../layout/close-up-layout.ts'
import { fittingLabel } from '../storage/piece-marks.ts'
import type { CloseUpInput } from './input.ts'
import { keyStoreMarks } from './revisions/revisions-close-up.ts'
import { logAndWalMarks } from './wal/wal-close-up.ts'

type Medium = 'memory' | 'disk'

/** The structures on each medium, from left to right. */
const PARTS = { memory: ['log', 'index'], disk: ['wal', 'db'] } as const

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
  readonly headingOf: (column: number) => Box
  readonly drawingOf: (column: number) => Box
}

/** Draws all four structures of a member. */
export function overviewMarks({ context, space, steps }: CloseUpInput): readonly Mark[] {
  // The drawings' handles can be dragged only in their own views.
  const inside = context.inside && { ...context.inside, canAct: false }
  const input = { context: { ...context, inside }, space, steps }
  const [memory, disk] = layoutBands(space)
  const index = memory.drawingOf(1)
  const log = limitHeight(memory.drawingOf(0), MAX_HEIGHT.log)
  const rows = limitHeight(disk.drawingOf(1), MAX_HEIGHT.rows)
  const logAndWal = logAndWalMarks(input, { log, files: disk.drawingOf(0) })
  const findEntry = (wanted: number): Point => {
    const cell = listDrawnItems(logAndWal).find(
      ({ kind, entry }) => kind === 'entry' && entry?.index === wanted,
    )
    return boxCenter(cell?.box ?? log)
  }
  return [
    ...bandMarks(memory, input),
    ...bandMarks(disk, input),
    ...applyMarks(log, index, input),
    ...logAndWal,
    ...keyStoreMarks(input, { index, rows }, findEntry),
    // The lines from the index to the rows pass behind the db's heading.
    ...[memory, disk].flatMap((band) =>
      PARTS[band.medium].flatMap((part, column) => headingMarks(part, band.headingOf(column), band, input)),
    ),
  ]
}

/** Returns the middle of a box, at most `most` pixels high. */
function limitHeight(box: Box, most: number): Box {
  return boxAround(boxCenter(box), box.width, Math.min(box.height, most))
}

function layoutBands({ area, isNarrow }: CloseUpSpace): readonly [Band, Band] {
  const isLabeled = area.height >= MIN_LABELED_HEIGHT
  const padding = clamp(area.height / 30 - 3, 2, 12)
  const [labelHeight, headingHeight] = [isLabeled ? 14 + padding : 0, 17 + padding]
  const [inset, gap] = isNarrow ? [0, 18] : [8, 60]
  const columns = scaleBand([0, 1], [area.x + inset, area.x + area.width - inset + gap])
  const chrome = labelHeight + headingHeight + padding
  const room = area.height - 2 * chrome - padding
  const place = (medium: Medium, y: number, height: number): Band => {
    const rowAt =
      (top: number, rowHeight: number) =>
      (column: number): Box => ({
        x: columns(column) ?? 0,
        y: y + top,
        width: columns.step() - gap,
        height: rowHeight,
      })
    return {
      medium,
      box: { x: area.x - 5, y, width: area.width + 10, height: chrome + height },
      label: isLabeled ? { x: area.x + inset, y: y + 3, width: area.width, height: labelHeight } : null,
      headingOf: rowAt(labelHeight, headingHeight),
      drawingOf: rowAt(labelHeight + headingHeight, height),
    }
  }
  const memory = place('memory', area.y, Math.round(MEMORY_SHARE * room))
  return [memory, place('disk', area.y + memory.box.height + padding, Math.round((1 - MEMORY_SHARE) * room))]
}

/** Draws a medium's background and its name. Memory turns red while the member is down. */
function bandMarks({ medium, box, label }: Band, { context, space, steps }: CloseUpInput): readonly Mark[] {
  const view = steps.at(-1)?.view
  const isLost = medium === 'memory' && view?.memory === null
  const { stopping = 1, starting = 1 } = context.motion.of(view?.member ?? '')
  const loss = medium === 'disk' ? 0 : isLost ? stopping : 1 - starting
  const isUnsafe = medium === 'disk' && view?.ignoresFsync === true
  const note = context.t(isLost ? 'memoryEmpty' : isUnsafe ? 'fsyncOff' : `${medium}Note`)
  const outline = boxPath(box, RADIUS.large)
  const style = { size: space.minFontSize, fill: isLost || isUnsafe ? 'bad' : 'i2', halo: null } as const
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
    ...(label === null ? [] : titleMarks(`inside:${medium}`, context.t(`${medium}Name`), note, label, style)),
  ]
}

function headingMarks(
  part: StoragePart,
  box: Box,
  { medium, label }: Band,
  { context: { t }, space }: CloseUpInput,
): readonly Mark[] {
  const id = `inside:${part}`
  const text = t(`inside ${part}`)
  const size = label === null ? space.minFontSize : space.isNarrow ? FONT_SIZE.body : FONT_SIZE.label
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
        { size, fill: 'i1', halo: medium === 'disk' ? 'bg0' : null },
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
): readonly Mark[] {
  const y = boxCenter(line).y + BASELINE_EMS * size
  const indent = estimateTextWidth(title, size, WEIGHT.bold) + size / 2
  return [
    textMark(`${id}:title`, title, { x: line.x, y, size, fill, anchor: 'start', weight: WEIGHT.bold }),
    ...fittingLabel(`${id}:note`, [note], line.width - indent, {
      x: line.x + indent,
      y,
      size: Math.min(size, FONT_SIZE.body),
      halo,
      fill: 'i2',
    }),
  ]
}

/** Draws the arrow from the Raft log to the key index. */
function applyMarks(log: Box, index: Box, { context, space }: CloseUpInput): readonly Mark[] {
  const gap = index.x - log.x - log.width
  const reach = gap / 2 - 5 - gap / 20
  const marks = [
    shapeMark('inside:apply', `M${-reach} 0H${reach}m-5-4l5 4l-5 4`, {
      stroke: 'i3',
      width: STROKE.regular,
      round: true,
    }),
    ...fittingLabel('inside:apply:label', [context.t('apply')], gap, {
      y: -9,
      anchor: 'middle',
      size: space.minFontSize,
      fill: 'i2',
    }),
  ]
  return transformMarks(marks, { x: index.x - gap / 2, y: boxCenter(log).y })
}
