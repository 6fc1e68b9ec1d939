import { slotBox, SLOT_GAP, type DiscMetrics } from '../layout/disc.ts'
import { clamp, type Box } from '../shared/geometry.ts'

/** A row of a member's disc. `growth`, from 0 to 1, is how much of its room an arriving row has taken so far. */
export interface RowExtent {
  readonly isThin: boolean
  readonly growth: number
}

/** A row's box, relative to the center of its disc. `kept` falls from 1 to 0 as the row scrolls out. */
export interface PlacedRow {
  readonly box: Box
  readonly kept: number
}

/** The thickness of a thin row, as a multiple of the font size. */
const THIN_EMS = 0.33

/**
 * Places rows, oldest first, in a disc's log area. The last `disc.slots` full rows are in view. Thin rows never push one
 * out: consecutive ones share a line, and the full rows move closer together to make room for it.
 */
export function placeRows(rows: readonly RowExtent[], disc: DiscMetrics): readonly PlacedRow[] {
  const { slots, hasTiles, fontSize } = disc
  const slot = slotBox(disc, 0)
  const [length, breadth] = hasTiles ? [slot.width, slot.height] : [slot.height, slot.width]
  const pitch = length + SLOT_GAP
  const lines: RowExtent[][] = []
  for (const row of rows) {
    const line = lines.at(-1)
    if (row.isThin && line?.[0]?.isThin === true) line.push(row)
    else lines.push([row])
  }
  let newer = sumGrowth(rows.filter(({ isThin }) => !isThin))
  const measured = lines.map((line) => {
    const isThin = line[0]?.isThin === true
    const growth = Math.min(1, sumGrowth(line))
    if (!isThin) newer -= growth
    const size = isThin ? THIN_EMS * fontSize + SLOT_GAP : pitch
    const kept = clamp(slots - newer)
    return { line, size, kept, room: size * growth * kept }
  })
  const squeeze = Math.min(1, (slots * pitch) / measured.reduce((sum, { room }) => sum + room, 0))
  let start = 0
  return measured.flatMap(({ line, size, kept, room }) => {
    const [along, thickness] = [squeeze * (start - 0.5 * size * (1 - kept)), squeeze * size - SLOT_GAP]
    start += room
    const gap = hasTiles ? 1 : SLOT_GAP
    const unit = (breadth + gap) / Math.max(1, sumGrowth(line))
    return line.map(({ isThin, growth }, i) => {
      const [across, span] = [
        unit * sumGrowth(line.slice(0, i)),
        isThin ? Math.max(1, unit * growth - gap) : breadth,
      ]
      const box = hasTiles
        ? { x: slot.x + along, y: slot.y + across, width: thickness, height: span }
        : { x: slot.x + across, y: slot.y + along, width: span, height: thickness }
      return { box, kept }
    })
  })
}

function sumGrowth(rows: readonly RowExtent[]): number {
  return rows.reduce((sum, { growth }) => sum + growth, 0)
}
