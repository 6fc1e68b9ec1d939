import { svgPathBbox } from 'svg-path-bbox'

import { boxAround, inflateBox, overlaps, type Box } from '../../../renderer/shared/geometry.ts'
import { isSameMark, textBox, type Mark } from '../../../renderer/shared/mark.ts'
import { MemoCache } from '../../../renderer/shared/memo-cache.ts'

const pathBoxes = new MemoCache<readonly [number, number, number, number]>(2048)
/** The renderer reuses the marks of what stands still. */
const markBoxes = new WeakMap<Mark, Box>()

/** Returns a box, in stage pixels, outside of which a mark paints nothing. */
export function paintedBox(mark: Mark): Box {
  let box = markBoxes.get(mark)
  if (box === undefined) markBoxes.set(mark, (box = measureMark(mark)))
  return box
}

function measureMark(mark: Mark): Box {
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
    box = inflateBox(outline, 2 * mark.width * scale + 1)
  }
  if (rotate === 0) return box
  const reach = Math.hypot(
    Math.max(x - box.x, box.x + box.width - x),
    Math.max(y - box.y, box.y + box.height - y),
  )
  return boxAround(mark, 2 * reach, 2 * reach)
}

/** Returns disjoint boxes that cover everything that looks different in two frames. Marks must keep their order. */
export function findDamage(before: readonly Mark[], after: readonly Mark[]): readonly Box[] {
  const previous = new Map<string, Mark>()
  for (const mark of before) previous.set(mark.id, mark)
  const changed: Mark[] = []
  for (const mark of after) {
    const old = previous.get(mark.id)
    if (old !== undefined && isSameMark(old, mark)) previous.delete(mark.id)
    else changed.push(mark)
  }
  return [...changed, ...previous.values()].map(paintedBox).reduce(mergeBox, [])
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
