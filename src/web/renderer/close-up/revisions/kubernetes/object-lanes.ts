import { KUBE_KEY_PREFIX } from '../../../../../model/kubernetes/key.ts'
import { elide, fittingLabel } from '../../../inside/parts.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../../mark.ts'
import { truncateText } from '../../../text-width.ts'
import { laneMarks } from '../lanes.ts'
import { presenceOf, type LivePiece, type Picture } from '../picture.ts'

/** Draws a lane's line, with the object's kind above its key. A narrow stage has room only for the end of the name. */
export function objectLaneMarks(lane: LivePiece<'lane'>, picture: Picture): readonly Mark[] {
  const { id, key, type, count, pose, exit } = lane
  if (key !== null && type === null) return laneMarks(lane, picture)
  const { regions, frame, view } = picture
  const { font, lanes, density } = regions
  const width = pose.x - lanes.x - 8
  const size = density === 'narrow' ? font.small + 1 : Math.min(font.value + 1, pose.level / 2 - 2)
  const [upper, lower] = [
    { y: -2, anchor: 'start' },
    { y: font.small + 1, size: font.small, anchor: 'start' },
  ] as const
  const line = shapeMark(`${id}:line`, `M${width + 8} 0H${lanes.width}`, { stroke: 'l1' })
  const place = { x: lanes.x, y: pose.y, opacity: presenceOf(lane) }
  if (key === null) {
    const more = [frame.t('moreKeys', { n: count }), `+${count}`]
    const kinds = [frame.t('backgroundKinds'), frame.t('backgroundKindsBrief')]
    const labels = [
      ...fittingLabel(`${id}:label`, more, width, { ...upper, size: font.small + 1 }),
      ...fittingLabel(`${id}:kinds`, kinds, width + 6, lower),
    ]
    return transformMarks([line, ...labels], place)
  }
  const path = key.slice(density === 'narrow' ? key.lastIndexOf('/') + 1 : KUBE_KEY_PREFIX.length)
  const box = { x: -4, y: -pose.level / 2, width: width + 4, height: pose.level }
  const marks = [
    line,
    shapeMark(id, key === picture.key ? `M-6 ${-size}V${font.small + 3}` : '', {
      stroke: 'i1',
      width: 3,
      item: exit === undefined ? { kind: 'key', member: view.member, text: key, box } : undefined,
    }),
    textMark(`${id}:type`, truncateText(type ?? '', width / 1.05, size), { ...upper, size, weight: 680 }),
    textMark(`${id}:key`, elide(path, width, font.small), { ...lower, mono: true, fill: 'i2' }),
  ]
  return transformMarks(marks, place)
}
