import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawPass } from '../shared/draw-context.ts'
import {
  boxPath,
  clamp,
  clampBoxToStage,
  cornerBracketsPath,
  curvePath,
  inflateBox,
  type Box,
  boxAround,
  ORIGIN,
  overlaps,
} from '../graphics/geometry.ts'
import { findHighlightedEntries } from '../shared/emphasis.ts'
import { listDrawnItems, shapeMark, textBox, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import type { SelectableStageItem } from '../../model/frames/emphasis.ts'
import { findTargetBox, linkBetween } from '../shared/selection.ts'
import { estimateTextWidth, BASELINE_EMS, truncateText } from '../graphics/text-width.ts'
import { FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

/** As a card opens, what is under it fades out before its own contents fade in. */
const COVERED_FADE_OUT: Interval = { from: 0, to: 0.5 }
/** The pixels that the note on disabled rules needs besides its text. */
const NOTE_PADDING = 38

/** Names the disabled safety rules, so that exported images show them too. */
export const rulesOffPass: DrawPass = ({ layout: { homes, minFontSize }, rulesOff }) => {
  if (homes.note === undefined || rulesOff.length === 0) return []
  const size = Math.max(FONT_SIZE.note, minFontSize)
  const room = homes.note.width - NOTE_PADDING
  const measure = (text: string): number => estimateTextWidth(text, size, WEIGHT.medium)
  const text =
    rulesOff.find((one) => measure(one) <= room) ?? truncateText(rulesOff.at(-1) ?? '', room / 1.05, size)
  const box = { ...homes.note, width: measure(text) + NOTE_PADDING }
  const y = box.y + box.height / 2
  return [
    shapeMark('rules-off', boxPath(box, RADIUS.medium), {
      fill: 'bg2',
      stroke: 'i1',
      width: STROKE.regular,
      item: { kind: 'annotation', text, box },
    }),
    shapeMark('rules-off:icon', 'M0-6L6.5 5H-6.5ZM0-2.5V1.5M0 3V3.4', {
      x: box.x + 16,
      y,
      stroke: 'i1',
      width: STROKE.regular,
      round: true,
    }),
    textMark('rules-off:text', text, {
      x: box.x + 28,
      y: y + BASELINE_EMS * size,
      size,
      anchor: 'start',
      weight: WEIGHT.medium,
    }),
  ]
}

/** Marks what is selected, hovered, or highlighted by a story's caption. `outlinesPass` does so for a member. */
export const selectionPass: DrawPass = (
  { selection, hover, emphasis, world, layout, has, motion, style },
  below,
) => {
  const entries = findHighlightedEntries(emphasis, world)
  if (
    !has('menu') ||
    (selection === null && hover === null && emphasis.targets.length + entries.length === 0)
  )
    return []
  const { isBesideLogs } = style.decisions
  const items = listDrawnItems(below)
  const brackets = (id: string, box: Box | null | undefined, width: number): readonly Mark[] => {
    if (box == null) return []
    const around = clampBoxToStage(inflateBox(box, clamp(box.height / 6, 3, 6)), layout.size)
    return [
      shapeMark(id, cornerBracketsPath(around, clamp(around.width / 10, 6, 16)), { stroke: 'i1', width }),
    ]
  }
  const emphasize = (id: string, target: SelectableStageItem | null, width: number): readonly Mark[] => {
    if (target === null || target.kind === 'member') return []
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
    ...entries.flatMap(({ member, index }) => {
      const row = items.find(
        ({ member: owner, kind, entry, range }) =>
          owner === member &&
          (kind === 'entry'
            ? entry?.index === index
            : kind === 'fold' &&
              !isBesideLogs &&
              range !== undefined &&
              range.first <= index &&
              index <= range.last),
      )
      // The Logs view has outlined a compared entry already, under its tag.
      const isTagged =
        isBesideLogs &&
        motion.callout?.compared?.entries.some(
          (one) => one.member === member && one.index === index && one.note !== undefined,
        ) === true
      return row === undefined || isTagged
        ? []
        : shapeMark(
            `highlight:entry:${member}:${index}`,
            isBesideLogs ? boxPath(inflateBox(row.box, 2.5), RADIUS.card) : boxPath(row.box, RADIUS.small),
            { stroke: 'i1', width: STROKE.strong },
          )
    }),
  ]
}

/** Fades out what is under the things that `covers` stand for: any text, so that no letters peek out, and whole rows of the request list. */
export function hideCovered(marks: readonly Mark[], covers: readonly Mark[]): readonly Mark[] {
  return listDrawnItems(covers).reduce((rest, { box }, i) => {
    const { opacity: presence = 0, roles = [] } = covers[i] ?? {}
    const opacity = 1 - progressIn(COVERED_FADE_OUT, presence)
    const isCard = roles.includes('card')
    const rows = listDrawnItems(isCard ? rest.filter((mark) => mark.roles.includes('request')) : [])
      .filter((row) => overlaps(row.box, box))
      .map((row) => inflateBox(row.box, 1))
    const isCovered = (mark: Mark): boolean =>
      (mark.kind === 'text' && (isCard || !mark.roles.includes('message')) && overlaps(textBox(mark), box)) ||
      (mark.roles.includes('request') && rows.some((row) => overlaps(row, boxAround(mark, 1, 1))))
    return rest.flatMap((mark) => (isCovered(mark) ? transformMarks([mark], { ...ORIGIN, opacity }) : mark))
  }, marks)
}
