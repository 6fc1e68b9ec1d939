import { easeCubicInOut } from 'd3'

import { arcPath, boxPath, circlePath, clamp, ORIGIN, type Point } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS } from '../../graphics/text-width.ts'
import { NARROW_TIMER_WIDTH } from './limit.ts'
import type { WalPicture } from './picture.ts'
import { isSpotlight } from '../../shared/emphasis.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

/** The interval of etcd's file purge (`purgeFileInterval` in etcdserver), in simulated microseconds. */
const PURGE_INTERVAL_MICROS = 30_000_000
/** A bin around the origin, 24 units high. Its lid is drawn from the hinge, and opens by `LID_ANGLE` degrees. */
const BIN = { body: 'M-8.5-7H8.5L7 12H-7ZM-3-2V7M3-2V7', lid: 'M0 0H-20M-13.5 0V-3.5H-6.5V0' }
const LID_ANGLE = 75
/** The distance in pixels that the timer's ripple travels. */
const RIPPLE_REACH = 30
const RIPPLE_MS = 1300
/** The progress of the segments' way to the bin at which they have faded out, and the timer starts over. */
const RESTARTS_AT = 0.95

/** Draws the bracket around the newest `--max-wals` segments, which a purge keeps even if they are not needed. */
export function bracketMarks({ context, geometry, blend }: WalPicture): readonly Mark[] {
  const { rows, font, isNarrow } = geometry
  return blend.all('bracket').flatMap(({ id, pose: { top, bottom, opacity } }) => {
    const arm = isNarrow ? 5 : 10
    const x = rows.x + rows.width + (isNarrow ? 12 : 18)
    const style = { x: x + 9, y: (top + bottom) / 2, size: font.label }
    const keep = context.t('keepNewest', { keep: blend.view.wal.maxSegments })
    const marks = [
      shapeMark(id, `M${x - arm} ${top}h${arm}V${bottom}h${-arm}`, {
        stroke: 'i1',
        width: STROKE.strong,
        round: true,
      }),
      ...factLabel(`${id}:label`, isNarrow ? [] : [keep], Infinity, {
        ...style,
        weight: WEIGHT.bold,
        fill: 'i1',
      }),
      ...fittingLabel(`${id}:flag`, isNarrow || geometry.isTerse ? [] : ['--max-wals'], Infinity, {
        ...style,
        y: style.y + 19,
        size: font.small,
        mono: true,
      }),
    ]
    return transformMarks(marks, { ...ORIGIN, opacity: clamp(opacity) })
  })
}

/** Returns the center and the radius of the purge's timer, which surrounds the bin. In a spotlight, it is large. */
export function measureBin({ geometry }: WalPicture): Point & { readonly radius: number } {
  const { heading, footer, aside, isTerse, hasTimerInHeading } = geometry
  if (aside !== null) {
    const radius = 0.38 * aside.width
    return { x: aside.x + aside.width / 2, y: aside.y + 0.42 * aside.height, radius }
  }
  const radius = isTerse ? 0.42 * footer.height : 16
  return hasTimerInHeading
    ? { x: heading.x + 13, y: heading.y + heading.height / 2 - 3, radius: 12 }
    : { x: footer.x + radius + 2, y: footer.y + footer.height / 2 + 3, radius }
}

