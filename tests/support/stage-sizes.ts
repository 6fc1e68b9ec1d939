import type { Box } from '../../src/renderer/graphics/geometry.ts'
import type { StageSize } from '../../src/renderer/layout/layout-constraints.ts'
import { listReservedBoxes } from '../../src/web/ui/stage/controls/reserved-boxes.ts'

interface TestStage {
  readonly name: string
  readonly size: StageSize
  readonly reserved: readonly Box[]
}

function createStage(name: string, size: StageSize, controls: 'tabs' | 'status' | 'none'): TestStage {
  const shown = { hasTabs: controls === 'tabs', hasStatus: controls !== 'none', hasNotation: false }
  return { name, size, reserved: listReservedBoxes(size, shown) }
}

/** The stages of the supported screens and figures, with the controls that float over them. */
export const STAGE_SIZES: readonly TestStage[] = [
  createStage('a large screen', { width: 1728, height: 876 }, 'tabs'),
  createStage('a laptop', { width: 1174, height: 560 }, 'tabs'),
  createStage('a laptop with Details open', { width: 614, height: 560 }, 'tabs'),
  createStage('a story on a laptop', { width: 1366, height: 440 }, 'none'),
  createStage('a tablet', { width: 820, height: 900 }, 'tabs'),
  createStage('a phone', { width: 390, height: 569 }, 'tabs'),
  createStage('a small phone', { width: 320, height: 365 }, 'tabs'),
  createStage('a story on a phone', { width: 390, height: 316 }, 'none'),
  createStage('a phone in landscape', { width: 572, height: 297 }, 'tabs'),
  createStage('a projector', { width: 709, height: 309, isPresenting: true }, 'none'),
  createStage('a figure', { width: 700, height: 412 }, 'none'),
  createStage('a playground in a figure', { width: 700, height: 428 }, 'status'),
  createStage('a figure at 400% zoom', { width: 320, height: 120 }, 'status'),
  createStage('a figure on a phone', { width: 358, height: 400 }, 'none'),
]
