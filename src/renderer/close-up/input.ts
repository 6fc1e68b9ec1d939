import type { StorageStep } from '../../model/frames/storage.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import type { CloseUpSpace } from '../layout/close-up-layout.ts'

/** Everything that a close-up is drawn from. */
export interface CloseUpInput {
  readonly context: DrawContext
  readonly space: CloseUpSpace
  /** The member's recent states up to the playhead, oldest first. Never empty. */
  readonly steps: readonly StorageStep[]
}
