import { range } from 'd3'

import { ORIGIN, boxPath, clamp, overlaps } from '../../graphics/geometry.ts'
import { fittingLabel, factLabel } from '../../storage/piece-marks.ts'
import { listDrawnItems, textBox, transformMarks, type Mark, shapeMark } from '../../graphics/mark.ts'
import type { CloseUpInput } from '../input.ts'
import { limitLabelMarks, limitLineMarks, scaleNoteMarks } from './limit.ts'
import { composeWalPicture, type Tray, type WalPicture } from './picture.ts'
import { bracketMarks, olderSegmentsMarks, purgeTimerMarks } from './purge.ts'
import { tokenFlightMarks } from './records.ts'
import { raftLogMarks, raftLogPresence } from './replay.ts'
import { nameFlightMarks, preallocatedFileMarks } from './rotation.ts'
import { segmentMarks } from './segment.ts'
import { flagMarks, snapshotFilesMarks } from './snapshot.ts'
import { BASELINE_EMS } from '../../graphics/text-width.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'

/** Draws the WAL close-up: the segments on one byte scale, with a line at the size limit (docs/decisions/renderer.md). */
export function walCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const picture = composeWalPicture(input)
  const { context, geometry, trays } = picture
  const { rows, font } = geometry
  if (trays.length === 0) {
    const center = { x: rows.x + rows.width / 2, y: rows.y + rows.height / 2 }
    return fittingLabel('wal:none', [context.t('noWal')], rows.width, {
      ...center,
      anchor: 'middle',
      size: font.title,
    })
  }
  // The Raft log takes the heading's place. One fades out before the other fades in.
  const headingOpacity = 1 - Math.min(1, 2 * raftLogPresence(picture))
  const heading = [
    ...(geometry.hasCounter
      ? counterMarks(picture)
      : geometry.hasLimit
        ? [...scaleNoteMarks(picture), ...limitLabelMarks(picture)]
        : []),
    ...(geometry.hasTimerInHeading ? purgeTimerMarks(picture) : []),
  ]
  // A purged segment passes in front of the others.
  const isPurged = ({ exit }: Tray): number => Number(exit?.phase === 'purge')
  const segments = trays
    .toSorted((a, b) => isPurged(a) - isPurged(b))
    .flatMap((tray) => segmentMarks(tray, picture))
  const flags = flagMarks(picture)
  // A text that the snapshot's banner would cut in half is left out.
  const banner = listDrawnItems(flags).find(({ id }) => id.startsWith('wal:banner'))?.box
  return [
    ...transformMarks(heading, { ...ORIGIN, opacity: headingOpacity }),
    ...olderSegmentsMarks(picture),
    ...(geometry.isBare ? [] : [...preallocatedFileMarks(picture), ...bracketMarks(picture)]),
    ...segments.filter(
      (mark) => mark.kind !== 'text' || banner === undefined || !overlaps(textBox(mark), banner),
    ),
    ...(geometry.hasLimit ? limitLineMarks(picture) : []),
    ...(geometry.hasTimerInHeading ? [] : purgeTimerMarks(picture)),
    ...flags,
    ...snapshotFilesMarks(picture),
    ...raftLogMarks(picture),
    ...tokenFlightMarks(picture),
    ...nameFlightMarks(picture),
  ]
}

/** The shares of the heading's width at which the meter begins and ends. */
const METER = { wide: [0.3, 0.74], narrow: [0.32, 0.66] } as const
/** The least width in pixels of one entry's cell. A meter with narrower cells is not divided. */
const MIN_CELL_WIDTH = 6
/** The pixels between the meter and its labels. */
const GAP = 10

/** Draws the entries since the last snapshot as a meter. The entry that passes `--snapshot-count` fills it, and triggers the next. */
function counterMarks({ context, geometry, blend }: WalPicture): readonly Mark[] {
  const { heading, font, isNarrow } = geometry
  const limit = blend.view.memory?.snapshotCount
  const entries = blend.all('counter')[0]?.pose.entries
  if (limit === undefined || entries === undefined) return []
  const [from, to] = isNarrow ? METER.narrow : METER.wide
  const box = {
    x: heading.x + from * heading.width,
    y: heading.y + 3,
    width: (to - from) * heading.width,
    height: heading.height - 16,
  }
  const [n, cell, end] = [Math.round(entries), box.width / (limit + 1), box.x + box.width]
  const isDue = n > limit
  const dividers = range(1, cell < MIN_CELL_WIDTH ? 0 : limit + 1).map(
    (i) => `M${box.x + i * cell} ${box.y}v${box.height}`,
  )
  const style = { y: box.y + box.height / 2 + BASELINE_EMS * font.label, size: font.label }
  const counts = [
    context.t(geometry.isTerse ? 'toReplay' : 'sinceSnapshot', { n }),
    context.t(geometry.isTerse ? 'toReplayBrief' : 'sinceSnapshotBrief', { n }),
  ]
  const limits = isDue
    ? [context.t('snapshotDue', { limit }), context.t('snapshotDueBrief')]
    : [context.t('snapshotLimit', { limit }), context.t('snapshotLimitBrief', { limit })].slice(
        Number(geometry.isTerse),
      )
  return [
    shapeMark('wal:counter', boxPath(box), { fill: 'l1' }),
    shapeMark('wal:counter:fill', boxPath({ ...box, width: clamp(entries * cell, 0, box.width) }), {
      fill: isDue ? 'i1' : 'i3',
    }),
    shapeMark('wal:counter:cells', dividers.join(''), { stroke: 'bg1', width: STROKE.strong }),
    shapeMark('wal:counter:limit', `M${end - cell} ${box.y - 4}v${box.height + 8}`, {
      stroke: 'i1',
      width: STROKE.highlight,
    }),
    ...factLabel('wal:counter:count', counts, box.x - GAP - heading.x, {
      ...style,
      x: box.x - GAP,
      anchor: 'end',
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...factLabel('wal:counter:note', limits, heading.x + heading.width - end - GAP, {
      ...style,
      x: end + GAP,
      ...(isDue ? { weight: WEIGHT.bold, fill: 'i1' } : { fill: 'i2' }),
    }),
  ]
}
