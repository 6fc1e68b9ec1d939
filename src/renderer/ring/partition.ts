/** A partition in the ring: its line, the sizes of its sides, and the line that the user is drawing. */
import { polygonHull } from 'd3'
import { findQuorumSide } from '../../model/frames/reachability.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  clamp,
  formatCoord,
  linePath,
  ORIGIN,
  type Line,
  type Point,
  isRightOf,
  boxAround,
  boxCenter,
  boxPath,
  lerpPoint,
  lineBetween,
  pointToward,
  type Box,
} from '../graphics/geometry.ts'
import type { StageLayout } from '../layout/layout.ts'
import {
  withRole,
  shapeMark,
  textMark,
  transformMarks,
  type Mark,
  termLineColor,
  type ShapeMark,
  type ColorToken,
  type MarkItem,
} from '../graphics/mark.ts'
import { estimateTextWidth, BASELINE_EMS } from '../graphics/text-width.ts'
import { STROKE, WEIGHT, FONT_SIZE, RADIUS } from '../graphics/measures.ts'
import { lineAxis } from './network.ts'
import { takenBoxes } from './overlays.ts'
import { isBoxFree } from '../layout/place-box.ts'
import { placeSideLabels, type SideLabel } from './side-labels.ts'
import { formatPartitionLabel } from '../shared/selection.ts'

const LINE = { stroke: 'bad', width: 4.5, round: true } as const
/** The height of a brace's two-line label, in multiples of its font size. */
const BRACE_LABEL_EMS = 2.5

/**
 * Draws the partition, with its side without a quorum shaded. It fades in and out as the members glide, except that in
 * free play a new line is there at once, because it replaces the one that the user has drawn.
 */
export const partitionPass: DrawPass = (context) => {
  const { from, to, share } = context.glide
  const isNew = from.partitionLines.length === 0 && to.partitionLines.length > 0
  const isHealed = to.partitionLines.length === 0
  const layout = isHealed ? from : to
  const lines = layout.partitionLines.map((line, i) => shapeMark(`partition:${i}`, linePath(line), LINE))
  const opacity = isHealed ? 1 - share : isNew ? share : 1
  const braces = braceMarks(context)
  const shading = context.has('link') || braces.length > 0 ? minorityShading(context) : []
  return [
    ...transformMarks(shading, { ...ORIGIN, opacity }),
    ...transformMarks([...withRole('partition', lines), ...withRole('quorum', braces)], {
      ...ORIGIN,
      opacity: isNew && context.isFreePlay ? 1 : opacity,
    }),
  ]
}

/** Shades the side of a two-way partition that has no quorum, unless neither has one. */
function minorityShading({ world, hidesHints, glide: { to: layout } }: DrawContext): readonly Mark[] {
  const [line, second] = layout.partitionLines
  const groups = world.links.groups ?? []
  const minorities = groups.filter((group) => group !== findQuorumSide(groups, world))
  const inside = minorities[0]?.flatMap((name) => layout.positions.get(name) ?? [])[0]
  if (
    hidesHints === true ||
    line === undefined ||
    second !== undefined ||
    minorities.length > 1 ||
    inside === undefined
  )
    return []
  return [shapeMark('minority', halfPath(line, inside, layout.size), { fill: 'bg3', opacity: 0.5 })]
}

/** Returns the SVG path of the part of the stage on the same side of the partition line as `inside`. */
function halfPath(line: Line, inside: Point, { width, height }: StageLayout['size']): string {
  const corners = [0, width].flatMap((x) => [0, height].map((y): [number, number] => [x, y]))
  const kept = corners.filter(([x, y]) => isRightOf(line, { x, y }) === isRightOf(line, inside))
  const hull = polygonHull([...kept, [line.x1, line.y1], [line.x2, line.y2]])
  return hull === null ? '' : `M${hull.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}Z`
}

