import { splitOverlay } from '../storage/overlay.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Name } from '../../model/name.ts'
import type { StoragePart } from '../../model/frames/storage.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { boxCenter, boxPath, lerp, ORIGIN, type Point } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { currentCutawayBox, titleBox, type Cutaway } from '../layout/cutaway.ts'
import { dbCenter, dbMarks } from './db.ts'
import { keyIndexMarks } from './key-index.ts'
import type { Interior } from './overview-marks.ts'
import { fittingLabel } from '../storage/piece-marks.ts'
import { memberTitleMarks } from './member-title.ts'
import { layoutPieces, logCellBox } from './pieces.ts'
import { findFirstShownIndex } from '../storage/first-shown-index.ts'
import { measureQuadrants, quadrantBox } from './quadrants.ts'
import { ackBarEnd, raftLogMarks } from './raft-log.ts'
import { recoveryMarks } from './recovery.ts'
import { dimmingOf, shiftOf } from './subject.ts'
import { blendStates, findPhase } from '../storage/choreography.ts'
import { OVERVIEW_CHOREOGRAPHY, type OverviewBlend } from './transitions.ts'
import { walMarks } from './wal.ts'
import { DASH, FONT_SIZE, STROKE, WEIGHT } from '../graphics/measures.ts'
import { isFeatured } from '../shared/emphasis.ts'
import { powerButtonMarks } from '../ring/power-button.ts'

const CONTENT_FADE_IN: Interval = { from: 0.6, to: 1 }
const EMPTY_LABEL_FADE_IN: Interval = { from: 2 / 3, to: 1 }
const MEMORY_FADE_IN: Interval = { from: 0, to: 1 / 3 }

const QUADRANT_MARKS: Readonly<Record<StoragePart, (interior: Interior) => readonly Mark[]>> = {
  log: raftLogMarks,
  wal: walMarks,
  index: keyIndexMarks,
  db: dbMarks,
}
const DIRECTORIES: Partial<Record<StoragePart, string>> = { wal: 'wal/', db: 'snap/' }
/** The pixels at the end of a heading that the zoom icon takes (ui/stage/inside/OverviewLinks.tsx). */
const ZOOM_ICON_WIDTH = 22
/** The corner radius of an open cutaway in pixels, and the opacity of the veil over a dimmed quadrant. */
const [CORNER, VEIL] = [18, 0.58]

/** Draws the opened member: memory above the line and disk below it, the log on the left and the store on the right. */
export const cutawayPass: DrawPass = (context) =>
  (context.layout.cutaways ?? []).flatMap((cutaway) => {
    const draw = (): readonly Mark[] => cutawayMarks(cutaway, context)
    return context.isSettled && !context.isStill
      ? context.reuse(`cutaway:${cutaway.member} ${shiftOf(cutaway, context)}`, draw)
      : draw()
  })

/** Returns the point in an opened member at which a message about an entry, an acknowledgment or a snapshot ends. */
export function findCutawayPoint(
  context: DrawContext,
  name: Name,
  what: number | 'ack' | 'db',
): Point | null {
  const cutaway = context.layout.cutaways?.find(({ member, openness }) => member === name && openness === 1)
  const last = context.world.members.find((member) => member.name === name)?.last.index
  if (cutaway === undefined || last === undefined) return null
  const quadrants = measureQuadrants(cutaway, findFirstShownIndex(context))
  const { x, y } =
    what === 'ack'
      ? ackBarEnd(quadrants)
      : what === 'db'
        ? dbCenter(quadrants)
        : boxCenter(logCellBox(Math.min(what, last), last, quadrants))
  return { x: x - (what === 'ack' ? 30 : 0) - shiftOf(cutaway, context), y }
}

