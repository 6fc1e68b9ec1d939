import { polygonHull } from 'd3'

import type { Name } from '../../model/name.ts'
import { isNetworkLinkUp } from '../../model/frames/reachability.ts'
import { memberVoterSets } from '../../model/frames/voter-sets.ts'
import { isRemovedMember } from '../../model/frames/world.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  clamp,
  curvePath,
  formatCoord,
  linePath,
  ORIGIN,
  type Line,
  type Point,
} from '../graphics/geometry.ts'
import type { StageLayout } from '../layout/layout.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { linkControlPoint } from '../layout/cutaway.ts'
import { DASH, STROKE, WEIGHT } from '../graphics/measures.ts'
import { cutMark } from '../shared/glyphs.ts'

/** The height of a brace's two-line label, in multiples of its font size. */
const BRACE_LABEL_EMS = 2.5

/** Draws the partition, which fades in and out as the members glide, with its side without a quorum shaded. */
export const partitionLayer: DrawPass = (context) => {
  const { from, to, share } = context.glide
  const isNew = from.partitionLines.length === 0 && to.partitionLines.length > 0
  const isHealed = to.partitionLines.length === 0
  const layout = isHealed ? from : to
  const lines = layout.partitionLines.flatMap((line, i) => [
    shapeMark(`partition:${i}`, linePath(line), { stroke: 'i2', width: 8 }),
    shapeMark(`partition:${i}:core`, linePath(line), { stroke: 'bg0', width: 4.5 }),
  ])
  const opacity = isHealed ? 1 - share : isNew ? share : 1
  const braces = braceMarks(context)
  const shading = context.has('link') || braces.length > 0 ? minorityShading(context) : []
  return transformMarks([...shading, ...lines, ...braces], { ...ORIGIN, opacity })
}

/** Draws the links between members. Members in a row get only the links to their neighbors. */
export const linksLayer: DrawPass = (context) => context.reuse('links', () => linkMarks(context))

