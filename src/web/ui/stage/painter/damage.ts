import { svgPathBbox } from 'svg-path-bbox'

import { boxAround, inflateBox, overlaps, type Box } from '../../../../renderer/graphics/geometry.ts'
import { isSameMark, textBox, type Mark } from '../../../../renderer/graphics/mark.ts'
import { MemoCache } from '../../../../renderer/graphics/memo-cache.ts'

const pathBoxes = new MemoCache<readonly [number, number, number, number]>(2048)
/** Returns a box, in stage pixels, outside of which a mark paints nothing. */
export function paintedBox(mark: Mark): Box {
  const { x, y, scale, rotate } = mark
  let box: Box
  if (mark.kind === 'text') {
    const text = textBox(mark)
    // The width is an estimate, and letters reach above and below the capitals.
    box = inflateBox(text, 0.5 * mark.size * scale + 0.05 * text.width)
  } else {
    const [left, top, right, bottom] = pathBoxes.getOrCompute(mark.d, () =>
      mark.d === '' ? [0, 0, 0, 0] : svgPathBbox(mark.d),
    )
    const outline = {
      x: x + left * scale,
      y: y + top * scale,
      width: (right - left) * scale,
      height: (bottom - top) * scale,
    }
    // A sharp corner reaches further than a round one.
    const stroke = mark.stroke === null ? 0 : (mark.round ? 0.5 : 2) * mark.width
    box = inflateBox(outline, stroke * scale + 1)
  }
  if (rotate === 0) return box
  const reach = Math.hypot(
    Math.max(x - box.x, box.x + box.width - x),
    Math.max(y - box.y, box.y + box.height - y),
  )
  return boxAround(mark, 2 * reach, 2 * reach)
}

interface TrackedMark {
  mark: Mark
  box: Box
  /** The number of the last drawing that had the mark. */
  seen: number
}

/** Follows a series of drawings, and finds the areas in which each differs from the previous one. Marks must keep their order. */
export class DamageTracker {
  private readonly byId = new Map<string, TrackedMark>()
  private inOrder: readonly TrackedMark[] = []
  private count = 0

  /** Takes the next drawing, and returns disjoint boxes that cover everything that looks different. */
  update(marks: readonly Mark[]): readonly Box[] {
    const damage: Box[] = []
    const before = this.inOrder
    const seen = ++this.count
    this.inOrder = marks.map((mark, i) => {
      let tracked = before[i]?.mark === mark ? before[i] : this.byId.get(mark.id)
      if (tracked === undefined) {
        tracked = { mark, box: paintedBox(mark), seen }
        this.byId.set(mark.id, tracked)
        damage.push(tracked.box)
      } else if (!isSameMark(tracked.mark, mark)) {
        const box = paintedBox(mark)
        damage.push(tracked.box, box)
        tracked.box = box
      }
      tracked.mark = mark
      tracked.seen = seen
      return tracked
    })
    for (const gone of before) {
      if (gone.seen === seen) continue
      this.byId.delete(gone.mark.id)
      damage.push(gone.box)
    }
    return damage.reduce(mergeBox, [])
  }

  /** Returns the marks of the latest drawing that may paint within `area`, in paint order. */
  marksIn(area: Box): readonly Mark[] {
    const marks: Mark[] = []
    for (const { mark, box } of this.inOrder) if (overlaps(box, area)) marks.push(mark)
    return marks
  }
}

function mergeBox(boxes: readonly Box[], box: Box): readonly Box[] {
  const other = boxes.find((one) => overlaps(one, box))
  if (other === undefined) return [...boxes, box]
  const [x, y] = [Math.min(box.x, other.x), Math.min(box.y, other.y)]
  const width = Math.max(box.x + box.width, other.x + other.width) - x
  const height = Math.max(box.y + box.height, other.y + other.height) - y
  return mergeBox(
    boxes.filter((one) => one !== other),
    { x, y, width, height },
  )
}