function cutawayMarks(cutaway: Cutaway, context: DrawContext): readonly Mark[] {
  const { member: name, openness } = cutaway
  const id = `cutaway:${name}`
  const box = currentCutawayBox(cutaway)
  const quadrants = measureQuadrants(cutaway, findFirstShownIndex(context), isFeatured(context, 'recovery'))
  const steps = context.storage?.at(-1)?.view.member === name ? context.storage : []
  const blend = blendStates(steps, layoutPieces(quadrants), OVERVIEW_CHOREOGRAPHY, context)
  const member = context.world.members.find((one) => one.name === name)
  const corner = Math.round(lerp(box.height / 2, CORNER, openness))
  const outline = boxPath(box, corner)
  const { marks: title, text } = titleOf(cutaway, context)
  const item = openness >= 0.5 ? ({ kind: 'member', member: name, text, box } as const) : undefined
  const scale = Math.min(box.width / cutaway.box.width, box.height / cutaway.box.height)
  const [from, to] = [boxCenter(cutaway.box), boxCenter(box)]
  const contents = [
    ...(blend === null ? [] : contentMarks(cutaway, { context, quadrants, blend })),
    ...title,
    ...(member === undefined ? [] : powerButtonMarks(member, context, cutaway)),
  ]
  return [
    shapeMark(item === undefined ? id : `member:${name}`, outline, { fill: 'bg1', item }),
    ...transformMarks(contents, {
      x: to.x - from.x * scale,
      y: to.y - from.y * scale,
      scale,
      opacity: progressIn(CONTENT_FADE_IN, openness),
    }),
    shapeMark(`${id}:outline`, outline, {
      stroke: member?.status === 'down' ? 'bad' : 'i1',
      width: STROKE.regular,
      dash: member?.status === 'down' ? DASH.long : [],
    }),
  ]
}

function contentMarks(
  cutaway: Cutaway,
  base: Pick<Interior, 'context' | 'quadrants' | 'blend'>,
): readonly Mark[] {
  const { context, quadrants, blend } = base
  const { box, dividerY, isNarrow } = quadrants
  const interior: Interior = { ...base, selected: context.inside?.entry ?? null }
  const shift = shiftOf(cutaway, context)
  const dark = darknessOf(blend)
  const memory = `M${box.x} ${dividerY}V${box.y + CORNER}a${CORNER} ${CORNER} 0 0 1 ${CORNER}-${CORNER}h${box.width - 2 * CORNER}a${CORNER} ${CORNER} 0 0 1 ${CORNER} ${CORNER}V${dividerY}Z`
  const isRecovery = isFeatured(context, 'recovery')
  const background = [
    shapeMark('memory', memory, { fill: 'bg2' }),
    ...(dark > 0
      ? [shapeMark('memory:dark', memory, { fill: isRecovery ? 'bad-fill' : 'bg3', opacity: dark })]
      : []),
    shapeMark('memory:line', `M${box.x} ${dividerY}h${box.width}`, { stroke: 'i1', width: STROKE.regular }),
  ]
  if (isRecovery) return [...background, ...recoveryMarks(interior, dark)]
  const parts = (['log', 'index', 'wal', 'db'] as const).flatMap((part) => {
    const isLog = part === 'log' || part === 'wal'
    if (isNarrow && !quadrants.isBare && shift === (isLog ? box.width : 0)) return []
    const isMemory = part === 'log' || part === 'index'
    const dimming = dimmingOf(part, context) * (isMemory ? 1 - dark : 1)
    const veil = shapeMark(`${part}:veil`, boxPath(quadrantBox(part, quadrants)), {
      fill: isMemory ? 'bg2' : 'bg1',
      opacity: VEIL * dimming,
    })
    return [
      ...transformMarks(headingMarks(part, interior), { ...ORIGIN, opacity: isMemory ? 1 - dark : 1 }),
      ...QUADRANT_MARKS[part](interior),
      ...(dimming > 0 ? [veil] : []),
    ]
  })
  const empty = {
    x: box.x + box.width / 2,
    y: (quadrants.memoryTitleY + dividerY) / 2,
    anchor: 'middle',
    size: 20,
    opacity: progressIn(EMPTY_LABEL_FADE_IN, dark),
  } as const
  const { content, overlay } = splitOverlay([...parts, ...applyArrowMarks(interior, 1 - dark)])
  return [
    ...background,
    ...fittingLabel('memory:empty', [context.t('memoryEmpty')], box.width, empty),
    ...transformMarks(content, { x: -shift, y: 0 }),
    ...mediumMarks(interior),
    ...transformMarks(overlay, { x: -shift, y: 0 }),
  ]
}

/** Returns how far memory has gone dark, from 0 while the member runs to 1 while it is down. */
function darknessOf(blend: OverviewBlend): number {
  if (blend.view.memory === null) return findPhase(blend, 'crash')?.progress ?? 1
  const starting = findPhase(blend, 'replay')?.transition.phases.get('rebuild') ?? 1
  return 1 - progressIn(MEMORY_FADE_IN, starting)
}

