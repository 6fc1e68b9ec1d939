import { isRemovedMember, type MemberView } from '../../model/frames/world.ts'
import { circlePath, type Point } from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { measurePowerButton } from '../layout/seat.ts'

/** The radius for which the icons are drawn. */
const UNITS = 16
const POWER = 'M0-7.6V-0.6M4.5-4.9A6.7 6.7 0 1 1-4.5-4.9'
/** A plug, because a triangle means *Play*, and a circular arrow *Replay*. */
const PLUG = 'M-3-9V-4M3-9V-4M-6-4H6V-1A6 6 0 0 1-6-1ZM0 5V9.5'
const HOVER_SCALE = 1.14

/** Returns whether a member has a power button. A removed member that has exited cannot return. */
export function hasPowerButton(member: MemberView): boolean {
  return !isRemovedMember(member) || member.status !== 'down'
}

/** Draws the button that crashes or restarts a member, relative to the center of its disc, or else at `place`. */
export function powerButtonMarks(
  member: MemberView,
  { powerButtons, disc }: DrawContext,
  place?: Point & { readonly radius: number },
): readonly Mark[] {
  if (powerButtons === undefined || !hasPowerButton(member)) return []
  const onRim = measurePowerButton(disc.radius)
  const { x, y, radius } = place ?? { ...onRim, y: -onRim.x }
  const id = `member:${member.name}:power`
  const isHovered = powerButtons.hovered === member.name
  const marks =
    member.status === 'down'
      ? [
          shapeMark(id, circlePath(UNITS), { fill: 'i1' }),
          shapeMark(`${id}:icon`, PLUG, { fill: 'bg0', stroke: 'bg0', width: 2.2, round: true }),
        ]
      : [
          shapeMark(id, circlePath(UNITS), isHovered ? { fill: 'bad' } : { fill: 'bg2', stroke: 'l3' }),
          shapeMark(`${id}:icon`, POWER, { stroke: isHovered ? 'on-term' : 'i1', width: 2.2, round: true }),
        ]
  return transformMarks(marks, { x, y, scale: (radius / UNITS) * (isHovered ? HOVER_SCALE : 1) })
}
