import { arcPath, boxPath, circlePath, clamp, ORIGIN } from '../../graphics/geometry.ts'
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
/** The timer's radius while it is featured, and the distance that its ripple travels, in pixels. */
const [FEATURED_RADIUS, RIPPLE_REACH] = [26, 30]
const RIPPLE_MS = 1300
/** The progress of the segments' fall at which they have faded out, and the timer starts over. */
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
      ...fittingLabel(`${id}:flag`, isNarrow ? [] : ['--max-wals'], Infinity, {
        ...style,
        y: style.y + 19,
        size: font.small,
        mono: true,
      }),
    ]
    return transformMarks(marks, { ...ORIGIN, opacity: clamp(opacity) })
  })
}

/** Draws the purge's timer as a ring that fills up, and sends out a ripple when it fires. */
export function purgeTimerMarks({ context, geometry, blend }: WalPicture): readonly Mark[] {
  const { heading, rows, footer, font, isNarrow, isBare } = geometry
  const purgeAt = blend.view.memory?.purgeAt
  if (purgeAt == null) return []
  // In a spotlight, the timer is large, and beside the segments that it will delete.
  const isLarge = isSpotlight(context) && !isNarrow
  const radius = isNarrow ? 8 : isLarge ? FEATURED_RADIUS : 12
  const center = isNarrow
    ? { x: heading.x + radius + 1, y: heading.y + heading.height / 2 - 3 }
    : isLarge
      ? { x: (rows.x + rows.width + heading.x + heading.width) / 2 + 12, y: rows.y + radius + 8 }
      : { x: footer.x + radius + 2, y: footer.y + footer.height / 2 + 3 }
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
  const room = (isNarrow ? NARROW_TIMER_WIDTH : 0.3 * footer.width) - 2 * radius - 12
  const width = isLarge ? 7 : 3.5
  const place = isLarge
    ? ({ x: 0, y: radius + font.label + 8, anchor: 'middle' } as const)
    : { x: radius + 9, y: BASELINE_EMS * font.label }
  const marks = [
    shapeMark('wal:timer', circlePath(radius), { stroke: 'l1', width, fill: isFiring ? 'i1' : null }),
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
      size: font.label,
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
