import { ORIGIN } from '../../shared/geometry.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { transformMarks, type Mark } from '../../shared/mark.ts'
import type { CloseUpInput } from '../input.ts'
import { counterMarks } from './counter.ts'
import { limitLabelMarks, limitLineMarks, titleMarks } from './limit.ts'
import { composeWalPicture } from './picture.ts'
import { bracketMarks, olderSegmentsMarks, purgeTimerMarks } from './purge.ts'
import { tokenFlightMarks } from './records.ts'
import { raftLogMarks, raftLogPresence } from './replay.ts'
import { nameFlightMarks, preallocatedFileMarks } from './rotation.ts'
import { segmentMarks } from './segment.ts'
import { flagMarks, snapshotFilesMarks } from './snapshot.ts'

/** Draws the WAL close-up: the segments on one byte scale, with a line at the size limit (docs/decisions/renderer.md). */
export function walCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const picture = composeWalPicture(input)
  const { frame, geometry, trays } = picture
  const { rows, font } = geometry
  if (trays.length === 0) {
    const center = { x: rows.x + rows.width / 2, y: rows.y + rows.height / 2 }
    return fittingLabel('wal:none', [frame.t('noWal')], rows.width, {
      ...center,
      anchor: 'middle',
      size: font.title,
    })
  }
  // The Raft log takes the heading's place. One fades out before the other fades in.
  const headingOpacity = 1 - Math.min(1, 2 * raftLogPresence(picture))
  const heading = [
    ...(geometry.hasCounter ? counterMarks(picture) : [...titleMarks(picture), ...limitLabelMarks(picture)]),
    ...(geometry.isNarrow ? purgeTimerMarks(picture) : []),
  ]
  return [
    ...transformMarks(heading, { ...ORIGIN, opacity: headingOpacity }),
    ...olderSegmentsMarks(picture),
    ...preallocatedFileMarks(picture),
    ...bracketMarks(picture),
    ...trays.flatMap((tray) => segmentMarks(tray, picture)),
    ...(geometry.hasCounter ? [] : limitLineMarks(picture)),
    ...(geometry.isNarrow ? [] : purgeTimerMarks(picture)),
    ...snapshotFilesMarks(picture),
    ...flagMarks(picture),
    ...raftLogMarks(picture),
    ...tokenFlightMarks(picture),
    ...nameFlightMarks(picture),
  ]
}