function linkMarks({ layout, world, has, emphasis }: DrawContext): readonly Mark[] {
  const isRow = emphasis.arrangement === 'row' && lineAxis(layout) !== null
  if (!has('link') && !isRow) return []
  const removed = world.members.filter(isRemovedMember).map(({ name }) => name)
  const seats = [...layout.positions].filter(([name]) => !removed.includes(name))
  const presence = (name: Name): number => layout.presence?.get(name) ?? 1
  const opennessOf = (name: Name): number =>
    layout.cutaways?.find(({ member }) => member === name)?.openness ?? 0
  const openness = seats.reduce((sum, [name]) => sum + opennessOf(name), 0)
  return seats.flatMap(([a, from], i) =>
    seats.slice(i + 1, isRow ? i + 2 : undefined).flatMap(([b, to]) => {
      const isUp = isNetworkLinkUp(world.links, a, b) && isNetworkLinkUp(world.links, b, a)
      const isCut = world.links.cuts.some((cut) => [a, b].includes(cut.from) && [a, b].includes(cut.to))
      const isSubject = emphasis.parts.includes('cuts') ? !isUp : isCut && emphasis.arrangement !== undefined
      const control = linkControlPoint(layout, from, to)
      // Beside an opened member, only its own links are drawn.
      const opacity = Math.min(presence(a), presence(b), 1 - openness + opennessOf(a) + opennessOf(b))
      if (opacity <= 0) return []
      const link = shapeMark(`link:${a}:${b}`, curvePath(from, control, to), {
        stroke: isSubject ? 'i1' : isRow || !isUp ? 'l3' : openness > 0.5 ? 'l2' : 'l1',
        width: isRow || isSubject ? 2.5 : 1,
        dash: isUp ? [] : DASH.dotted,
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

/** Shades the side of a two-way partition that has no quorum, unless neither has one. */
function minorityShading({ world, glide: { to: layout } }: DrawContext): readonly Mark[] {
  const [line, second] = layout.partitionLines
  // Members may disagree about the configuration, so each one counts by its own.
  const hasQuorum = (group: readonly Name[]): boolean =>
    world.members.some(
      (member) =>
        group.includes(member.name) &&
        memberVoterSets(member, world).every(
          ({ names, quorum }) => names.filter((name) => group.includes(name)).length >= quorum,
        ),
    )
  const minorities = (world.links.groups ?? []).filter((group) => !hasQuorum(group))
  const inside = minorities[0]?.flatMap((name) => layout.positions.get(name) ?? [])[0]
  if (line === undefined || second !== undefined || minorities.length > 1 || inside === undefined) return []
  return [shapeMark('minority', halfPath(line, inside, layout.size), { fill: 'bg3', opacity: 0.5 })]
}

/** Returns the SVG path of the part of the stage on the same side of the partition line as `inside`. */
function halfPath(line: Line, inside: Point, { width, height }: StageLayout['size']): string {
  const side = (x: number, y: number): number =>
    (line.x2 - line.x1) * (y - line.y1) - (line.y2 - line.y1) * (x - line.x1)
  const corners = [0, width].flatMap((x) => [0, height].map((y): [number, number] => [x, y]))
  const kept = corners.filter(([x, y]) => side(x, y) * side(inside.x, inside.y) > 0)
  const hull = polygonHull([...kept, [line.x1, line.y1], [line.x2, line.y2]])
  return hull === null ? '' : `M${hull.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}Z`
}

/** Returns the axis along which all members lie, or null if they are not in one row or column. */
export function lineAxis({ positions }: StageLayout): 'x' | 'y' | null {
  const isConstant = (axis: 'x' | 'y'): boolean =>
    new Set([...positions.values()].map((at) => at[axis])).size === 1
  return isConstant('y') ? 'x' : isConstant('x') ? 'y' : null
}

/** Draws a brace below or beside each side of a partition, labeled with its size and whether it has a quorum. */
function braceMarks({
  world: { links, cluster },
  size: stage,
  layout,
  emphasis,
  has,
  t,
}: DrawContext): readonly Mark[] {
  const axis = lineAxis(layout)
  if (!has('brace') || emphasis.arrangement === undefined || axis === null) return []
  const { k } = layout
  const preferredSize = clamp(15 * k, 16, 24)
  return (links.groups ?? []).flatMap((group, i) => {
    const centers = group.flatMap((name) => layout.positions.get(name) ?? [])
    const along = centers.map((center) => center[axis])
    const [from, to] = [Math.min(...along) - 70 * k, Math.max(...along) + 70 * k]
    const off = (centers[0]?.[axis === 'x' ? 'y' : 'x'] ?? 0) + 74 * k + 12
    const [start, end, across] = [from, to, off].map(formatCoord)
    const d = axis === 'x' ? `M${start} ${across}v8H${end}v-8` : `M${across} ${start}h8V${end}h-8`
    const outcome = t(centers.length >= cluster.quorum ? 'majority' : 'noMajority')
    const count = t('count', { n: centers.length, of: cluster.voters })
    // The label shrinks to stay on the stage.
    const fitting =
      axis === 'x'
        ? (stage.height - off - 14) / BRACE_LABEL_EMS
        : (stage.width - off - 20) /
          Math.max(estimateTextWidth(count, 1, WEIGHT.bold), estimateTextWidth(outcome, 0.9))
    const size = clamp(fitting, layout.minFontSize, preferredSize)
    const at =
      axis === 'x'
        ? { x: (from + to) / 2, y: off + 14 + size }
        : ({ x: off + 18, y: (from + to) / 2 - 3, anchor: 'start' } as const)
    return [
      shapeMark(`brace:${i}`, d, { stroke: 'i1', width: STROKE.strong }),
      textMark(`brace:${i}:count`, count, { ...at, size, weight: WEIGHT.bold }),
      textMark(`brace:${i}:outcome`, outcome, {
        ...at,
        y: at.y + size * 1.2,
        size: Math.max(size * 0.9, layout.minFontSize),
        fill: 'i2',
      }),
    ]
  })
}
