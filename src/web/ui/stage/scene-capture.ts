import type { Mark } from '../../scene/mark.ts'
import type { StageSize } from '../../scene/layout-constraints.ts'

/** A capture of the marks that are on the stage right now, used for exporting and printing. */
export interface CapturedScene {
  readonly marks: readonly Mark[]
  readonly size: StageSize
  readonly element: Element
}

let source: (() => CapturedScene | null) | null = null

/** Registers the function that captures the mounted stage. Returns a function that unregisters it. */
export function registerStageCapture(scene: () => CapturedScene | null): () => void {
  source = scene
  return () => {
    if (source === scene) source = null
  }
}

export function captureStageScene(): CapturedScene | null {
  return source?.() ?? null
}
