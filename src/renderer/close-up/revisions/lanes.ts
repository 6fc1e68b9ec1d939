import { easeCubicInOut } from 'd3'

import type { RevisionRow } from '../../../model/frames/revisions.ts'
import {
  arcPath,
  boxAround,
  boxPath,
  circlePath,
  clamp,
  formatCoord,
  lerp,
  ORIGIN,
} from '../../graphics/geometry.ts'
import { elide, fallMarks, fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
} from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../graphics/text-width.ts'
import { measureGrid, LEASE_WIDTH } from './grid.ts'
import {
  describeItem,
  styleOf,
  findLane,
  presenceOf,
  vacancyOpacity,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { DIMMED_OPACITY } from '../../storage/db-row.ts'

/** The height of a bar without a value, as a share of one with. */
const THIN_BAR = 0.22
/** The least room in pixels between two bars for a label. */
const MIN_LABEL_GAP = 16

/** Draws a lane's line and its key. A long key gets two lines if there is room: its directory, and then its name. */
export function laneMarks(lane: LivePiece<'lane'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, key, count, lease, pose, exit } = lane
  const { regions, context, view } = picture
  const { font, lanes } = regions
  const width = pose.x - lanes.x - 6
  const line = shapeMark(`${id}:line`, `M${width + 6} 0H${lanes.width}`, { stroke: 'l1' })
  const place = { x: lanes.x, y: pose.y, opacity: presenceOf(lane) }
  if (key === null) {
    const texts = [context.t('moreKeys', { n: count }), `+${count}`]
    const label = fittingLabel(`${id}:label`, texts, width + 4, {
      y: BASELINE_EMS * font.small,
      size: font.small,
    })
    return transformMarks([line, ...label], place)
  }
  const isSelected = key === picture.key
  const room = width + (lease === null ? 2 : -LEASE_WIDTH)
  const split = key.lastIndexOf('/', key.length - 2) + 1
  const isSplit =
    split > 0 && pose.level >= 32 && estimateTextWidth(key, font.value, WEIGHT.bold, true) > room
  const name = elide(isSplit ? key.slice(split) : key, room, font.value)
  const y = BASELINE_EMS * font.value + (isSplit ? font.small / 2 + 1 : 0)
  const box = { x: -4, y: -pose.level / 2, width: width + 4, height: pose.level }
  const style = { anchor: 'start', mono: true } as const
  const underline = `M0 ${y + 4}h${estimateTextWidth(name, font.value, WEIGHT.bold, true)}`
  const marks = [
    line,
    shapeMark(id, isSelected ? underline : '', {
      stroke: 'i1',
      width: STROKE.strong,
      item: exit === undefined ? { kind: 'key', member: view.member, text: key, box } : undefined,
    }),
    textMark(`${id}:key`, name, { ...style, y, size: font.value, weight: WEIGHT.bold }),
    ...(isSplit
      ? [
          textMark(`${id}:directory`, elide(key.slice(0, split), room, font.small), {
            ...style,
            y: y - font.value - 1,
            size: font.small,
            fill: 'i3',
          }),
        ]
      : []),
    ...transformMarks(leaseMarks(lane, picture), { x: width - LEASE_WIDTH / 2, y: 0 }),
  ]
  return transformMarks(marks, place)
}

/** Draws a lease as a ring that runs down. Only the leader counts it down. */
function leaseMarks({ id, key, lease }: LivePiece<'lane'>, { context }: RevisionsPicture): readonly Mark[] {
  if (lease === null) return []
  const left = lease.expiresAt === null ? 1 : (lease.expiresAt - context.at) / lease.ttlMicros
  const item = { kind: 'lease', text: key ?? '', box: boxAround(ORIGIN, 16, 16) } as const
  return [
    shapeMark(`${id}:lease`, circlePath(7), { stroke: 'l2', width: STROKE.heavy, item }),
    shapeMark(`${id}:lease:left`, arcPath(7, 0, clamp(360 * left, 0.1, 359.9)), {
      stroke: 'i1',
      width: STROKE.heavy,
    }),
  ]
}

/** Returns the width in pixels of a revision's dot. It is a circle unless its number needs more room. */
function dotWidth(main: number, barHeight: number, { regions }: RevisionsPicture): number {
  return Math.max(
    dotHeight(barHeight),
    estimateTextWidth(String(main), regions.font.small, WEIGHT.bold, true) + 6,
  )
}

function dotHeight(barHeight: number): number {
  return Math.max(18, 0.72 * barHeight)
}

