import type { Name } from '../../model/name.ts'
import { isNetworkLinkUp } from '../../model/frames/reachability.ts'
import { isRemovedMember } from '../../model/frames/world.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { lerpPoint, curvePath } from '../graphics/geometry.ts'
import type { StageLayout } from '../layout/layout.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { DASH, STROKE } from '../graphics/measures.ts'
import { cutMark } from '../shared/glyphs.ts'

/** Draws the links between members. Members in a row get only the links to their neighbors. */
export const linksPass: DrawPass = (context) => context.reuse('links', () => linkMarks(context))

function linkMarks({ layout, world, has, emphasis, slash }: DrawContext): readonly Mark[] {
  const isRow = emphasis.arrangement === 'row' && lineAxis(layout) !== null
  if (!has('link') && !isRow) return []
  const links = slash == null ? world.links : { ...world.links, groups: slash.sides }
  const removed = world.members.filter(isRemovedMember).map(({ name }) => name)
  const seats = [...layout.positions].filter(([name]) => !removed.includes(name))
  const presence = (name: Name): number => layout.presence?.get(name) ?? 1
  return seats.flatMap(([a, from], i) =>
    seats.slice(i + 1, isRow ? i + 2 : undefined).flatMap(([b, to]) => {
      const isUp = isNetworkLinkUp(links, a, b) && isNetworkLinkUp(links, b, a)
      const isCut = world.links.cuts.some((cut) => [a, b].includes(cut.from) && [a, b].includes(cut.to))
      const isSubject = emphasis.parts.includes('cuts') ? !isUp : isCut && emphasis.arrangement !== undefined
      const control = lerpPoint(from, to, 0.5)
      const opacity = Math.min(presence(a), presence(b))
      if (opacity <= 0) return []
      const link = shapeMark(`link:${a}:${b}`, curvePath(from, control, to), {
        stroke: !isUp
          ? 'bad'
          : isRow
            ? 'l3'
            : emphasis.arrangement !== undefined && seats.length <= 3
              ? 'l2'
              : 'l1',
        width: isRow || isSubject ? STROKE.highlight : isUp ? 1 : STROKE.thin,
        dash: isUp ? [] : DASH.regular,
        opacity,
      })
      const cuts = world.links.cuts.flatMap((cut) => {
        if (cut.from === a && cut.to === b) return cutMark(`link:${a}:${b}:cut`, from, control, to)
        return cut.from === b && cut.to === a ? cutMark(`link:${b}:${a}:cut`, to, control, from) : []
      })
      return [link, ...cuts.map((cut) => (isSubject ? { ...cut, scale: 1.8 } : cut))]
    }),
  )
}

/** Returns the axis along which all members lie, or null if they are not in one row or column. */
export function lineAxis({ positions }: StageLayout): 'x' | 'y' | null {
  const isConstant = (axis: 'x' | 'y'): boolean =>
    new Set([...positions.values()].map((at) => at[axis])).size === 1
  return isConstant('y') ? 'x' : isConstant('x') ? 'y' : null
}
