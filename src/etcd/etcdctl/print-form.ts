import type { ReleaseName } from '../../model/releases/releases.ts'

/** How an answer is to be printed. */
export interface PrintForm {
  /** Whose printer it is. */
  readonly release: ReleaseName
  /** `--hex`. */
  readonly hex: boolean
}
