/** Draws the text of the Logs view, which has its own place beside or below the rows. */
import { termAtIndex, type MemberView } from '../../model/frames/world.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import {
  calloutCardMarks,
  calloutMarks,
  calloutLineMarks,
  measureMinCalloutWidth,
  type OpenCallout,
} from '../shared/callout.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { boxAround, clamp, ORIGIN, type Box } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { votePhase } from './comparison.ts'
import { CARD_MIN_FONT_SIZE, decisionCardLeft, LINE_HEIGHT, MIN_CARD_WIDTH } from '../layout/logs-layout.ts'
import { PROGRESS_MARKERS } from './notation.ts'
import { getLogGrid, showsProgress, type LogGrid } from './grid.ts'
import { strikeMarks } from './overwritten.ts'
import { logCellMarks } from '../shared/log-cell.ts'
import { STROKE } from '../graphics/measures.ts'
import { listRequestBoxes } from '../passes/requests.ts'

/** The width at which a card beside the rows has scale 1, and its largest scale. */
const [USUAL_CARD_WIDTH, MAX_CARD_SCALE] = [230, 1.3]
/** The part of a hold in which a voter in the spotlight gives its verdict, after it has scanned its row. */
const VERDICT_FADE_IN: Interval = { from: 0.47, to: 0.55 }

/** Draws the open decision's figures in the gutter, level with the row of the member that decides. */
export const decisionCardPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  const { callout } = context.motion
  if (grid === null || callout === null) return []
  const marks = cardMarks(callout, grid, context) ?? summaryMarks(callout, grid, context)
  return transformMarks(marks, {
    x: 0,
    y: 8 * (1 - callout.presence),
    opacity: callout.presence * grid.layout.openness,
  })
}

/** Returns null if the stage has no room for the card. */
function cardMarks(callout: OpenCallout, { layout }: LogGrid, context: DrawContext): readonly Mark[] | null {
  const { isNarrow } = layout
  const hasQuorums = callout.blocks.some(({ kind }) => kind === 'quorum')
  const { width: stageWidth, height: stageHeight } = context.size
  const overRows = {
    x: stageWidth - MIN_CARD_WIDTH.quorums - 8,
    y: 4,
    width: MIN_CARD_WIDTH.quorums,
    height: stageHeight - 8,
  }
  const gutter = layout.isWritesOnly && hasQuorums ? overRows : layout.gutter
  if (gutter === null) return null
  const least = measureMinCalloutWidth(callout)
  const fitting = isNarrow ? 1 : gutter.width / Math.max(least, USUAL_CARD_WIDTH)
  const scale = clamp(fitting, context.layout.minFontSize / CARD_MIN_FONT_SIZE, MAX_CARD_SCALE)
  const { marks, box: natural } = calloutMarks(callout, Math.max(least, gutter.width / scale))
  const [width, height] = [natural.width * scale, natural.height * scale]
  const bottom = isNarrow ? context.size.height - 2 : gutter.y + gutter.height
  // A refused membership change compares no rows, so on a narrow stage its larger card may cover them.
  if (height > (hasQuorums ? bottom : bottom - gutter.y)) return null
  const level = isNarrow
    ? gutter.y
    : Math.max(gutter.y, (context.layout.positions.get(callout.member)?.y ?? 0) - height / 2)
  const box = { x: gutter.x + gutter.width - width, y: Math.min(level, bottom - height), width, height }
  const opacity = progressIn(VERDICT_FADE_IN, votePhase(context))
  const contents = marks.flatMap((mark) =>
    mark.roles.includes('verdict') ? transformMarks([mark], { ...ORIGIN, opacity }) : mark,
  )
  return calloutCardMarks(callout, contents, box, scale, { fill: 'bg1', stroke: 'l2' })
}

function summaryMarks(callout: OpenCallout, { layout }: LogGrid, context: DrawContext): readonly Mark[] {
  // A list of writes has no numbers to compare.
  const blocks = layout.isWritesOnly ? [] : callout.blocks
  const box = { ...layout.footer, height: LINE_HEIGHT - 2 }
  return calloutLineMarks({ ...callout, blocks }, box, context.layout.minFontSize)
}

/** Explains the cells' states and the paper's markers, as far as there is room beside the request list. */
export const legendPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  if (grid === null || grid.layout.gutter === null) return []
  const { footer, isNarrow } = grid.layout
  const { t, world } = context
  const size = context.layout.minFontSize + 0.5
  const swatch = boxAround(ORIGIN, 16, 12)
  // A swatch has the color of the newest entry that it could stand for.
  const cell = (id: string, filled: number, hatch: number) => {
    const terms = world.members.map((one) => (filled === 1 ? termAtIndex(one, one.commit) : one.last.term))
    return logCellMarks(id, swatch, { color: Math.max(1, ...terms), filled, hatch })
  }
  const covered = world.members.find(({ snapshotIndex, firstIndex }) => snapshotIndex >= firstIndex)
  const fadedCell = (member: MemberView) =>
    logCellMarks('legend:covered', swatch, {
      color: termAtIndex(member, member.snapshotIndex),
      filled: 1,
      hatch: 0,
      faded: 1,
    })
  const markers = Object.entries(PROGRESS_MARKERS).map(([name, d]) => ({
    text: name,
    marks: [shapeMark(`legend:${name}`, d, { fill: 'i1' })],
  }))
  const struck = [
    ...cell('legend:overwritten', 0, 0),
    ...strikeMarks('legend:overwritten', swatch, 1, STROKE.regular),
  ]
  const bar = shapeMark('legend:commit', 'M3-7V7', { stroke: 'i1', width: STROKE.heavy, round: true })
  const keys = [
    ...(context.emphasis.truncations.length > 0 ? [{ text: t('legendOverwritten'), marks: struck }] : []),
    ...(showsProgress(context) ? markers : []),
    { text: t('legendCommitted'), marks: cell('legend:committed', 1, 0) },
    { text: t('legendDurable'), marks: cell('legend:durable', 0, 0) },
    { text: t('legendBuffered'), marks: cell('legend:buffered', 0, 1) },
    ...(covered === undefined ? [] : [{ text: t('legendCovered'), marks: fadedCell(covered) }]),
    { text: t('legendCommitIndex'), marks: [bar] },
  ]
  const line: Box = { ...footer, y: footer.y + (isNarrow ? 3.4 * LINE_HEIGHT : 0), height: LINE_HEIGHT }
  const cardLeft = decisionCardLeft(grid.layout, context.layout.minFontSize)
  const covers = isNarrow ? [] : [cardLeft, ...listRequestBoxes(context).map(({ x }) => x)]
  const end = Math.min(line.x + line.width, ...covers)
  let x = line.x + 12
  const marks = keys.flatMap(({ text, marks: symbol }, i) => {
    const at = { x, y: line.y + line.height / 2 }
    x += estimateTextWidth(text, size) + 38
    const label = textMark(`legend:${i}`, text, {
      x: 13,
      y: BASELINE_EMS * size,
      size,
      anchor: 'start',
      fill: 'i3',
    })
    return x - 20 > end ? [] : transformMarks([...symbol, label], at)
  })
  return transformMarks(marks, {
    ...ORIGIN,
    opacity: grid.opacity * (isNarrow ? 1 - (context.motion.callout?.presence ?? 0) : 1),
  })
}
