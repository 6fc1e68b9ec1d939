import { clamp, type Box } from '../graphics/geometry.ts'
import { DISC_RADIUS, type StageSize } from './layout-constraints.ts'

/** The height of a row's heading, and the space around a disc, in pixels. */
export const [QUORUM_HEADING_HEIGHT, QUORUM_PADDING] = [34, 10]
/** Up to seven members fit these columns, so that the discs keep their size and position as the cluster grows. */
const MIN_COLUMNS = 4
const MIN_SCALE = 0.4

/** Returns the band at the bottom of the stage that the quorum gauge takes from the ring. */
export function measureGaugeBand({ width, height }: StageSize): Box {
  const band = Math.round(clamp(Math.min(0.29 * height, 0.27 * width), 88, 220))
  return { x: 0, y: height - band, width, height: band }
}

/** Adds each member to the upper row if it raises the quorum, and else to the lower. Returns null if they do not fit. */
export function arrangeQuorumRows(count: number, { width, height }: StageSize) {
  const columns = Math.max(MIN_COLUMNS, Math.floor(count / 2) + 1)
  const margin = QUORUM_HEADING_HEIGHT + 2 * QUORUM_PADDING
  const pitch = Math.min((width - QUORUM_PADDING) / columns, 2.5 * DISC_RADIUS)
  const diameter = Math.min(pitch - QUORUM_PADDING, height / 2 - margin)
  const size = { width: columns * pitch + QUORUM_PADDING, height: diameter + margin - QUORUM_PADDING }
  const upper = { ...size, x: (width - size.width) / 2, y: (height - QUORUM_PADDING) / 2 - size.height }
  const lower = { ...upper, y: (height + QUORUM_PADDING) / 2 }
  const positions = Array.from({ length: count }, (_, i) => {
    const [{ x, y }, column] = i > 0 && i % 2 === 0 ? [lower, i / 2 - 1] : [upper, Math.ceil(i / 2)]
    return { x: x + QUORUM_PADDING / 2 + (column + 0.5) * pitch, y: y + QUORUM_HEADING_HEIGHT + diameter / 2 }
  })
  const k = diameter / (2 * DISC_RADIUS)
  return k < MIN_SCALE ? null : { k, positions, partitionLines: [], crossed: 0, boxes: [upper, lower] }
}
