/** The quota's line, the NOSPACE alarm, and the write that the quota has let through or refused. */
import { easeCubicOut } from 'd3'

import type { QuotaWrite } from '../../../model/frames/storage.ts'
import { boxCenter, boxPath, clamp, formatCoord, type Box } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../graphics/text-width.ts'
import { CHECK, CROSS } from '../../shared/glyphs.ts'
import { formatCommand } from '../../shared/request-text.ts'
import { formatSize } from '../../storage/piece-marks.ts'
import { FRAME_PADDING } from './bands.ts'
import { FAR_QUOTA_WIDTH } from './file-layout.ts'
import { opacityOf, type DbPicture, type LivePiece } from './picture.ts'

/** A warning sign, about 16 units wide. The triangle is filled, and the exclamation mark is stroked. */
const WARNING = { triangle: 'M0-8L9 7H-9Z', exclamation: 'M0-2.5V1.5M0 4.3v0.2' }
/** The pixels around a sign's contents, and the width of its icon with the gap after it. */
const [PADDING, ICON_WIDTH] = [12, 22]
/** The pixels by which the quota's line sticks out of the strip, and by which a write drops into its place. */
const [OVERHANG, DROP] = [FRAME_PADDING + 3, 14]
/** The rail's thickness in pixels, and how far a break reaches above and below its middle. */
const [RAIL_WIDTH, BREAK_REACH] = [6, 14]
/** The most characters of a command. A large value would fill the line. */
const MAX_COMMAND_CHARS = 24

/** Draws the rail along which the file grows toward its quota. If that is far, the rail is not to scale, and has a break. */
export function quotaRailMarks({ blend, bands: { strip } }: DbPicture): readonly Mark[] {
  const { y } = boxCenter(strip)
  const reach = Math.min(BREAK_REACH, strip.height / 2)
  return [
    ...blend.all('quota').map((quota) =>
      shapeMark('db:rail', `M${strip.x + RAIL_WIDTH} ${y}H${formatCoord(quota.pose.x - RAIL_WIDTH / 2)}`, {
        stroke: 'l1',
        width: RAIL_WIDTH,
        opacity: opacityOf(quota),
      }),
    ),
    ...blend.all('break').flatMap((piece) => {
      const place = { x: piece.pose.x - FAR_QUOTA_WIDTH / 2, y: y - reach, opacity: opacityOf(piece) }
      const slant = `l-8 ${2 * reach}`
      return [
        shapeMark(piece.id, `M0 0h8${slant}h-8Z`, { ...place, fill: 'bg1' }),
        shapeMark(`${piece.id}:edges`, `M0 0${slant}M8 0${slant}`, {
          ...place,
          stroke: 'i3',
          width: STROKE.regular,
        }),
      ]
    }),
  ]
}

export function quotaLineMarks({ blend, bands: { strip } }: DbPicture): readonly Mark[] {
  const d = `M0 ${-OVERHANG}v${strip.height + OVERHANG + FRAME_PADDING}`
  const box = { x: -STROKE.heavy / 2, y: 0, width: STROKE.heavy, height: strip.height }
  return blend.all('quota').flatMap((quota) => {
    const line = { x: quota.pose.x, y: strip.y, width: STROKE.heavy }
    return [
      shapeMark(quota.id, d, {
        ...line,
        stroke: 'i1',
        opacity: opacityOf(quota),
        item: { kind: 'line', box },
      }),
      ...blend
        .all('alarm')
        .map((alarm) =>
          shapeMark('db:quota:alarm', d, { ...line, stroke: 'bad', width: 4, opacity: opacityOf(alarm) }),
        ),
    ]
  })
}

