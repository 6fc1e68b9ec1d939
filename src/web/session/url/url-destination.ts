import type { UserError } from '../../../model/errors/user-error.ts'
import type { Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Route } from '../pages/route.ts'
import type { UiViewState } from '../store/app-state.ts'
import type { UrlHashParams } from './url-keys.ts'

/** Everything that a URL asks the page to show. */
export interface UrlDestination {
  readonly url: UrlHashParams
  readonly route: Route
  readonly recording: Recording
  readonly at: Pos | null
  /** It has every setting that a URL key mirrors. */
  readonly view: Partial<UiViewState> & Pick<UiViewState, 'lang' | 'selection' | 'stage'>
  readonly isInTour: boolean
  readonly play: boolean
  readonly warnings: readonly string[]
  readonly errors: readonly UserError[]
}
