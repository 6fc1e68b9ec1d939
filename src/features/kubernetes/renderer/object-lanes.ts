import { presenceOf } from '../../../renderer/storage/choreography.ts'
import { clamp } from '../../../renderer/graphics/geometry.ts'
import { elide, fittingLabel } from '../../../renderer/storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../../renderer/graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../../renderer/graphics/text-width.ts'
import { laneMarks } from '../../../renderer/close-up/revisions/lanes.ts'
import { type LivePiece, type RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import { OBJECT_KEY_PREFIX } from '../../../model/stored-objects.ts'
import { measureDensity, OBJECT_LABEL_EMS } from './layout.ts'
import { STROKE, WEIGHT } from '../../../renderer/graphics/measures.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** Draws a lane's line, with the object's kind above its key. A narrow stage or a low lane has room only for the name. */
export function objectLaneMarks(lane: LivePiece<'lane'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, key, type, count, pose, exit } = lane
  if (key !== null && type === null) return laneMarks(lane, picture)
  const { regions, context, view } = picture
  const { font, lanes, area } = regions
  const density = measureDensity(area)
  const width = pose.x - lanes.x - 8
  const isStacked = density === 'narrow' || pose.level >= OBJECT_LABEL_EMS * font.small
  const size = density === 'narrow' ? font.small + 1 : clamp(pose.level / 2 - 2, font.small, font.body + 1)
  const upper = { y: isStacked ? -2 : BASELINE_EMS * font.small, anchor: 'start' } as const
  const lower = { y: isStacked ? font.small + 1 : upper.y, size: font.small, anchor: 'start' } as const
  const line = shapeMark(`${id}:line`, `M${width + 8} 0H${lanes.width}`, { stroke: 'l1' })
  const place = { x: lanes.x, y: pose.y, opacity: presenceOf(lane) }
  if (key === null) {
    const more = [context.t('moreKeys', { n: count }), `+${count}`]
    const { backgroundKinds, backgroundKindsBrief } = getLanguagePack(context.t.lang).kubernetes
    const kinds = [backgroundKinds, backgroundKindsBrief]
    const labels = [
      ...fittingLabel(`${id}:label`, more, width, { ...upper, size: font.small + 1 }),
      ...fittingLabel(`${id}:kinds`, isStacked ? kinds : [], width + 6, lower),
    ]
    return transformMarks([line, ...labels], place)
  }
  const path = key.slice(
    density === 'narrow' || !isStacked ? key.lastIndexOf('/') + 1 : OBJECT_KEY_PREFIX.length,
  )
  const name = truncateText(type ?? '', (isStacked ? width : width / 2) / 1.05, size)
  const x = isStacked ? 0 : estimateTextWidth(name, size, WEIGHT.bold) + 6
  const box = { x: -4, y: -pose.level / 2, width: width + 4, height: pose.level }
  const marks = [
    line,
    shapeMark(id, key === picture.key ? `M-6 ${-size}V${font.small + 3}` : '', {
      stroke: 'i1',
      width: STROKE.heavy,
      item: exit === undefined ? { kind: 'key', member: view.member, text: key, box } : undefined,
    }),
    textMark(`${id}:type`, name, { ...upper, size, weight: WEIGHT.bold }),
    textMark(`${id}:key`, elide(path, width - x, font.small), { ...lower, x, mono: true, fill: 'i2' }),
  ]
  return transformMarks(marks, place)
}
