import { easeCubicInOut } from 'd3'

import { progressIn, type Interval } from '../../graphics/animation.ts'
import { boxCenter, boxPath, lerp, lerpPoint, ORIGIN, type Point } from '../../graphics/geometry.ts'
import {
  factLabel,
  fadeInOut,
  fileNameMarks,
  fittingLabel,
  shortenFileName,
  tokenMarks,
} from '../../storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import type { Tray, WalPicture } from './picture.ts'
import { FLAG_LABEL_HEIGHT } from './pieces.ts'
import { isSpotlight } from '../../shared/emphasis.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

/** The parts of the naming phase: the zeros appear, and then the sequence number and the index fly in. */
const ZEROS_FADE_IN: Interval = { from: 0, to: 0.1 }
const FLIGHTS: readonly [Interval, Interval] = [
  { from: 0.05, to: 0.38 },
  { from: 0.4, to: 0.95 },
]
const TRAVEL: Interval = { from: 0.55, to: 0.88 }
const LANDING: Interval = { from: 0.85, to: 1 }
/** A number's label before it travels: its scale, its place as a share of the tray's height, and its distance from the write head. */
const [LABEL_SCALE, LABEL_DEPTH, LABEL_CLEARANCE_EMS] = [1.5, 0.62, 7]

/** The pixels below the preallocated file. */
const BOTTOM_GAP = 12

/** Returns how far a new segment has been named, from 0 to 1. */
export function namingProgress({ enter }: Tray): number {
  return enter?.phase === 'rotate' ? (enter.transition.phases.get('name') ?? 1) : 1
}

/** Returns a segment's name as it is drawn, its width, and the centers of its two numbers in stage pixels. */
export function measureName({ segment, box }: Tray, { geometry: { hasFullNames, font } }: WalPicture) {
  const text = hasFullNames ? segment.name : shortenFileName(segment.name)
  const advance = MONO_CHAR_EMS * font.name
  const center = (end: string, value: number): Point => ({
    x: box.x + advance * (text.indexOf(end) - value.toString(16).length / 2),
    y: box.y - 7 - BASELINE_EMS * font.name,
  })
  return {
    text,
    width: advance * text.length,
    numbers: [center('-', segment.seq), center('.', segment.index)] as const,
  }
}

/** Draws a segment's name. A new file is only labeled as preallocated, until its two numbers have landed. */
export function nameMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { id, box } = tray
  const { font } = picture.geometry
  const named = namingProgress(tray)
  const [seq = 1, index = 1] = FLIGHTS.map((flight) => progressIn(LANDING, progressIn(flight, named)))
  const name = fileNameMarks(`${id}:name`, measureName(tray, picture).text, font.name, [seq, index])
  const at = { x: box.x, y: box.y - 7 }
  const zeros = progressIn(ZEROS_FADE_IN, named)
  return [
    ...transformMarks(name, { ...at, opacity: zeros }),
    ...fittingLabel(`${id}:tmp`, [picture.context.t('preallocated')], Infinity, {
      ...at,
      size: font.label,
      opacity: 1 - zeros,
    }),
  ]
}

/** Draws the file that etcd has preallocated below a lone segment. With more segments, it appears only when it is needed. */
export function preallocatedFileMarks({
  context,
  geometry,
  trays,
  limitX,
  windowed,
  blend,
}: WalPicture): readonly Mark[] {
  const [first, second] = trays
  if (first === undefined || trays.length > 2 || windowed > 0 || blend.view.memory === null) return []
  const { rows, font } = geometry
  const y = second?.box.y ?? rows.y + rows.height - first.box.height - BOTTOM_GAP
  const box = { x: rows.x - 2, y, width: limitX - rows.x + 4, height: first.box.height }
  const opacity = second === undefined ? 1 : 1 - (second.enter?.progress ?? 1)
  const isCrowded = y - FLAG_LABEL_HEIGHT < first.box.y + first.box.height
  const marks = [
    shapeMark('wal:next', boxPath(box, RADIUS.large), { stroke: 'l2', dash: DASH.regular }),
    ...fittingLabel('wal:next:label', [context.t('nextSegment')], box.width - 20, {
      ...boxCenter(box),
      anchor: 'middle',
      size: font.label,
    }),
  ]
  return isCrowded ? [] : transformMarks(marks, { ...ORIGIN, opacity })
}

