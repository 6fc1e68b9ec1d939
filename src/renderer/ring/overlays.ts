import { easeBackOut } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import { calloutCardMarks, calloutMarks } from '../shared/callout.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxPath,
  clamp,
  clampBoxToStage,
  cornerBracketsPath,
  curvePath,
  distance,
  inflateBox,
  lerp,
  nearestPointInBox,
  overlapArea,
  pointToward,
  type Box,
} from '../graphics/geometry.ts'
import { findHighlightedEntries, isFeatured, isOutlining } from '../shared/emphasis.ts'
import { listDrawnItems, shapeMark, textBox, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { outerRimPoint } from '../layout/place-box.ts'
import type { StageLayout } from '../layout/layout.ts'
import { placeBoxCached } from '../shared/placement.ts'
import type { SelectableStageItem } from '../../model/frames/emphasis.ts'
import { findTargetBox, linkBetween } from '../shared/selection.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { crownBoxes } from './badge-boxes.ts'
import { placeSideLabels } from './side-labels.ts'
import { FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

const CALLOUT_START_SCALE = 0.6
/** As a callout opens, the text under it fades out before its own fades in. */
const COVERED_FADE_OUT: Interval = { from: 0, to: 0.5 }

/** Returns the boxes that a new label has to avoid. Messages are left out, since they move. */
export function takenBoxes(context: DrawContext, below: readonly Mark[]): readonly Box[] {
  const kinds = ['quorum', 'annotation', 'partition']
  const boxes = listDrawnItems(below).flatMap(({ kind, box }) => (kinds.includes(kind) ? box : []))
  return [...crownBoxes(context, context.glide.to), ...context.cards.map(({ box }) => box), ...boxes]
}

/** Places the note on disabled rules near the top left corner. On a crowded stage, it is lower and may touch the discs. */
function placeNote(layout: StageLayout, width: number, taken: readonly Box[]): Box {
  const near = { x: 0, y: 0 }
  const { box, isFree } = placeBoxCached(layout, { width, height: 28, near, taken })
  return isFree ? box : placeBoxCached(layout, { width, height: 23, near, taken, clearance: -7 }).box
}

/** Names the disabled safety rules so that exported images show them too. */
export const notesPass: DrawPass = (context, below) => {
  const { glide, rulesOff, size } = context
  const taken = takenBoxes(context, below)
  const marks: Mark[] = []
  const note =
    rulesOff.find((text) => estimateTextWidth(text, FONT_SIZE.body, WEIGHT.medium) < size.width / 2) ??
    rulesOff.at(-1)
  if (note !== undefined && glide.share === 1) {
    const width = Math.ceil(estimateTextWidth(note, FONT_SIZE.body, WEIGHT.medium)) + 40
    const box =
      glide.to.logs !== undefined
        ? { ...glide.to.logs.note, width, height: 26 }
        : placeNote(glide.to, width, [
            ...taken,
            ...placeSideLabels(context, glide.to).map((label) => label.box),
          ])
    marks.push(
      shapeMark('rules-off', boxPath(box, RADIUS.medium), {
        fill: 'bg2',
        stroke: 'i1',
        width: STROKE.regular,
        item: { kind: 'annotation', text: note, box },
      }),
      shapeMark('rules-off:icon', 'M0-6L6.5 5H-6.5ZM0-2.5V1.5M0 3V3.4', {
        x: box.x + 16,
        y: box.y + box.height / 2,
        stroke: 'i1',
        width: STROKE.regular,
        round: true,
      }),
      textMark('rules-off:text', note, {
        x: box.x + 28,
        y: box.y + box.height / 2 + 5,
        anchor: 'start',
        weight: WEIGHT.medium,
      }),
    )
  }
  return marks
}

/** Marks what is selected, hovered, or highlighted by a story's caption. */
export const selectionPass: DrawPass = (
  { selection, hover, emphasis, world, layout, has, motion },
  below,
) => {
  if (!has('menu') || (selection === null && hover === null && emphasis.mode !== 'outline')) return []
  const items = listDrawnItems(below)
  const brackets = (id: string, box: Box | null | undefined, width: number): readonly Mark[] => {
    if (box == null) return []
    const around = clampBoxToStage(inflateBox(box, clamp(box.height / 6, 3, 6)), layout.size)
    return [
      shapeMark(id, cornerBracketsPath(around, clamp(around.width / 10, 6, 16)), { stroke: 'i1', width }),
    ]
  }
  const emphasize = (id: string, target: SelectableStageItem | null, width: number): readonly Mark[] => {
    if (target === null) return []
    const [a, b] =
      target.kind === 'link' ? [target.a, target.b].map((name) => layout.positions.get(name)) : []
    const link = a && b && linkBetween(layout, a, b)
    return [
      ...(link === undefined
        ? []
        : [shapeMark(`${id}:line`, curvePath(link.start, link.control, link.end), { stroke: 'i1', width })]),
      ...brackets(id, findTargetBox(target, items, layout), width),
    ]
  }
  // A message that rests between the logs has a frame already.
  const isFramed = (target: SelectableStageItem): boolean =>
    target.kind === 'message' && items.some((item) => item.message === target.id && item.isFramed)
  return [
    ...emphasize('selection', selection, 2),
    ...(JSON.stringify(hover) === JSON.stringify(selection) ? [] : emphasize('hover', hover, 1)),
    ...emphasis.targets.flatMap((target, i) =>
      isFramed(target) ? [] : emphasize(`highlight:${i}`, target, 2),
    ),
    ...findHighlightedEntries(emphasis, world).flatMap(({ member, index }) => {
      const row = items.find(
        (item) => item.kind === 'entry' && item.member === member && item.entry?.index === index,
      )
      // The Logs view has outlined a compared entry already, under its tag.
      const isTagged =
        layout.logs !== undefined &&
        motion.callout?.compared?.entries.some(
          (one) => one.member === member && one.index === index && one.note !== undefined,
        ) === true
      return row === undefined || isTagged
        ? []
        : shapeMark(
            `highlight:${row.id}`,
            layout.logs === undefined
              ? boxPath(row.box, RADIUS.small)
              : boxPath(inflateBox(row.box, 2.5), RADIUS.card),
            { stroke: 'i1', width: STROKE.strong },
          )
    }),
  ]
}

/** The scales at which a callout's smallest text is still readable: on a small stage, and from the back of a room. */
const CALLOUT_SCALE = { small: 0.89, presentation: 1.13 }

/** Draws the open callout beside the member that decides, with a pointer to it. */
export const calloutPass: DrawPass = (context) => {
  const { callout } = context.motion
  const { disc } = context
  const center = context.layout.positions.get(callout?.member ?? '')
  if (callout === null || center === undefined) return []
  const layout = context.glide.to
  const { marks, box: natural } = calloutMarks(callout)
  const isSmall = layout.size.width < 900 || layout.size.height < 480
  const scale =
    layout.size.isPresenting === true ? CALLOUT_SCALE.presentation : isSmall ? CALLOUT_SCALE.small : 1
  // A story that stops at a rejection is about it. Many steps stop at a commit, and may be about any member.
  const isOptional = isOutlining(context) && callout.isRoutine === true
  // A featured quorum is about all members, and its card makes way.
  const spare = isFeatured(context, 'quorum')
    ? [...layout.positions.keys()]
    : [callout.member, ...(callout.others ?? []), callout.ghost ?? '']
  const place = placeBoxCached(layout, {
    width: natural.width * scale + 16,
    height: natural.height * scale + 16,
    near: outerRimPoint(layout, callout.member),
    taken: [],
    replacesQuorum: true,
    ...(!isOptional && { spare }),
  })
  if (isOptional && !place.isFree) return []
  const box = inflateBox(place.box, -8)
  const base = nearestPointInBox(inflateBox(box, -22), center)
  const tip = pointToward(center, base, disc.radius + 3)
  const [nx, ny] = [(base.y - tip.y) / distance(base, tip), (tip.x - base.x) / distance(base, tip)].map(
    (unit) => 13 * unit,
  ) as [number, number]
  const pointer = `M${base.x + nx} ${base.y + ny}L${tip.x} ${tip.y}L${base.x - nx} ${base.y - ny}Z`
  const pointers = distance(center, nearestPointInBox(box, center)) > disc.radius + 3 ? [pointer] : []
  const outline = { stroke: 'i1', width: STROKE.heavy, round: true } as const
  const all = [
    ...pointers.map((d) => shapeMark('callout:pointer:outline', d, outline)),
    shapeMark('callout:outline', boxPath(box, RADIUS.card), outline),
    ...pointers.map((d) => shapeMark('callout:pointer', d, { fill: 'bg2' })),
    ...calloutCardMarks(callout, marks, box, scale, { fill: 'bg2' }),
  ]
  // The callout grows out of its member.
  const grown = lerp(CALLOUT_START_SCALE, 1, easeBackOut(callout.presence))
  return transformMarks(all, {
    x: tip.x * (1 - grown),
    y: tip.y * (1 - grown),
    scale: grown,
    opacity: callout.presence,
  })
}

/**
 * Removes the text that an open callout covers, so that no letters peek out from under its edge. With `hasStrips`, the
 * clients' cards have one line, and one that loses text goes as a whole, since it would look like an idle client's.
 */
export function hideCoveredText(
  below: readonly Mark[],
  callout: readonly Mark[],
  hasStrips: boolean,
): readonly Mark[] {
  const [cover] = listDrawnItems(callout)
  if (cover === undefined) return below
  const opacity = 1 - progressIn(COVERED_FADE_OUT, callout[0]?.opacity ?? 0)
  const isTextIn = (box: Box, mark: Mark): boolean =>
    mark.kind === 'text' && overlapArea(textBox(mark), box) > 0
  const covered = below.filter((mark) => isTextIn(cover.box, mark))
  const cards = listDrawnItems(hasStrips ? below : []).filter(
    ({ kind, box }) => kind === 'client' && covered.some((mark) => isTextIn(box, mark)),
  )
  return below.flatMap((mark) =>
    covered.includes(mark) ||
    cards.some(({ client, box }) => mark.item?.client === client || isTextIn(box, mark))
      ? transformMarks([mark], { x: 0, y: 0, opacity })
      : mark,
  )
}