/** Draws the purge's timer as a ring that fills up around a bin. When it fires, the bin opens for the segments that go. */
export function purgeTimerMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend } = picture
  const { footer, aside, font, isNarrow, isBare, isTerse } = geometry
  const purgeAt = blend.view.memory?.purgeAt
  if (purgeAt == null) return []
  const { radius, ...center } = measureBin(picture)
  const firing = findPhase(blend, 'timer')
  // A purge that deletes nothing has no transition, so only a spotlight points it out.
  const idleRipple = isSpotlight(context)
    ? clamp(context.age(purgeAt - PURGE_INTERVAL_MICROS) / RIPPLE_MS)
    : 1
  const isFiring =
    firing === null ? idleRipple < 1 : (firing.transition.phases.get('purge') ?? 1) < RESTARTS_AT
  const filled = isFiring ? 1 : 1 - (purgeAt - context.at) / PURGE_INTERVAL_MICROS
  const ripple = firing?.progress ?? idleRipple
  const seconds = Math.max(0, Math.ceil((purgeAt - context.at) / 1e6))
  const when = isFiring ? context.t('purgeNow') : context.t('nextPurge', { seconds })
  const texts =
    isNarrow && !isBare
      ? [`${when} · ${context.t('keepNewest', { keep: blend.view.wal.maxSegments })}`, when]
      : [when]
  const span = isTerse ? footer.width : isNarrow ? NARROW_TIMER_WIDTH : 0.3 * footer.width
  const room = aside?.width ?? span - 2 * radius - 12
  const width = Math.max(2.5, radius / 9)
  const place =
    aside === null
      ? { x: radius + 9, y: BASELINE_EMS * font.label, size: isTerse ? font.title : font.label }
      : ({ x: 0, y: radius + font.title + 16, anchor: 'middle', size: font.title } as const)
  const closed = firing?.transition.phases.get('closeUp') ?? 1
  const opened = easeCubicInOut(clamp(2 * (firing?.progress ?? 0)) * (1 - closed))
  const paint = { fill: 'bg2', stroke: 'i1', width: STROKE.regular, round: true } as const
  const bin = [
    shapeMark('wal:bin', BIN.body, paint),
    shapeMark('wal:bin:lid', BIN.lid, { ...paint, x: 10, y: -7, rotate: LID_ANGLE * opened }),
  ]
  const marks = [
    shapeMark('wal:timer', circlePath(radius), { stroke: 'l1', width }),
    ...transformMarks(bin, { ...ORIGIN, scale: radius / 22 }),
    shapeMark('wal:timer:arc', arcPath(radius, 0, clamp(360 * filled, 0.1, 359.9)), {
      stroke: 'i1',
      width,
    }),
    shapeMark('wal:timer:ripple', circlePath(radius), {
      stroke: 'i1',
      scale: 1 + (RIPPLE_REACH / radius) * ripple,
      opacity: 1 - ripple,
    }),
    ...factLabel('wal:timer:label', texts, room, {
      ...place,
      ...(isFiring ? { weight: WEIGHT.bold, fill: 'i1' } : { fill: 'i2' }),
    }),
  ]
  return transformMarks(marks, { ...center, opacity: clamp(blend.all('bracket')[0]?.pose.opacity ?? 0) })
}

/** Counts the segments for which there is no room, or else the purged ones, beside the edges of a stack. */
export function olderSegmentsMarks({
  context,
  geometry: { rows, font },
  blend,
}: WalPicture): readonly Mark[] {
  return blend.all('older').flatMap(({ id, count: n, isPurged, enter, exit }) => {
    const edges = [0, 1, 2].map((i) => boxPath({ x: 0, y: 4 + 5 * i, width: 44, height: 3 }, 1.5)).join('')
    const text = context.t(isPurged ? 'purgedSegments' : 'olderSegments', { n })
    const marks = [
      isPurged
        ? shapeMark(id, boxPath({ x: 0, y: 4, width: 44, height: 13 }, RADIUS.small), {
            stroke: 'l3',
            dash: DASH.short,
          })
        : shapeMark(id, edges, { fill: 'l2' }),
      ...factLabel(`${id}:label`, [text], rows.width, { x: 54, y: 16, size: font.label, fill: 'i2' }),
    ]
    // One count is gone before the next appears.
    const opacity = clamp(exit === undefined ? 2 * (enter?.progress ?? 1) - 1 : 1 - 2 * exit.progress)
    return transformMarks(marks, { x: rows.x, y: rows.y, opacity })
  })
}
