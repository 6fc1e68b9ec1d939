import type { StoreApi } from 'zustand/vanilla'

import { formatUserError } from '../../model/errors/user-error-text.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { AppState, Notice } from './store/app-state.ts'

/** Posts error and info notices to the store, one at a time. */
export class NoticePublisher {
  private readonly store: StoreApi<AppState>
  private lastId = 0

  constructor(store: StoreApi<AppState>) {
    this.store = store
  }

  showError(error: UserError): void {
    this.post({ tone: toneOf(error), text: formatUserError(error), error })
  }

  show(
    tone: Notice['tone'],
    text: string,
    options: Omit<Notice, 'id' | 'tone' | 'text' | 'error'> = {},
  ): void {
    this.post({ tone, text, error: null, ...options })
  }

  dismiss(): void {
    this.store.setState({ notice: null })
  }

  private post(notice: Omit<Notice, 'id'>): void {
    this.store.setState({ notice: { ...notice, id: ++this.lastId } })
  }
}

/**
 * Returns the notice style for an error. Reaching a limit of the run or a replay mismatch is informational, not the
 * user's mistake.
 */
function toneOf({ why }: UserError): Notice['tone'] {
  switch (why) {
    case 'none-ahead':
    case 'none-behind':
    case 'at-start':
    case 'nothing-more':
    case 'run-ends':
    case 'memory-full':
    case 'recorded-run':
    case 'nothing-undone':
    case 'nothing-to-undo':
    case 'recording-cut':
    case 'replay-mismatch':
      return 'info'
    default:
      return 'error'
  }
}
