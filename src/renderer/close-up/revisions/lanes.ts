import { presenceOf } from '../../storage/choreography.ts'
import { arcPath, boxAround, circlePath, clamp, formatCoord, ORIGIN } from '../../graphics/geometry.ts'
import { elide, fallMarks, fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { hasLabelRoom } from './bar-labels.ts'
import { measureBarStart } from './bar-start.ts'
import { measureScroll } from './bars.ts'
import { LEASE_WIDTH } from './grid.ts'
import { findLane, type LivePiece, type RevisionsPicture } from './picture.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'

/** Draws a lane's key. Only an application's lanes and the shared one have a line. A long key gets two lines if there is room: its directory, and then its name. */
export function laneMarks(lane: LivePiece<'lane'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, key, count, lease, pose, exit } = lane
  const { regions, context, view } = picture
  const { font, lanes } = regions
  const width = pose.x - lanes.x - 6
  const hasLine = key === null || regions.laneKind === 'objects'
  const line = shapeMark(`${id}:line`, hasLine ? `M${width + 6} 0H${lanes.width}` : '', { stroke: 'l1' })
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
  const isSplit = split > 0 && pose.level >= 32 && estimateTextWidth(key, font.body, WEIGHT.bold, true) > room
  const name = elide(isSplit ? key.slice(split) : key, room, font.body)
  const y = BASELINE_EMS * font.body + (isSplit ? font.small / 2 + 1 : 0)
  const box = { x: -4, y: -pose.level / 2, width: width + 4, height: pose.level }
  const style = { anchor: 'start', mono: true } as const
  const underline = `M0 ${y + 4}h${estimateTextWidth(name, font.body, WEIGHT.bold, true)}`
  const marks = [
    line,
    shapeMark(id, isSelected ? underline : '', {
      stroke: 'i1',
      width: STROKE.strong,
      item: exit === undefined ? { kind: 'key', member: view.member, text: key, box } : undefined,
    }),
    textMark(`${id}:key`, name, { ...style, y, size: font.body, weight: WEIGHT.bold }),
    ...(isSplit
      ? [
          textMark(`${id}:directory`, elide(key.slice(0, split), room, font.small), {
            ...style,
            y: y - font.body - 1,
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

/** Brackets the generations of the selected key, once it has been created again. A tombstone ends each but the last. */
export function generationMarks(lane: LivePiece<'lane'>, picture: RevisionsPicture): readonly Mark[] {
  if (lane.key !== picture.key || picture.regions.laneKind === 'index' || !hasLabelRoom(lane, picture))
    return []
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

/** Draws a write to a key without a lane as a small dot. Selecting it gives the key a lane. */
export function speckMarks(speck: LivePiece<'speck'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, row, pose, exit } = speck
  const lane = findLane(picture, speck.lane)
  if (lane === undefined) return []
  const box = boxAround(ORIGIN, 24, 24)
  const item = { kind: 'key', member: picture.view.member, text: row.key, box } as const
  const marks = [shapeMark(id, circlePath(6), { fill: 'l3', item: exit === undefined ? item : undefined })]
  const at = {
    x: pose.x + measureScroll(speck, picture) + measureBarStart(lane, picture).anchor,
    y: lane.pose.y,
  }
  if (exit?.phase === 'fall') return fallMarks(marks, at, exit.progress, pose.opacity)
  return transformMarks(marks, { ...at, opacity: presenceOf(speck) * presenceOf(lane) })
}
