import type { Flight } from '../../../model/protocol/view/world.ts'
import { isFlightSelectable, type FlightDrawParams } from '../../scene/flights.ts'
import { flightPosition } from '../../scene/tracks.ts'
import { distanceToLine, type Point } from '../../scene/geometry.ts'
import type { SelectableStageItem } from '../../scene/selection.ts'
import type { StageLayoutPlan } from '../../scene/stage-scene.ts'

const MESSAGE_PX = 22
const LINK_PX = 9
const PARTITION_PX = 12

/**
 * Finds the stage target under a point that no button covers: a message in flight, the partition line or a link.
 * Returns null for the background.
 */
export function hitTestStage(
  point: Point,
  plan: StageLayoutPlan,
  flights: readonly Flight[],
  flying: FlightDrawParams,
): SelectableStageItem | null {
  let nearest: SelectableStageItem | null = null
  let minDistance = MESSAGE_PX
  for (const flight of flights) {
    if (!isFlightSelectable(flight, flying)) continue
    const at = flightPosition(flight, flying)
    const d = at === null ? Infinity : Math.hypot(at.x - point.x, at.y - point.y)
    if (d < minDistance) [minDistance, nearest] = [d, { kind: 'message', id: flight.id }]
  }
  if (nearest !== null) return nearest
  if (plan.layout.partitionLines.some((line) => distanceToLine(point, line) < PARTITION_PX))
    return { kind: 'partition' }
  let link: SelectableStageItem | null = null
  let closest = LINK_PX
  for (const { a, b, line } of plan.links) {
    const d = distanceToLine(point, line)
    if (d < closest) [closest, link] = [d, { kind: 'link', a, b }]
  }
  return link
}