/** Draws a quadrant's directory, its name and, if there is room, what it holds. */
function headingMarks(part: StoragePart, { context, quadrants }: Interior): readonly Mark[] {
  const { logX, storeX, memoryTitleY, diskTitleY, width, isCompact, isNarrow } = quadrants
  const left = part === 'log' || part === 'wal' ? logX : storeX
  const directory = isNarrow && isCompact ? undefined : DIRECTORIES[part]
  const style = {
    y: part === 'log' || part === 'index' ? memoryTitleY : diskTitleY,
    anchor: 'start',
    size: isCompact ? 14 : FONT_SIZE.label,
  } as const
  const title = context.t(`${part}Title`)
  const x =
    left +
    (directory === undefined ? 0 : estimateTextWidth(`${directory} `, FONT_SIZE.body, WEIGHT.bold, true))
  const after = x + estimateTextWidth(title, style.size, WEIGHT.bold) + 6
  // In a compact cutaway, the labels for memory and disk share a line with the store's headings.
  const room =
    left +
    width -
    after -
    (isCompact && !quadrants.isBare && (isNarrow || left === storeX) ? 170 + ZOOM_ICON_WIDTH : 0)
  return [
    ...(directory === undefined
      ? []
      : [
          textMark(`${part}:directory`, directory, {
            ...style,
            x: left,
            size: FONT_SIZE.body,
            mono: true,
            weight: WEIGHT.bold,
          }),
        ]),
    textMark(`${part}:title`, title, { ...style, x, weight: WEIGHT.bold }),
    ...fittingLabel(`${part}:subtitle`, [context.t(`${part}Subtitle`)], room, {
      ...style,
      x: after,
    }),
  ]
}

/** Says which side of the line survives a crash. */
function mediumMarks({ context, quadrants, blend }: Interior): readonly Mark[] {
  const { box, logX, dividerY, memoryTitleY, diskTitleY, footerY, isCompact, isBare } = quadrants
  const size = FONT_SIZE.tiny
  // The headings of a bare cutaway leave no room beside them.
  const [memoryY, diskY] = isBare
    ? [box.y + 24, footerY]
    : isCompact
      ? [memoryTitleY, diskTitleY]
      : [dividerY - 9, dividerY + 7 + size]
  const end = 2 * box.x + box.width - logX - (context.reserved.length > 0 ? ZOOM_ICON_WIDTH : 0)
  return (['memory', 'disk'] as const).flatMap((medium) => {
    const [name, note] = [
      context.t(`${medium}Name`),
      context.t(medium === 'disk' && blend.view.ignoresFsync ? 'fsyncOff' : `${medium}Note`),
    ]
    const widths = [
      estimateTextWidth(name, size, WEIGHT.bold) + 5,
      estimateTextWidth(note, size, WEIGHT.regular),
    ] as const
    const x = isCompact || isBare ? end - widths[0] - widths[1] : logX
    const y = medium === 'memory' ? memoryY : diskY
    const style = { y, anchor: 'start', size } as const
    return [
      textMark(`${medium}:name`, name, { ...style, x, weight: WEIGHT.bold }),
      textMark(`${medium}:note`, note, { ...style, x: x + widths[0], weight: WEIGHT.regular, fill: 'i3' }),
    ]
  })
}

function applyArrowMarks(
  { context, quadrants: { log, storeX, isNarrow } }: Interior,
  opacity: number,
): readonly Mark[] {
  if (isNarrow) return []
  const marks = [
    shapeMark('apply:arrow', 'M-26 0H24M17-4.5L24 0L17 4.5', {
      stroke: 'l3',
      width: STROKE.regular,
      round: true,
    }),
    textMark('apply:label', context.t('apply'), { y: -9, size: FONT_SIZE.note, fill: 'i3' }),
  ]
  return transformMarks(marks, { x: (log.x + log.width + storeX) / 2, y: log.y + log.height / 2, opacity })
}

/** Draws the member's name, role and term, after its power button. */
function titleOf(cutaway: Cutaway, context: DrawContext): ReturnType<typeof memberTitleMarks> {
  const { x, y, width, height } = titleBox(cutaway)
  const indent = context.powerButtons === undefined ? 12 : 42
  const room = (cutaway.isNarrow ? cutaway.box.width - 140 : width) - indent
  return memberTitleMarks(cutaway.member, context, { x: x + indent, y: y + height / 2 + 3 }, 16, room)
}
