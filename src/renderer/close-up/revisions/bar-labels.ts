/** The text on a bar: its value, its revision's dot, and its version. All of it is drawn around the bar's start. */
import type { RevisionRow } from '../../../model/frames/revisions.ts'
import { boxPath, circlePath, clamp, type Box } from '../../graphics/geometry.ts'
import { shapeMark, termFillColor, termLineColor, textMark, type Mark } from '../../graphics/mark.ts'
import { DASH, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { CROSS } from '../../shared/glyphs.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { measureBarStart } from './bar-start.ts'
import { measurePadding } from './grid.ts'
import { findLookedUp, styleOf, vacancyOpacity, type LivePiece, type RevisionsPicture } from './picture.ts'

/** The pixels that a label between two bars needs besides its font size. */
const LABEL_LEADING = 5
/** The width in pixels of a tombstone's cross, with the gap after it. */
const CROSS_WIDTH = 16

/** Returns whether a line of small text fits between a lane's bars and the next lane's. */
export function hasLabelRoom({ pose }: LivePiece<'lane'>, { regions }: RevisionsPicture): boolean {
  return pose.level - pose.height >= regions.font.small + LABEL_LEADING
}

/** Returns the pixels from the start of a bar to just after its dot. */
export function measureDotEnd(
  bar: LivePiece<'bar'>,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): number {
  return (drawDot(bar, lane, picture)?.end ?? 0) + 2
}

/** Draws the text of a bar that is `width` pixels wide so far. */
export function barLabelMarks(
  bar: LivePiece<'bar'>,
  width: number,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { laneKind } = picture.regions
  // In the history, a tombstone's name needs the dot's room.
  const dot = laneKind === 'history' && bar.row.value === null ? null : drawDot(bar, lane, picture)
  const x = dot?.end ?? measurePadding(lane.pose.width)
  const room = width - x - (laneKind === 'history' ? TEXT_MARGIN : 1)
  const label =
    bar.row.value === null
      ? drawTombstone(bar, x, room)
      : drawValue(bar, x, laneKind === 'index' ? 0 : room, lane, picture)
  const [from, to] = dot !== null && label.end === x ? [dot.start, dot.end] : [x - 2, label.end + 2]
  return [
    ...(dot?.marks ?? []),
    ...label.marks,
    ...(styleOf(bar, picture).isDoomed
      ? [shapeMark(`${bar.id}:strike`, `M${from} 0H${to}`, { stroke: 'i1', width: STROKE.regular })]
      : []),
    ...versionMarks(bar, { end: label.end, width }, lane, picture),
  ]
}

/** Strikes out a compacted value in `box`, the outline that its bar leaves behind. */
export function deletedValueMarks(
  bar: LivePiece<'bar'>,
  box: Box,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { id, row, exit } = bar
  const { indent, valueSize } = measureBarStart(lane, picture)
  const { text, size } = fitValue(row, box.width - indent - TEXT_MARGIN, valueSize, picture)
  const opacity = vacancyOpacity(bar) * clamp(3 * (exit?.progress ?? 0) - 2)
  if (text === '' || opacity <= 0) return []
  const [x, y] = [box.x + indent, lane.pose.y]
  const style = { x, y: y + BASELINE_EMS * size, anchor: 'start', size, mono: true, fill: 'i3' } as const
  const strike = `M-2 0h${estimateTextWidth(text, size, WEIGHT.regular, true) + 4}`
  return [
    textMark(`${id}:deleted`, text, { ...style, opacity }),
    shapeMark(`${id}:deleted:strike`, strike, { x, y, stroke: 'i3', width: STROKE.regular, opacity }),
  ]
}

/** Some marks on a bar, and the `x` at which the next can start. */
interface Label {
  readonly marks: readonly Mark[]
  readonly end: number
}

/** Draws a revision's number in a dot, which is a circle unless the number needs more room. A tombstone's is hollow. */
function drawDot(
  bar: LivePiece<'bar'>,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): (Label & { readonly start: number }) | null {
  const { dot } = measureBarStart(lane, picture)
  if (dot === null) return null
  const { id, row, hue } = bar
  const { font } = picture.regions
  const { dim, highlight, isDoomed } = styleOf(bar, picture)
  const [text, { height, inset }] = [String(row.main), dot]
  const measure = (size: number): number => estimateTextWidth(text, size, WEIGHT.bold, true)
  const fitsCircle = (size: number): boolean => Math.hypot(measure(size), 0.8 * size) < height - 1
  const size = height >= 1.7 * font.body && fitsCircle(font.title) ? font.body : font.small
  const width = fitsCircle(size) ? height : measure(size) + 2 * TEXT_MARGIN
  const start = fitsCircle(size) ? inset : 0
  const center = start + width / 2
  const d = fitsCircle(size)
    ? circlePath(height / 2, center)
    : boxPath({ x: start, y: -height / 2, width, height }, height)
  const isHollow = row.value === null || isDoomed
  const marks = [
    shapeMark(`${id}:dot`, d, {
      fill: isHollow ? 'bg0' : dim > 0.5 ? termFillColor(hue) : termLineColor(hue),
      stroke: highlight > 0.4 ? 'i1' : isHollow ? termLineColor(hue) : null,
      width: STROKE.strong,
      dash: isDoomed ? DASH.short : [],
    }),
    textMark(`${id}:revision`, text, {
      x: center,
      y: BASELINE_EMS * size,
      size,
      mono: true,
      weight: WEIGHT.bold,
      fill: isHollow || dim > 0.5 ? 'i2' : 'on-term',
    }),
  ]
  return { marks, start, end: start + width + Math.max(2, inset) }
}

/** Draws a delete as a cross, if `room` pixels from `x` are enough. */
function drawTombstone({ id }: LivePiece<'bar'>, x: number, room: number): Label {
  if (room < CROSS_WIDTH / 2) return { marks: [], end: x }
  const paint = { x: x + 4, scale: 1.25, stroke: 'i2', width: STROKE.regular, round: true } as const
  return { marks: [shapeMark(`${id}:tombstone`, CROSS, paint)], end: x + CROSS_WIDTH - TEXT_MARGIN }
}

function drawValue(
  bar: LivePiece<'bar'>,
  x: number,
  room: number,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): Label {
  const { id, row, enter } = bar
  const { valueSize } = measureBarStart(lane, picture)
  const { text, size, mono } =
    row.object === undefined
      ? fitValue(row, room, valueSize, picture)
      : fitChange(row, room, lane.pose.height, picture)
  // A new bar's value appears once the bar has grown enough for it.
  if (text === '' || (enter !== undefined && enter.progress < 1 && text.endsWith('…')))
    return { marks: [], end: x }
  const { dim, isDoomed } = styleOf(bar, picture)
  const isPale = dim > 0.5 || isDoomed
  const weight = isPale ? WEIGHT.regular : mono ? WEIGHT.bold : WEIGHT.medium
  const style = {
    x,
    y: BASELINE_EMS * size,
    anchor: 'start',
    size,
    mono,
    weight,
    fill: isPale ? 'i3' : 'i1',
  } as const
  return {
    marks: [textMark(`${id}:value`, text, style)],
    end: x + estimateTextWidth(text, size, weight, mono),
  }
}

interface BarText {
  readonly text: string
  readonly size: number
  readonly mono: boolean
}

/** Fits a value into `room` pixels of a bar. It first gets smaller, and then shorter. */
function fitValue(
  { value }: RevisionRow,
  room: number,
  usualSize: number,
  { regions }: RevisionsPicture,
): BarText {
  const text = value ?? ''
  const size = truncateText(text, room, usualSize, true) === text ? usualSize : regions.font.small
  return { text: room < size ? '' : truncateText(text, room, size, true), size, mono: true }
}

/** Picks the longest description of an object's change that fits into `room` pixels, or else a short one in small text. */
function fitChange(row: RevisionRow, room: number, height: number, picture: RevisionsPicture): BarText {
  const { small, body } = picture.regions.font
  const size = clamp(height / 2, small, body + 2)
  const texts = listChangeTexts(row, picture)
  const options = [
    ...texts.map((text) => ({ text, size })),
    ...texts.slice(-1).map((text) => ({ text, size: small })),
  ]
  const fitting = options.find((one) => estimateTextWidth(one.text, one.size, WEIGHT.medium) <= room - 2)
  return { text: '', size, ...fitting, mono: false }
}

/** Returns the texts that say how an application's object changed, longest first. Any other row has none. */
export function listChangeTexts(
  { object, value }: RevisionRow,
  { application, context }: RevisionsPicture,
): readonly string[] {
  if (object === undefined || value === null) return []
  return application?.describeRevision(object, context.t.lang).labels ?? []
}

/** States the version of the selected key, and names a tombstone: below the bar, or else after its text. */
function versionMarks(
  { id, row }: LivePiece<'bar'>,
  { end, width }: { readonly end: number; readonly width: number },
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { context, key, regions } = picture
  const { font, laneKind } = regions
  const isSelected = laneKind !== 'index' && row.key === key
  if (row.value !== null && (!isSelected || row.object !== undefined)) return []
  // In the key index, a read's arrow takes the place of a tombstone's name.
  if (laneKind === 'index' && picture.all('request').some((read) => findLookedUp(read, picture)?.id === id))
    return []
  const versions = [context.t('version', { n: row.version }), `v${row.version}`]
  const tombstones = [
    ...(laneKind === 'history' && !isSelected ? [] : [context.t('tombstone')]),
    context.t('deletedRow'),
  ]
  const texts = row.value === null ? tombstones : versions
  const style = { size: font.small, fill: 'i2' } as const
  if ((!isSelected && laneKind !== 'objects') || !hasLabelRoom(lane, picture)) {
    const [x, y] = [end + TEXT_MARGIN, BASELINE_EMS * font.small]
    return fittingLabel(`${id}:version`, texts, width - x - (row.value === null ? 0 : TEXT_MARGIN), {
      ...style,
      x,
      y,
    })
  }
  // It leaves room for the link to the row.
  const padding = measurePadding(lane.pose.width)
  const x = regions.hasRows ? measureBarStart(lane, picture).anchor + TEXT_MARGIN : padding
  return fittingLabel(`${id}:version`, texts, width - x + padding + 1, {
    ...style,
    x,
    y: lane.pose.height / 2 + font.small + 1,
  })
}