/** Draws the alarm as a warning sign that stands on the quota's line. */
export function alarmMarks({ context, blend, bands, db }: DbPicture): readonly Mark[] {
  const [alarm] = blend.all('alarm')
  if (alarm === undefined) return []
  const { fileTitle: band, font } = bands
  const size = font.body
  const title = context.t('dbFile', { size: formatSize(db.bytes) })
  const left = band.x + estimateTextWidth(title, font.title, WEIGHT.bold) + PADDING
  const right = band.x + band.width
  const widthOf = (text: string): number =>
    estimateTextWidth(text, size, WEIGHT.bold) + ICON_WIDTH + 2 * PADDING
  const texts = [context.t('noSpaceAlarmEffect'), context.t('noSpaceAlarm')]
  const text = texts.find((one) => widthOf(one) <= right - left) ?? 'NOSPACE'
  const [width, height] = [widthOf(text), Math.min(2.25 * size, band.height - 4)]
  const end = clamp((blend.all('quota')[0]?.pose.x ?? right) + 2 * PADDING, left + width, right)
  const box = { x: end - width, y: band.y + band.height - 3 - height, width, height }
  const icon = { x: box.x + PADDING + 8, y: boxCenter(box).y }
  const marks = [
    shapeMark(alarm.id, boxPath(box, RADIUS.large), { fill: 'bad', item: { kind: 'label', text, box } }),
    shapeMark(`${alarm.id}:triangle`, WARNING.triangle, { ...icon, fill: 'bg2' }),
    shapeMark(`${alarm.id}:exclamation`, WARNING.exclamation, {
      ...icon,
      stroke: 'bad',
      width: STROKE.strong,
    }),
    textMark(`${alarm.id}:text`, text, {
      x: box.x + PADDING + ICON_WIDTH,
      y: icon.y + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      anchor: 'start',
      fill: 'bg2',
    }),
  ]
  return fadeMarks(marks, opacityOf(alarm))
}

/** Draws the user's latest write above the file, with etcd's response. */
export function writeMarks(picture: DbPicture): readonly Mark[] {
  return picture.blend.all('write').flatMap((piece) =>
    transformMarks(writeCardMarks(piece, picture), {
      x: 0,
      y: -DROP * (1 - easeCubicOut(piece.enter?.progress ?? 1)),
      // One write has left before the next arrives.
      opacity: clamp(2 * opacityOf(piece) - 1),
    }),
  )
}

function writeCardMarks({ id, write }: LivePiece<'write'>, picture: DbPicture): readonly Mark[] {
  const { write: band, font } = picture.bands
  const isRefused = write.error !== null
  const room = band.width - ICON_WIDTH - 2 * PADDING
  const commandWidth = estimateTextWidth('x'.repeat(MAX_COMMAND_CHARS), font.body, WEIGHT.bold, true)
  const command = truncateText(formatCommand(write), Math.min(room, commandWidth), font.body, true)
  const details = listDetails(write, picture)
  const size = details.every((one) => estimateTextWidth(one, font.body) <= room) ? font.body : font.small
  const leading = size + 4
  const lines = details
    .slice(0, Math.max(1, Math.floor((band.height - 8) / leading) - 1))
    .map((one) => truncateText(one, room, size))
  const textWidth = Math.max(
    estimateTextWidth(command, font.body, WEIGHT.bold, true),
    ...lines.map((one) => estimateTextWidth(one, size)),
  )
  const [width, height] = [
    textWidth + ICON_WIDTH + 2 * PADDING,
    Math.min(band.height - 2, (lines.length + 1) * leading + 2 * PADDING),
  ]
  const box: Box = {
    x: band.x + (band.width - width) / 2,
    y: band.y + band.height - height - 2,
    width,
    height,
  }
  const { y: middle } = boxCenter(box)
  const x = box.x + PADDING + ICON_WIDTH
  const baselineOf = (line: number): number =>
    middle + (line - lines.length / 2) * leading + BASELINE_EMS * size
  const color = isRefused ? 'bad' : 'i1'
  return [
    shapeMark(id, boxPath(box, RADIUS.large), {
      fill: 'bg2',
      stroke: color,
      width: STROKE.regular,
      item: { kind: 'label', text: [command, ...lines].join(': '), box },
    }),
    shapeMark(`${id}:icon`, isRefused ? CROSS : CHECK, {
      x: box.x + PADDING + 8,
      y: middle,
      scale: 1.4,
      stroke: color,
      width: STROKE.strong,
    }),
    textMark(`${id}:command`, command, {
      x,
      y: baselineOf(0),
      size: font.body,
      weight: WEIGHT.bold,
      mono: true,
      anchor: 'start',
      fill: 'i1',
    }),
    ...lines.map((line, i) =>
      textMark(`${id}:${i}`, line, {
        x,
        y: baselineOf(i + 1),
        size,
        anchor: 'start',
        fill: isRefused && i === 0 ? 'bad' : 'i2',
      }),
    ),
  ]
}

/** Returns etcd's response, and why a write does not fit a file that is still under its quota. */
function listDetails({ error, costBytes }: QuotaWrite, { context: { t }, db }: DbPicture): readonly string[] {
  if (error === null) return [t('saved')]
  const left = db.quota.bytes - db.bytes
  return costBytes !== null && left > 0 && costBytes >= left
    ? [error, t('writeCost', { cost: formatSize(costBytes), left: formatSize(left) })]
    : [error]
}
