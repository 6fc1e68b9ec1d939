import type { CloseUpLayout } from '../../../../renderer/close-up/layout.ts'
import type { DrawnItem } from '../../../../renderer/shared/mark.ts'

export interface CloseUpControlsProps {
  readonly closeUp: CloseUpLayout
  /** The drawn items. During playback, they are those of the last state at rest. */
  readonly items: readonly DrawnItem[]
}
