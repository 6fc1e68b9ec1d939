import type { StageSize } from '../../scene/layout-constraints.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../scene/mark.ts'
import { getCssZoom } from '../kit/local-point.ts'

/** A capture of the marks that are on the stage right now, used for exporting, printing and `drawn()`. */
export interface CapturedScene {
  readonly marks: readonly Mark[]
  readonly size: StageSize
  readonly element: HTMLElement
}

const sources = new Set<() => CapturedScene | null>()

/** Registers the function that captures a mounted stage. Returns a function that unregisters it. */
export function registerStageCapture(source: () => CapturedScene | null): () => void {
  sources.add(source)
  return () => void sources.delete(source)
}

/** Captures the stage that was mounted first, which in a comparison is the user's own run. Null if there is none. */
export function captureStageScene(): CapturedScene | null {
  const [first] = sources
  return first?.() ?? null
}

/** Lists the things on the stage, with boxes as `[x, y, width, height]` in CSS pixels from the viewport's corner. */
export function captureDrawnItems(): readonly (Omit<DrawnItem, 'box'> & {
  readonly box: readonly [number, number, number, number]
})[] {
  const scene = captureStageScene()
  if (scene === null) return []
  const { left, top } = scene.element.getBoundingClientRect()
  const zoom = getCssZoom(scene.element)
  return listDrawnItems(scene.marks).map(({ box: { x, y, width, height }, ...item }) => ({
    ...item,
    box: [left + x * zoom, top + y * zoom, width * zoom, height * zoom],
  }))
}
