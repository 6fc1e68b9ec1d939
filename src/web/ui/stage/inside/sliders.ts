import type { CloseUpLayout } from '../../../../renderer/layout/close-up-layout.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'

export interface CloseUpControlsProps {
  readonly closeUp: CloseUpLayout
  /** The drawn items. During playback, they are those of the last state at rest. */
  readonly items: readonly DrawnItem[]
}

/** Returns the steps by which a key moves a slider, or undefined for any other key. Home and End move it without limit. */
export function getSliderSteps(key: string, pageSteps: number): number | undefined {
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowDown: -1,
    ArrowRight: 1,
    ArrowUp: 1,
    PageDown: -pageSteps,
    PageUp: pageSteps,
    Home: -Infinity,
    End: Infinity,
  }
  return steps[key]
}

/** The pixels that a pointer must move before it counts as a drag. */
export const DRAG_THRESHOLD = 4
