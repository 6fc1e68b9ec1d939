/** Draws the purge: a bin in a ring that fills up until the next one runs, what that will delete, and the gap that it leaves. */
import { easeCubicInOut } from 'd3'

import { PURGE_INTERVAL_MICROS } from '../../../model/recording/config.ts'
import { boxCenter, boxPath, clamp } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, STROKE } from '../../graphics/measures.ts'
import { BASELINE_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { factLabel } from '../../storage/piece-marks.ts'
import { describeInWords, walCellTextMarks } from './cell-text.ts'
import { dialMarks } from './dial.ts'
import { type LivePiece, type WalPicture } from './picture.ts'

/** A bin around the origin, 24 units high. Its lid is drawn from the hinge, and opens by `LID_ANGLE` degrees. */
const BIN = { body: 'M-8.5-7H8.5L7 12H-7ZM-3-2V7M3-2V7', lid: 'M0 0H-20M-13.5 0V-3.5H-6.5V0' }
const LID_ANGLE = 75
const ICON = { fill: 'bg2', stroke: 'i1', width: STROKE.strong, round: true } as const
const RIPPLE_MS = 1300

export function purgeMarks(piece: LivePiece<'purge'>, picture: WalPicture): readonly Mark[] {
  const { context, view } = picture
  const { t } = context
  const purgeAt = view.memory?.purgeAt ?? context.at + PURGE_INTERVAL_MICROS
  const firing = findPhase(picture, 'timer')
  // A purge that deletes nothing has no transition.
  const lastAt = purgeAt - PURGE_INTERVAL_MICROS
  const ripple =
    firing?.progress ??
    (view.memory === null
      ? 1
      : clamp(Math.max(context.age(lastAt), (context.at - lastAt) / 1000) / RIPPLE_MS))
  const closed = firing?.transition.phases.get('closeUp') ?? 1
  // Files that have just been deleted are not followed by "nothing to purge".
  const hasPurged = (): boolean =>
    context.events.some((one) => one.kind === 'purged' && one.member === view.member && one.at === lastAt)
  const isFiring = firing !== null || (ripple < 1 && !hasPurged())
  const deleting = firing === null ? 0 : firing.transition.before.wal.purgeable
  const filled = isFiring ? 1 : 1 - (purgeAt - context.at) / PURGE_INTERVAL_MICROS
  const rotate = LID_ANGLE * easeCubicInOut(clamp(2 * ripple) * (1 - closed))
  const rule = { seconds: PURGE_INTERVAL_MICROS / 1e6, keep: view.wal.maxSegments }
  const n = Math.round(piece.pose.count)
  const seconds = Math.ceil((purgeAt - context.at) / 1e6)
  const dial = {
    filled,
    ripple,
    icon: [
      shapeMark('wal:bin', BIN.body, ICON),
      shapeMark('wal:bin:lid', BIN.lid, { ...ICON, x: 10, y: -7, rotate }),
    ],
    state: isFiring
      ? [deleting === 0 ? t('purgesNothing') : t('purging', { n: deleting }), t('purge')]
      : [...(n > 0 ? [t('nextPurge', { n, seconds })] : []), t('nextPurgeBrief', { seconds }), t('purge')],
    rule: [t('purgeRule', rule), t('purgeRuleBrief', rule)],
  }
  return dialMarks(piece, dial, picture)
}

/** Draws the empty place of the files that purges have deleted. */
export function purgedFilesMarks(
  piece: LivePiece<'purged'>,
  { context: { t }, geometry: { font } }: WalPicture,
): readonly Mark[] {
  const { id, pose, count: n } = piece
  const text = t('purgedFiles', { n })
  const label = factLabel(`${id}:text`, [text], pose.width - 2 * TEXT_MARGIN, {
    y: BASELINE_EMS * font.title,
    size: font.title,
    anchor: 'middle',
    fill: 'i2',
  })
  const brief = (): readonly Mark[] =>
    walCellTextMarks(id, pose, describeInWords(String(n), t('deleted')), font)
  const marks = [
    shapeMark(id, boxPath(pose, RADIUS.card), { stroke: 'l3', dash: DASH.regular }),
    ...transformMarks(label.length > 0 ? label : brief(), boxCenter(pose)),
  ]
  return fadeMarks(marks, 2 * presenceOf(piece) - 1)
}
