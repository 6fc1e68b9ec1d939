import type { Name } from '../../model/name.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import type { Point } from '../graphics/geometry.ts'
import { CROWN } from '../shared/glyphs.ts'
import { statusTexts } from '../ring/members.ts'
import { shapeMark, termLineColor, textMark, type Mark } from '../graphics/mark.ts'
import { estimateTextWidth, truncateText, BASELINE_EMS } from '../graphics/text-width.ts'
import { fittingLabel } from '../storage/piece-marks.ts'
import { WEIGHT } from '../graphics/measures.ts'

/**
 * Draws an opened member's crown, name, role and term on one line that starts at `at` and is at most `room` pixels long.
 * `text` is the name and the full status, for the member's item.
 */
export function memberTitleMarks(
  name: Name,
  context: DrawContext,
  { x: left, y }: Point,
  size: number,
  room: number,
): { readonly marks: readonly Mark[]; readonly text: string } {
  const member = context.world.members.find((one) => one.name === name)
  if (member === undefined) return { marks: [], text: name }
  const leads = member.role === 'leader' && member.status !== 'down'
  const x = left + (leads ? 1.5 * size : 0)
  const shortName = truncateText(name, Math.min(200, room / 2), size)
  const after = x + estimateTextWidth(shortName, size, WEIGHT.bold) + BASELINE_EMS * size
  const statuses = statusTexts(member, context)
  const crown = { x: left + 0.6 * size, y, scale: size / 19, fill: termLineColor(member.term) }
  return {
    marks: [
      ...(leads ? [shapeMark(`title:${name}:crown`, CROWN, crown)] : []),
      textMark(`title:${name}:name`, shortName, { x, y, anchor: 'start', size, weight: WEIGHT.bold }),
      ...fittingLabel(`title:${name}:status`, statuses, left + room - after, {
        x: after,
        y,
        size,
        fill: member.status === 'down' ? 'bad' : 'i2',
      }),
    ],
    text: [name, ...statuses.slice(0, 1)].join(' '),
  }
}