/** Returns how far right of its place a new bar still is, while the columns move left to make room for it. */
function scrollOf({ pose, enter }: LivePiece<'bar' | 'speck'>, picture: RevisionsPicture): number {
  const before = enter?.phase === 'tick' ? enter.transition.before.revisions : null
  if (enter === undefined || before === null || before.application !== undefined) return 0
  const { head, pitch } = measureGrid(before, picture)
  return clamp(head - pose.x, 0, pitch) * (1 - easeCubicInOut(enter.transition.phases.get('tick') ?? 1))
}

/** Draws a value as a bar with its revision's dot, or a delete as a tombstone. `part` lets a line pass between the two. */
export function barMarks(
  bar: LivePiece<'bar'>,
  part: 'body' | 'text',
  picture: RevisionsPicture,
): readonly Mark[] {
  const { pose, enter, exit } = bar
  const lane = findLane(picture, bar.lane)
  if (lane === undefined || pose.opacity <= 0) return []
  const { y, height } = lane.pose
  // A new bar grows out of its dot. One that is rebuilt does so once its dot has risen from its row.
  const risen = enter?.phase === 'rebuild' ? easeCubicInOut(clamp(enter.progress / 0.6)) : 1
  const grown =
    enter?.phase === 'tick'
      ? easeCubicInOut(enter.transition.phases.get('tick') ?? 1)
      : enter?.phase === 'rebuild'
        ? easeCubicInOut(clamp((enter.progress - 0.6) / 0.4))
        : 1
  const width = Math.max(height, pose.width * grown)
  const marks = (part === 'body' ? bodyMarks : textMarks)(bar, width, lane, picture)
  const entered =
    enter?.phase === 'tick'
      ? 3 * grown - 0.8
      : enter?.phase === 'rebuild'
        ? 5 * enter.progress
        : (enter?.progress ?? 1)
  const opacity = clamp(pose.opacity) * clamp(entered) * (enter?.phase === 'rebuild' ? 1 : presenceOf(lane))
  const at = { x: pose.x + scrollOf(bar, picture), y: lerp(picture.regions.rows.y + height / 2, y, risen) }
  if (exit?.phase === 'fall') {
    const box = picture.regions.isHistory
      ? { x: at.x, y: y - height / 2, width, height }
      : boxAround({ x: at.x + height / 2, y }, dotHeight(height), dotHeight(height))
    return [
      ...slotMarks(
        `${bar.id}:vacancy`,
        box,
        part === 'body' ? vacancyOpacity(bar) : 0,
        undefined,
        height / 2,
      ),
      ...fallMarks(marks, at, exit.progress, opacity, (12 * height) / width),
    ]
  }
  return transformMarks(marks, { ...at, opacity: opacity * (1 - (exit?.progress ?? 0)) })
}

/** Links each revision of the index, or of the selected key, to its row. The link grows as the row drops. */
export function rowLinkMarks(bar: LivePiece<'bar'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, row, hue, pose, enter } = bar
  const lane = findLane(picture, bar.lane)?.pose
  if (lane === undefined || (picture.regions.isHistory && row.key !== picture.key)) return []
  const dropped = easeCubicInOut(enter?.transition.phases.get('store') ?? 1)
  const isInColumn = picture.all('row').find((one) => one.row === row)?.pose.opacity ?? 0
  const link = shapeMark(
    `${id}:link`,
    `M0 ${lane.y}V${formatCoord(lerp(lane.y, picture.regions.rows.y, dropped))}`,
    {
      x: pose.x + lane.height / 2,
      stroke: termLineColor(hue),
      width: STROKE.regular,
      opacity: 0.6 * presenceOf(bar) * clamp(isInColumn) * (1 - styleOf(bar, picture).dim),
    },
  )
  return dropped > 0 && isInColumn > 0 ? [link] : []
}

/** Returns the outline of a bar: round where its dot is, and nearly square where it ends. */
function barPath(width: number, height: number): string {
  const [r, end] = [height / 2, height / 6]
  const [length, rise] = [width - r - end, height - 2 * end].map(formatCoord)
  return `M${r} ${-r}h${length}q${end} 0 ${end} ${end}v${rise}q0 ${end} ${-end} ${end}H${r}a${r} ${r} 0 0 1 0 ${-height}Z`
}

