/** Draws what triggers the next snapshot and the next purge, each as a ring that fills up, with its rule beside it. */
import { easeCubicInOut } from 'd3'

import { arcPath, circlePath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, shortenFileName } from '../../storage/piece-marks.ts'
import type { WalPicture } from './picture.ts'

/** The interval of etcd's file purge (`purgeFileInterval` in etcdserver), in simulated microseconds. */
const PURGE_INTERVAL_MICROS = 30_000_000
/** Icons around the origin, 24 units high. The bin's lid is drawn from its hinge, and opens by `LID_ANGLE` degrees. */
const BIN = { body: 'M-8.5-7H8.5L7 12H-7ZM-3-2V7M3-2V7', lid: 'M0 0H-20M-13.5 0V-3.5H-6.5V0' }
const FLAG = 'M-7 12V-11H10L6-5L10 1H-7'
const LID_ANGLE = 75
const ICON = { fill: 'bg2', stroke: 'i1', width: STROKE.strong, round: true } as const
const RIPPLE_MS = 1300
/** The greatest width of a timer's first line. */
const STATE_EMS = 6.6

interface Trigger {
  readonly icon: readonly Mark[]
  /** How full the ring is, and the progress of the ripple with which it fires, from 0 to 1. */
  readonly filled: number
  readonly ripple: number
  /** The forms of each of its two lines, longest first. */
  readonly state: readonly string[]
  readonly rule: readonly string[]
  /** Set if it only waits, so that the page may offer to skip that, after its first line. */
  readonly isTimer?: true
}

/** Returns the center of the ring of the trigger in `box`. */
export function locateRing({ x, y, height }: Box): Point {
  return { x: x + height / 2, y: y + height / 2 }
}

export function snapshotTriggerMarks(box: Box, picture: WalPicture): readonly Mark[] {
  const { context, view, indexOf } = picture
  const { t } = context
  if (view.memory === null) return []
  const { snapshotCount: limit, snapshotDueAt } = view.memory
  const isFiring = (findPhase(picture, 'release')?.progress ?? 1) < 1
  const n = isFiring ? 0 : clamp(snapshotDueAt - Math.round(indexOf('applied')), 1, limit + 1)
  const name = isFiring || view.wal.snapshot === null ? null : shortenFileName(view.wal.snapshot.name)
  return triggerMarks('wal:counter', box, picture, {
    icon: [shapeMark('wal:counter:flag', FLAG, { ...ICON, fill: 'i1' })],
    filled: 1 - n / (limit + 1),
    ripple: findPhase(picture, 'db')?.progress ?? 1,
    state: n === 0 ? [t('snapshotNow')] : [t('snapshotIn', { n }), t('snapshotInBrief', { n })],
    rule:
      name === null
        ? [t('snapshotRule'), t('snapshotLimit', { n: limit + 1 })]
        : [t('snapFileNote', { name }), name],
  })
}

export function purgeTriggerMarks(box: Box, picture: WalPicture): readonly Mark[] {
  const { context, view } = picture
  const { t } = context
  const [purgeAt, keep] = [view.memory?.purgeAt, view.wal.maxSegments]
  if (purgeAt == null || keep === 0) return []
  const firing = findPhase(picture, 'timer')
  // A purge that deletes nothing has no transition.
  const lastAt = purgeAt - PURGE_INTERVAL_MICROS
  const ripple =
    firing?.progress ?? clamp(Math.max(context.age(lastAt), (context.at - lastAt) / 1000) / RIPPLE_MS)
  const closed = firing?.transition.phases.get('closeUp') ?? 1
  const isFiring = closed < 1 || ripple < 1
  const rotate = LID_ANGLE * easeCubicInOut(clamp(2 * ripple) * (1 - closed))
  return triggerMarks('wal:timer', box, picture, {
    icon: [
      shapeMark('wal:bin', BIN.body, ICON),
      shapeMark('wal:bin:lid', BIN.lid, { ...ICON, x: 10, y: -7, rotate }),
    ],
    filled: isFiring ? 1 : 1 - (purgeAt - context.at) / PURGE_INTERVAL_MICROS,
    ripple,
    isTimer: true,
    state: [isFiring ? t('purgeNow') : t('purgeInterval', { seconds: PURGE_INTERVAL_MICROS / 1e6 })],
    rule: [t('purgeRule', { keep }), t('keepNewest', { keep })],
  })
}

function triggerMarks(id: string, box: Box, { geometry }: WalPicture, trigger: Trigger): readonly Mark[] {
  const { icon, filled, ripple, state, rule } = trigger
  const [radius, size] = [box.height / 2 - 2, geometry.fontSize]
  const width = Math.max(STROKE.highlight, radius / 7)
  const [x, room] = [radius + 9, box.width - box.height - 12]
  const line = { x: -radius, y: -3 - size, width: radius + x + STATE_EMS * size, height: 1.3 * size }
  const item = trigger.isTimer && ({ kind: 'timer', box: line } as const)
  const marks = [
    shapeMark(id, circlePath(radius), { stroke: 'l1', width, item }),
    shapeMark(`${id}:arc`, arcPath(radius, 0, clamp(360 * filled, 0.1, 359.9)), { stroke: 'i1', width }),
    shapeMark(`${id}:ripple`, circlePath(radius), { stroke: 'i1', scale: 1 + ripple, opacity: 1 - ripple }),
    ...transformMarks(icon, { x: 0, y: 0, scale: radius / 22 }),
    ...factLabel(`${id}:state`, state, room, { x, y: -3, size, weight: WEIGHT.bold, fill: 'i1' }),
    ...factLabel(`${id}:rule`, rule, room, { x, y: size, size, fill: 'i2' }),
  ]
  return transformMarks(marks, locateRing(box))
}