/** Explains the two numbers of a new segment's name inside its tray, until the first entry arrives. A spotlight is not about names. */
export function nameNotesMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { id, segment, box, headX } = tray
  const { context, geometry } = picture
  if (segment.state !== 'open' || segment.seq === 0 || segment.olderRecords > 0) return []
  if (isSpotlight(context) || (geometry.isBare && !geometry.hasLimit)) return []
  const first = tray.records.find(({ record }) => 'index' in record)
  const isEmpty =
    first === undefined ? 1 : (first.exit?.progress ?? 0) + 1 - Math.min(1, 3 * (first.enter?.progress ?? 1))
  const size = geometry.font.label
  const hex = segment.index.toString(16)
  const texts = [
    context.t(geometry.isNarrow ? 'sequenceNumberBrief' : 'sequenceNumber', segment),
    context.t('firstEntry', { index: segment.index, hex }),
  ]
  const y = box.y + Math.min(box.height / 2, 30) + BASELINE_EMS * size
  let free = headX + 12
  return measureName(tray, picture).numbers.flatMap((number, i) => {
    const text = texts[i] ?? ''
    const width = estimateTextWidth(text, size, WEIGHT.bold)
    const wanted = Math.max(free, number.x - width / 2)
    // A note that does not fit into a short tray goes after it.
    const end = box.x + box.width
    const x = wanted + width > end - 6 ? Math.max(wanted, end + 10) : wanted
    free = x + width + 18
    const opacity = isEmpty * progressIn(LANDING, progressIn(FLIGHTS[i] ?? LANDING, namingProgress(tray)))
    const pointer = `M${number.x} ${box.y - 4}L${Math.max(number.x, x + 8)} ${y - size - 1}`
    const marks = [
      ...(number.x + 20 < x
        ? []
        : [shapeMark(`${id}:note:${i}:pointer`, pointer, { stroke: 'i1', width: STROKE.regular })]),
      ...factLabel(`${id}:note:${i}`, [text], Infinity, { x, y, size, weight: WEIGHT.bold, fill: 'i1' }),
    ]
    return x + width > geometry.rows.x + geometry.rows.width
      ? []
      : transformMarks(marks, { ...ORIGIN, opacity })
  })
}

/** Assembles a new name: each number appears in the empty tray with its meaning, and its digits then slide into the name. */
export function nameFlightMarks(picture: WalPicture): readonly Mark[] {
  const { context, trays, geometry } = picture
  const tray = trays.at(-1)
  if (tray === undefined || isSpotlight(context)) return []
  const { box, segment, headX } = tray
  const { seq, index } = segment
  const hex = index.toString(16)
  const labels = [
    [context.t('sequenceNumberBrief', segment)],
    [context.t('entryNumber', segment), ...(hex === String(index) ? [] : [`${index} = 0x${hex}`])],
  ]
  return FLIGHTS.flatMap((flight, i) => {
    const progress = progressIn(flight, namingProgress(tray))
    const texts = labels[i] ?? []
    const text =
      texts[Math.floor((texts.length * progress) / TRAVEL.from)] ?? (i === 0 ? seq.toString(16) : hex)
    const traveled = easeCubicInOut(progressIn(TRAVEL, progress))
    const to = measureName(tray, picture).numbers[i] ?? ORIGIN
    const from = {
      x: Math.max(to.x, headX + LABEL_CLEARANCE_EMS * geometry.font.label),
      y: box.y + LABEL_DEPTH * box.height,
    }
    return transformMarks(tokenMarks(`${tray.id}:number:${i}`, text), {
      ...lerpPoint(from, to, traveled),
      scale: (geometry.font.label / 12) * lerp(LABEL_SCALE, 1, traveled),
      opacity: fadeInOut(progress, 9),
    })
  })
}
