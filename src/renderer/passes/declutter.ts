import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxAround, boxCenter, clamp, inflateBox, type Box } from '../graphics/geometry.ts'
import { listDrawnItems, textBox, transformMarks, type Mark } from '../graphics/mark.ts'
import type { Flight } from '../../model/frames/world.ts'

/** A message's text fades in over these ranges of its scale and of its opacity. */
const TEXT_SCALE: Interval = { from: 0.8, to: 0.95 }
const TEXT_OPACITY: Interval = { from: 0.7, to: 1 }
/** The height in pixels below which a message does not shrink. */
const MIN_HEIGHT = 10
/** The opacity of a chip that lies on resting text, which stays legible through it. */
const MIN_CHIP_OPACITY = 0.2

/** Two messages have merged at this share of the distance at which they touch. */
const MERGE_DISTANCE: Interval = { from: 0.7, to: 1 }

/** Merges the messages of one type on one link that would overlap: the earlier one fades into the later. Returns the marks of each. */
export function mergeMessages(
  messages: readonly { readonly flight: Flight; readonly marks: readonly Mark[] }[],
): readonly (readonly Mark[])[] {
  return messages.map(({ flight: { id, type, from, to }, marks }) => {
    const later = messages.filter(
      ({ flight }) => flight.id > id && flight.type === type && flight.from === from && flight.to === to,
    )
    const own = later.length === 0 ? undefined : listDrawnItems(marks).at(-1)?.box
    if (own === undefined) return marks
    const absorbed = later.map((other) => {
      const body = other.marks.filter(({ item }) => item !== undefined).slice(-1)
      const [item] = listDrawnItems(body)
      if (item === undefined) return 0
      return (body[0]?.opacity ?? 0) * (1 - progressIn(MERGE_DISTANCE, measureSeparation(own, item.box)))
    })
    return transformMarks(marks, { x: 0, y: 0, opacity: 1 - Math.max(...absorbed) })
  })
}

/** Returns the distance between the centers of two boxes, as a share of that at which they touch. */
function measureSeparation(a: Box, b: Box): number {
  const [p, q] = [boxCenter(a), boxCenter(b)]
  return 2 * Math.max(Math.abs(p.x - q.x) / (a.width + b.width), Math.abs(p.y - q.y) / (a.height + b.height))
}

/**
 * Keeps messages from printing over other text. A message without room shrinks to a blank chip, and opens again
 * once it is clear, so the copies of a broadcast unfold as they spread out. A token passes over any resting text but a
 * note's, because it has to reach a row. Translucent messages have no text.
 *
 * @param messages The marks of each message, in paint order. Later ones get room first.
 * @param below The marks that are at rest.
 * @param options With `isTight`, all messages share one narrow lane, and each gives way, even one without text. With
 * `isResting`, no text is half faded.
 */
export function declutterMessages(
  messages: readonly (readonly Mark[])[],
  below: readonly Mark[],
  { isTight, isResting }: { readonly isTight: boolean; readonly isResting: boolean },
): readonly Mark[] {
  let texts: readonly { readonly box: Box; readonly isNote: boolean }[] | undefined
  const opened: Box[] = []
  const decluttered = messages.toReversed().map((marks) => {
    const body = marks.find(({ item }) => item !== undefined)
    const [item] = listDrawnItems(marks)
    if (body === undefined || item === undefined) return marks
    if (isTight ? item.box.height <= MIN_HEIGHT : marks.every(({ kind }) => kind !== 'text')) return marks
    texts ??= below.flatMap((mark) =>
      mark.kind === 'text' ? { box: inflateBox(textBox(mark), 1), isNote: mark.roles.includes('note') } : [],
    )
    const { box } = item
    const roomAmong = (others: readonly Box[]): number =>
      Math.min(1, ...others.map((other) => scaleToClear(box, other)))
    const passesOver = item.kind === 'token' && !isTight
    const restingRoom = roomAmong(texts.filter(({ isNote }) => isNote || !passesOver).map((text) => text.box))
    const room = Math.min(restingRoom, roomAmong(opened))
    const scale = clamp(room, Math.min(1, MIN_HEIGHT / box.height))
    const opacity = isTight ? 1 : clamp(restingRoom / scale, MIN_CHIP_OPACITY)
    const opening = progressIn(TEXT_SCALE, room * body.scale) * progressIn(TEXT_OPACITY, body.opacity)
    const legibility = isResting ? Math.floor(opening) : opening
    const center = boxCenter(box)
    // The room that a message claims grows with its text, so that its neighbors give way gradually.
    const claimed = scale * Math.min(1, 4 * legibility)
    if (claimed > 0) opened.push(boxAround(center, claimed * box.width, claimed * box.height))
    const pose = { x: center.x * (1 - scale), y: center.y * (1 - scale), scale }
    return marks.flatMap((mark, i) =>
      // Marks before the body, such as the cross where it was dropped, are not part of the message.
      i < marks.indexOf(body)
        ? mark
        : transformMarks([mark], { ...pose, opacity: mark.kind === 'text' ? legibility : opacity }),
    )
  })
  return decluttered.toReversed().flat()
}

/** Returns the largest factor by which a box can be scaled about its center without overlapping another. */
function scaleToClear(box: Box, other: Box): number {
  const [a, b] = [boxCenter(box), boxCenter(other)]
  return Math.max(
    (2 * Math.abs(a.x - b.x) - other.width) / box.width,
    (2 * Math.abs(a.y - b.y) - other.height) / box.height,
  )
}