/** Draws a brace below or beside each side of a partition, labeled with its running members and whether they are a quorum. */
function braceMarks({
  world: { links, cluster, members },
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
    const n = members.filter(({ name, status }) => status === 'running' && group.includes(name)).length
    const outcome = t(n >= cluster.quorum ? 'majority' : 'noMajority')
    const count = t('count', { n, of: cluster.voters })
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
      shapeMark(`brace:${i}`, d, { stroke: 'i1', width: STROKE.strong, roles: ['brace'] }),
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

/** Labels a partition's line with the way to heal it, and each side with its size. */
export const partitionLabelsPass: DrawPass = (context, below) => {
  const { glide, slash } = context
  const [line] = glide.to.partitionLines
  if (
    line === undefined ||
    glide.share < 1 ||
    slash != null ||
    below.some(({ roles }) => roles.includes('brace'))
  )
    return []
  const text = formatPartitionLabel(context)
  const [width, height] = [Math.ceil(estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold)) + 20, 24]
  const [start, end] = [
    { x: line.x1, y: line.y1 },
    { x: line.x2, y: line.y2 },
  ]
  const covers = takenBoxes(context, below)
  const sides = placeSideLabels(context, glide.to, covers)
  const taken = [...covers, ...sides.map(({ box }) => box)]
  const spots = LABEL_SHARES.map((share) => boxAround(lerpPoint(start, end, share), width, height))
  const box = spots.find((spot) => isBoxFree(glide.to, spot, taken))
  // Without room for the label, the line itself can still be clicked.
  const item = { kind: 'partition', text, box: box ?? boxAround(lerpPoint(start, end, 0.5), 18, 18) } as const
  const label =
    box === undefined
      ? [shapeMark('partition', '', { item })]
      : pillMarks('partition', box, text, FONT_SIZE.note, { fill: 'bg0', stroke: 'bad', ink: 'bad' }, item)
  return [...label, ...sideLabelMarks(sides, context)]
}

/** Where to try a line's label, as shares of its length. */
const LABEL_SHARES = [0.94, 0.06, 0.88, 0.12, 0.8, 0.2, 0.7, 0.3, 0.6, 0.4, 0.5]

/** Draws the line that the user is drawing, and the sides that it would make. */
export const slashPass: DrawPass = (context, below) => {
  const { slash } = context
  if (slash == null) return []
  const { line, sides } = slash
  if (sides.some((side) => side.length === 0))
    return [shapeMark('slash', linePath(line), { ...LINE, stroke: 'l3' })]
  const [from, to] = [
    { x: line.x1, y: line.y1 },
    { x: line.x2, y: line.y2 },
  ]
  const reach = Math.hypot(context.size.width, context.size.height)
  const extended = lineBetween(pointToward(to, from, reach), pointToward(from, to, reach))
  return [
    shapeMark('slash:extended', linePath(extended), { ...LINE, width: STROKE.regular, opacity: 0.45 }),
    shapeMark('slash', linePath(line), LINE),
    ...sideLabelMarks(
      placeSideLabels(context, context.glide.to, takenBoxes(context, below), { line: extended, sides }),
      context,
    ),
  ]
}

function sideLabelMarks(labels: readonly SideLabel[], { world, colorTerm }: DrawContext): readonly Mark[] {
  return labels.flatMap(({ id, text, size, isMajority, box }) => {
    const fill = isMajority ? termLineColor(colorTerm(world.cluster.term)) : 'bad'
    return pillMarks(
      id,
      box,
      text,
      size,
      { fill, stroke: null, ink: 'on-term' },
      { kind: 'annotation', text, box },
    )
  })
}

function pillMarks(
  id: string,
  box: Box,
  text: string,
  size: number,
  { ink, ...paint }: Pick<ShapeMark, 'fill' | 'stroke'> & { readonly ink: ColorToken },
  item: MarkItem,
): readonly Mark[] {
  const { x, y } = boxCenter(box)
  return [
    shapeMark(id, boxPath(box, RADIUS.pill), { ...paint, width: STROKE.regular, item }),
    textMark(`${id}:text`, text, { x, y: y + BASELINE_EMS * size, size, weight: WEIGHT.bold, fill: ink }),
  ]
}
