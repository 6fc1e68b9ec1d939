import type { Mark } from '../mark.ts'
import { factLabel, fadeOf, FONT, type Interior } from './parts.ts'

/** The least distance in pixels to the next lane that leaves room for a label. */
const MIN_PITCH = 40

/** Numbers the generations of the selected key below its lane, if it has been deleted and its whole history is listed. */
export function generationMarks({ machine, frame, quadrants: { lanes } }: Interior): readonly Mark[] {
  const { db } = machine.view
  const dots = machine
    .all('dot')
    .filter(({ row, exit }) => row.key === frame.inside?.key && exit === undefined)
    .sort((a, b) => a.row.position - b.row.position)
  const y = dots[0]?.pose.y ?? 0
  const isCrowded = machine.all('lane').some(({ pose }) => pose.y > y && pose.y - y < MIN_PITCH)
  const isComplete = db !== null && db.rows.length === db.rowCount
  if (isCrowded || !isComplete || dots.every(({ row }) => row.value !== null)) return []
  const firsts = dots.filter((_, i) => i === 0 || dots[i - 1]?.row.value === null)
  return firsts.flatMap((first, i) => {
    const x = Math.max(lanes.x, first.pose.x - 14)
    const room = (firsts[i + 1]?.pose.x ?? lanes.x + lanes.width + 24) - 18 - x
    const texts = [frame.t('generation', { n: i + 1 }), frame.t('generationBrief', { n: i + 1 })]
    const opacity = first.pose.opacity < 1 ? 1 : fadeOf(first)
    return factLabel(`generation:${i}`, texts, room, {
      x,
      y: y + 26,
      size: FONT.small,
      weight: 640,
      fill: 'i2',
      opacity,
    })
  })
}
