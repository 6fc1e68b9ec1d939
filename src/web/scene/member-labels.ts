import type { Name } from '../../model/input/input.ts'
import {
  boxAround,
  circleOverlapDepth,
  inflateBox,
  isBoxInside,
  lineLengthInBox,
  overlapArea,
  polarToPoint,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { OVERLAY_Z_INDEX, textMark, type Mark } from './mark.ts'
import { estimateTextWidth } from './text-width.ts'
import { messageGlyphScale } from './tracks.ts'

/** Text of the label beside a member glyph: its role and a line of details. */
export interface MemberLabelText {
  readonly member: Name
  readonly role: string
  readonly details: string
  /** Whether the member has a leader icon or vote ring, so that a label above it must keep more distance. */
  readonly tall: boolean
}

export interface MemberLabel {
  readonly content: MemberLabelText
  readonly box: Box
  readonly anchor: 'start' | 'middle' | 'end'
}

const ROLE_FONT = { size: 16, weight: 640, line: 20 }
const DETAILS_FONT = { size: 14, weight: 420, line: 18 }
/** Minimum width in pixels reserved for the details line, so that small text changes do not move the label. */
const MIN_DETAILS_WIDTH = 132
/** Placement penalty for dropping a label's details line, about the same as two links crossing the label. */
const DROP_DETAILS_PENALTY = 60
/** Half the height in pixels of a message glyph at scale 1, plus its offset from the link. */
const MESSAGE_MARGIN = 14
const ANGLES = Array.from({ length: 24 }, (_, i) => i * 15)

interface Candidate extends MemberLabel {
  /** Cost of overlapping things that must not be covered. Zero for a usable position. */
  readonly hard: number
  readonly soft: number
}

/**
 * Places each member's label where it covers the least. A label that would cover a member, label, card, partition line
 * or button first loses its details and is then omitted.
 */
export function placeMemberLabels(
  content: readonly MemberLabelText[],
  layout: StageLayout,
  cards: readonly Box[],
  links: readonly Line[],
): readonly MemberLabel[] {
  const all = new Map(
    content.map((label) => [
      label.member,
      [
        ...candidates(label, layout, cards, links),
        ...candidates({ ...label, details: '' }, layout, cards, links).map((spot) => ({
          ...spot,
          soft: spot.soft + DROP_DETAILS_PENALTY,
        })),
      ],
    ]),
  )
  const chosen = new Map<Name, Candidate>()
  const order = [...content].sort(
    (a, b) => countFreePositions(all.get(a.member)) - countFreePositions(all.get(b.member)),
  )
  for (let pass = 0; pass < 3; pass++) {
    for (const { member } of order) {
      const others = [...chosen.values()].filter((label) => label.content.member !== member)
      const spot = cheapest(all.get(member) ?? [], others)
      if (spot !== null) chosen.set(member, spot)
    }
  }
  const kept: MemberLabel[] = []
  for (const { member } of order) {
    const label = chosen.get(member)
    if (label === undefined) continue
    const placed = isClear(label, kept) ? label : shortened(label, layout, cards, links, kept)
    if (placed !== null) kept.push(placed)
  }
  return kept
}

/**
 * Returns a cache key of everything that a member label's position depends on. Texts of equal size get the same key.
 */
export function memberLabelCacheKey({ member, role, details, tall }: MemberLabelText): readonly unknown[] {
  return [member, roleWidth(role), details === '' ? 0 : detailsWidth(details), tall]
}

/** Returns a placed member label with its text updated and its position unchanged. */
export function withUpdatedLabelText(label: MemberLabel, content: readonly MemberLabelText[]): MemberLabel {
  const now = content.find(({ member }) => member === label.content.member)
  if (now === undefined) return label
  return { ...label, content: label.content.details === '' ? { ...now, details: '' } : now }
}

export function memberLabelMarks(label: MemberLabel): readonly Mark[] {
  const { content, box, anchor } = label
  const id = `plate:${content.member}`
  const x = anchor === 'start' ? box.x : anchor === 'end' ? box.x + box.width : box.x + box.width / 2
  const common = { x, anchor, halo: 'bg0', z: OVERLAY_Z_INDEX + 4 } as const
  return [
    textMark(`${id}:role`, content.role, {
      ...common,
      y: box.y + 15.5,
      size: ROLE_FONT.size,
      weight: ROLE_FONT.weight,
    }),
    ...(content.details === ''
      ? []
      : [
          textMark(`${id}:facts`, content.details, {
            ...common,
            y: box.y + 33.5,
            size: DETAILS_FONT.size,
            fill: 'i2',
          }),
        ]),
  ]
}

function candidates(
  content: MemberLabelText,
  layout: StageLayout,
  cards: readonly Box[],
  links: readonly Line[],
): readonly Candidate[] {
  const spot = layout.positions.get(content.member)
  if (spot === undefined) return []
  const width = Math.max(roleWidth(content.role), content.details === '' ? 0 : detailsWidth(content.details))
  const height = ROLE_FONT.line + (content.details === '' ? 0 : DETAILS_FONT.line)
  return ANGLES.map((angle) => {
    const box = boxBeside(spot, angle, width, height, layout.k, content.tall)
    const dx = Math.sin((angle * Math.PI) / 180)
    const anchor = dx > 0.3 ? 'start' : dx < -0.3 ? 'end' : 'middle'
    return {
      content,
      box,
      anchor,
      hard: hardCost(box, content.member, layout, cards),
      soft: softCost(box, spot, angle, layout, links),
    }
  })
}

const roleWidth = (role: string): number => estimateTextWidth(role, ROLE_FONT.size, ROLE_FONT.weight)
const detailsWidth = (facts: string): number =>
  Math.max(MIN_DETAILS_WIDTH, estimateTextWidth(facts, DETAILS_FONT.size, DETAILS_FONT.weight))

/** Returns the label box that just touches a member's clearance circle in the given direction. */
function boxBeside(spot: Point, angle: number, width: number, height: number, k: number, tall: boolean): Box {
  const up = tall && (angle < 30 || angle > 330)
  const reach = (up ? 93 : 80) * k + 5
  const u = polarToPoint(1, angle)
  const at = (step: number): Box => {
    const t = reach + 2 * step
    return boxAround({ x: spot.x + u.x * t, y: spot.y + u.y * t }, width, height)
  }
  // Binary search: overlap shrinks with distance, and is certainly zero half a diagonal further out.
  let [near, far] = [0, Math.ceil(Math.hypot(width, height) / 4)]
  while (near < far) {
    const middle = (near + far) >> 1
    if (circleOverlapDepth(at(middle), spot, reach) <= 0) far = middle
    else near = middle + 1
  }
  return at(far)
}

function hardCost(box: Box, member: Name, layout: StageLayout, cards: readonly Box[]): number {
  let cost = isBoxInside(box, layout.size, 6) ? 0 : 4000
  for (const [name, spot] of layout.positions) {
    if (name !== member) cost += Math.max(0, circleOverlapDepth(box, spot, 80 * layout.k + 3)) * 60
  }
  for (const other of [...layout.reserved, ...cards]) cost += overlapArea(inflateBox(box, 4), other)
  for (const divider of layout.partitionLines) cost += lineLengthInBox(divider, inflateBox(box, 8)) * 12
  return cost
}

/**
 * Returns the penalty for undesirable positions: near links, where messages cover the text, or facing the stage's
 * center.
 */
function softCost(box: Box, spot: Point, angle: number, layout: StageLayout, links: readonly Line[]): number {
  let crossed = 0
  const lane = inflateBox(box, MESSAGE_MARGIN * messageGlyphScale(layout.k))
  for (const link of links) crossed += Math.min(40, lineLengthInBox(link, lane))
  const u = polarToPoint(1, angle)
  const out = { x: spot.x - layout.size.width / 2, y: spot.y - layout.size.height / 2 }
  const away = Math.max(1, Math.hypot(out.x, out.y))
  const turned = 1 - (u.x * out.x + u.y * out.y) / away
  const level = Math.abs(u.y) > 0.9 ? 8 : 0
  const arm = 18 * layout.k + 4
  const corners = [45, 135, 225, 315].map((at) => polarToPoint(Math.SQRT2 * 84 * layout.k, at))
  const onBrackets = corners.some(
    (at) => overlapArea(box, boxAround({ x: spot.x + at.x, y: spot.y + at.y }, arm, arm)) > 0,
  )
  return crossed * 0.8 + turned * 16 + level + (onBrackets ? 14 : 0)
}

function cheapest(spots: readonly Candidate[], others: readonly MemberLabel[]): Candidate | null {
  let best: Candidate | null = null
  let least = Infinity
  for (const spot of spots) {
    const shared = others.reduce((sum, other) => sum + overlapArea(inflateBox(spot.box, 3), other.box), 0)
    const cost = (spot.hard + shared) * 10 + spot.soft
    if (cost < least) [least, best] = [cost, spot]
  }
  return best
}

/** Counts a label's usable positions. Labels with the fewest are placed first. */
function countFreePositions(spots: readonly Candidate[] | undefined): number {
  return (spots ?? []).filter((spot) => spot.hard === 0).length
}

function isClear(label: Candidate, kept: readonly MemberLabel[]): boolean {
  return label.hard === 0 && kept.every((other) => overlapArea(inflateBox(label.box, 1), other.box) === 0)
}

function shortened(
  label: Candidate,
  layout: StageLayout,
  cards: readonly Box[],
  links: readonly Line[],
  kept: readonly MemberLabel[],
): MemberLabel | null {
  for (const content of [label.content, { ...label.content, details: '' }]) {
    const clear = candidates(content, layout, cards, links).filter((spot) => isClear(spot, kept))
    const best = cheapest(clear, [])
    if (best !== null) return best
  }
  return null
}
