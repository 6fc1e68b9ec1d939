import { boxAround, boxPath, clamp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { listEntries, type WalPicture } from './picture.ts'
import { isSpotlight } from '../../shared/emphasis.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

/** Real etcd's segment size in bytes (`wal.SegmentSizeBytes`). */
const REAL_SEGMENT_BYTES = 64_000_000
/** The width in pixels at the left of a phone's heading that is left for the purge's timer. */
export const NARROW_TIMER_WIDTH = 176

/** The pixels that the limit's handle and the note after it take at most. */
const HANDLE_WITH_NOTE_WIDTH = 330

/** How far an interrupted limit line reaches into a tray from each side, as a share of its height. */
const STUB_SHARE = 0.18

const LINE = { stroke: 'i1', width: STROKE.regular, dash: DASH.regular } as const

/** Returns the text of the limit's handle, and its box, which stays within the heading. */
function measureHandle({ context, geometry, blend, limitX }: WalPicture): { text: string; box: Box } {
  const { heading, font, isNarrow } = geometry
  const label = context.t('segmentLimit', { bytes: blend.view.wal.segmentBytes })
  const text = context.inside?.canAct === true ? `‹ ${label} ›` : label
  const width = estimateTextWidth(text, font.label, WEIGHT.bold) + 20
  const left = heading.x + (isNarrow ? NARROW_TIMER_WIDTH : 0) + width / 2
  const x = Math.min(Math.max(limitX, left), heading.x + heading.width - width / 2)
  return { text, box: boxAround({ x, y: heading.y + heading.height / 2 - 3 }, width, font.label + 12) }
}

/** Draws the key to the gray records, which goes to the right of the limit's handle if the left has no room. */
export function scaleNoteMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry } = picture
  const { heading, font, isNarrow } = geometry
  if (isNarrow || isSpotlight(context)) return []
  const end = measureHandle(picture).box.x - 16
  const notes = [context.t('walScaleNote'), context.t('walScaleBrief')]
  const style = { y: heading.y + heading.height / 2 + 2, size: font.label }
  const atLeft = fittingLabel('wal:subtitle', notes, end - heading.x, { ...style, x: heading.x })
  const right = heading.x + heading.width
  return atLeft.length > 0
    ? atLeft
    : fittingLabel('wal:subtitle', notes, right - end - HANDLE_WITH_NOTE_WIDTH, {
        ...style,
        x: right,
        anchor: 'end',
      })
}

/** Draws the limit's handle, and beside it the size that real etcd uses. */
export function limitLabelMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend } = picture
  const { heading, font } = geometry
  const { text, box } = measureHandle(picture)
  const y = box.y + box.height / 2 + BASELINE_EMS * font.label
  const after = box.x + box.width + 8
  const real = blend.view.wal.segmentBytes < REAL_SEGMENT_BYTES ? [context.t('realSegmentSize')] : []
  return [
    shapeMark('wal:limit:stem', `M0 ${box.y + box.height}v8`, { ...LINE, x: picture.limitX }),
    shapeMark('wal:limit', boxPath(box, RADIUS.pill), {
      fill: 'bg2',
      stroke: 'l3',
      item: { kind: 'line', text, box },
    }),
    textMark('wal:limit:text', text, {
      x: box.x + box.width / 2,
      y,
      size: font.label,
      weight: WEIGHT.bold,
    }),
    ...fittingLabel('wal:limit:real', real, heading.x + heading.width - after, {
      x: after,
      y,
      size: font.label,
    }),
  ]
}

/** Draws the limit line. It is interrupted where it would cross a segment's name, a label under a flag, or an entry of a bare close-up. */
export function limitLineMarks({ geometry, trays, limitX }: WalPicture): readonly Mark[] {
  const marks = trays.map((tray) => {
    const { id, box, pose, enter, exit } = tray
    const crossesEntry = listEntries([tray]).some(({ box: { x, width } }) => x < limitX && limitX < x + width)
    const [top, length] = [box.y - 4, box.height + 8]
    const stubs = `M0 ${top}v${STUB_SHARE * length}M0 ${top + length}v${-STUB_SHARE * length}`
    return shapeMark(`${id}:limit`, geometry.isBare && crossesEntry ? stubs : `M0 ${top}v${length}`, {
      ...LINE,
      opacity: clamp(pose.opacity) * (enter?.progress ?? 1) * (1 - (exit?.progress ?? 0)),
    })
  })
  return transformMarks(marks, { ...ORIGIN, x: limitX })
}