function bodyMarks(
  bar: LivePiece<'bar'>,
  width: number,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { id, row, hue, label, exit } = bar
  const { height } = lane.pose
  const { dim, highlight, isDoomed } = styleOf(bar, picture)
  const box = { x: 0, y: -height / 2, width, height }
  const text = [label, row.key, ...listChangeTexts(row, picture).slice(0, 1)].join(' ')
  const item = {
    ...describeItem(row, picture),
    kind: 'revision',
    text,
    ...(isDoomed && { spoken: picture.context.t('struckOut', { text }) }),
    box,
  } as const
  const { isHistory } = picture.regions
  const thin = {
    x: height / 2,
    y: (-THIN_BAR * height) / 2,
    width: width - height / 2,
    height: THIN_BAR * height,
  }
  const d = row.value === null ? '' : isHistory ? barPath(width, height) : boxPath(thin, RADIUS.pill)
  return [
    shapeMark(id, d, { fill: 'bg0', item: exit === undefined ? item : undefined }),
    isDoomed
      ? shapeMark(`${id}:doomed`, d, {
          stroke: termLineColor(hue),
          width: STROKE.regular,
          dash: DASH.regular,
        })
      : shapeMark(`${id}:fill`, d, {
          fill: termFillColor(hue),
          opacity: lerp(1, DIMMED_OPACITY, dim),
        }),
    ...(highlight > 0 && isHistory
      ? [shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.strong, opacity: highlight })]
      : []),
  ]
}

/** Draws a revision's dot and, in a history, its value. A tombstone is a hollow dot with a cross beside it. */
function textMarks(
  bar: LivePiece<'bar'>,
  width: number,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { id, row, hue } = bar
  const { height } = lane.pose
  const { font, isHistory } = picture.regions
  const { dim, highlight, isDoomed } = styleOf(bar, picture)
  const inset = (height - dotHeight(height)) / 2
  const dot = {
    x: inset,
    y: -dotHeight(height) / 2,
    width: dotWidth(row.main, height, picture),
    height: dotHeight(height),
  }
  const x = dot.x + dot.width + Math.max(2, inset)
  const fit = row.object === undefined || row.value === null ? fitValue : fitChange
  const { text, size, mono } = fit(row, isHistory || row.value === null ? width - x - 1 : 0, height, picture)
  const isPale = dim > 0.5 || isDoomed
  const isHollow = isPale || row.value === null
  // A short value that its bar has no room for goes below it.
  const isBelow =
    isHistory &&
    row.object === undefined &&
    row.value !== null &&
    text !== row.value &&
    hasLabelRoom(lane) &&
    width >= bar.pose.width &&
    estimateTextWidth(row.value, font.small, WEIGHT.bold, true) <= width
  const end = x + estimateTextWidth(text, size, WEIGHT.bold, mono)
  const digitSize = Math.max(font.small, Math.floor(dot.height / Math.max(1.9, String(row.main).length)))
  const style = {
    anchor: 'start',
    weight: isPale ? WEIGHT.regular : mono || isBelow ? WEIGHT.bold : WEIGHT.medium,
    fill: isPale ? 'i3' : 'i1',
  } as const
  // A new bar's value appears once the bar has grown enough for it.
  const shown = isBelow ? row.value : bar.enter !== undefined && text.endsWith('…') ? '' : text
  const place = isBelow
    ? ({ x: 2, y: height / 2 + font.small + 1, size: font.small, halo: 'bg1' } as const)
    : { x, y: BASELINE_EMS * size, size, mono }
  return [
    shapeMark(`${id}:dot`, boxPath(dot, dot.height), {
      fill: row.value === null || isDoomed ? 'bg0' : isPale ? termFillColor(hue) : termLineColor(hue),
      stroke: highlight > 0.4 ? 'i1' : row.value === null || isDoomed ? termLineColor(hue) : null,
      width: STROKE.strong,
      dash: isDoomed ? DASH.short : [],
    }),
    textMark(`${id}:revision`, String(row.main), {
      x: dot.x + dot.width / 2,
      y: BASELINE_EMS * digitSize,
      size: digitSize,
      mono: true,
      weight: WEIGHT.bold,
      fill: isHollow ? 'i2' : 'on-term',
    }),
    ...(shown === '' ? [] : [textMark(`${id}:value`, shown, { ...style, ...place })]),
    ...(isDoomed
      ? [
          shapeMark(
            `${id}:struck`,
            text === '' || isBelow ? `M${dot.x} 0h${dot.width}` : `M${x - 2} 0H${end + 2}`,
            { stroke: 'i1', width: STROKE.regular },
          ),
        ]
      : []),
    ...(isBelow ? [] : versionMarks(bar, { end, width }, lane, picture)),
  ]
}

function hasLabelRoom({ pose }: LivePiece<'lane'>): boolean {
  return pose.level - pose.height >= MIN_LABEL_GAP
}

/** Brackets the generations of the selected key, once it has been created again. A tombstone ends each but the last. */
export function generationMarks(lane: LivePiece<'lane'>, picture: RevisionsPicture): readonly Mark[] {
  if (lane.key !== picture.key || !hasLabelRoom(lane)) return []
  const bars = picture.all('bar').filter((bar) => bar.lane === lane.id && bar.pose.opacity > 0)
  const starts = bars.filter(({ isRecreated }, i) => i === 0 || isRecreated)
  const size = picture.regions.font.small
  const marks = starts.flatMap(({ id, pose, isRecreated }, i) => {
    const own = bars.filter(({ row }) => row.main < (starts[i + 1]?.row.main ?? Infinity))
    const width = Math.max(...own.map((bar) => bar.pose.x + bar.pose.width), pose.x) - pose.x
    const names = picture.context.t(isRecreated ? 'newGeneration' : 'generation').split('\n')
    const name = names.find((text) => estimateTextWidth(text, size) < width - 12) ?? ''
    const arm = formatCoord((width - estimateTextWidth(name, size)) / 2 - 5)
    return [
      shapeMark(`${id}:generation`, `M2 6V0h${arm}M${formatCoord(width - 2)} 6V0h${-Number(arm)}`, {
        x: pose.x,
        stroke: 'i2',
        width: STROKE.regular,
      }),
      textMark(`${id}:generation:name`, name, {
        x: pose.x + width / 2,
        y: BASELINE_EMS * size,
        size,
        fill: 'i2',
      }),
    ]
  })
  const opacity = starts[1] === undefined ? 0 : presenceOf(starts[1])
  return transformMarks(marks, { x: 0, y: lane.pose.y - lane.pose.height / 2 - 10, opacity })
}

interface BarText {
  readonly text: string
  readonly size: number
  readonly mono: boolean
}

/** Fits a value into `room` pixels of a bar. It first gets smaller, then proportional, and then shorter. */
function fitValue(
  row: RevisionRow,
  room: number,
  height: number,
  { regions: { font } }: RevisionsPicture,
): BarText {
  const value = row.value ?? '×'
  const inset = (height - dotHeight(height)) / 2
  const fits = (size: number): boolean => estimateTextWidth(value, size, WEIGHT.bold, true) <= room - inset
  const size =
    [Math.max(font.value, Math.floor(0.42 * height)), font.value, font.value - 2].find(
      (one) => one >= font.small && fits(one),
    ) ?? font.small
  const mono = fits(font.small)
  return {
    text: room < (row.value === null ? size / 2 : size) ? '' : truncateText(value, room, size, mono),
    size,
    mono,
  }
}

/** Picks the longest description of an object's change that fits into `room` pixels, or else a short one in small text. */
function fitChange(row: RevisionRow, room: number, height: number, picture: RevisionsPicture): BarText {
  const { small, value } = picture.regions.font
  const size = clamp(height / 2, small, value + 2)
  const texts = listChangeTexts(row, picture)
  const options = [
    ...texts.map((text) => ({ text, size })),
    ...texts.slice(-1).map((text) => ({ text, size: small })),
  ]
  const fitting = options.find((one) => estimateTextWidth(one.text, one.size, WEIGHT.medium) <= room - 2)
  return { text: '', size, ...fitting, mono: false }
}

/** Returns the texts that say how an application's object changed, longest first. Any other row has none. */
function listChangeTexts(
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
  const { context, key } = picture
  const { pose } = lane
  const { font } = picture.regions
  if (row.value !== null && (row.object !== undefined || row.key !== key || !picture.regions.isHistory))
    return []
  const versions = [context.t('version', { n: row.version }), `v${row.version}`]
  const texts = row.value === null ? [context.t('tombstone'), context.t('deletedRow')] : versions
  const style = { size: font.small, fill: 'i2', halo: 'bg1' } as const
  // The link to the row runs down from the dot.
  const indent = picture.regions.rows.height > 0 ? pose.height / 2 : 0
  return hasLabelRoom(lane)
    ? fittingLabel(`${id}:version`, texts, width - indent + 1, {
        ...style,
        x: indent + 4,
        y: pose.height / 2 + font.small + 1,
      })
    : fittingLabel(`${id}:version`, texts, width - end - 4, {
        ...style,
        x: end + 6,
        y: BASELINE_EMS * font.small,
      })
}

/** Draws a write to a key without a lane as a small dot. Selecting it gives the key a lane. */
export function speckMarks(speck: LivePiece<'speck'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, row, pose, exit } = speck
  const lane = findLane(picture, speck.lane)
  if (lane === undefined) return []
  const box = boxAround(ORIGIN, 24, 24)
  const item = { kind: 'key', member: picture.view.member, text: row.key, box } as const
  const marks = [shapeMark(id, circlePath(6), { fill: 'l3', item: exit === undefined ? item : undefined })]
  const at = { x: pose.x + scrollOf(speck, picture) + lane.pose.height / 2, y: lane.pose.y }
  if (exit?.phase === 'fall') return fallMarks(marks, at, exit.progress, pose.opacity)
  return transformMarks(marks, { ...at, opacity: presenceOf(speck) * presenceOf(lane) })
}
