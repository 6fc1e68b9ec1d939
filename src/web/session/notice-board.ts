import type { StoreApi } from 'zustand/vanilla'

import { refusalText } from '../../model/recording/refusal-text.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import type { AppState, Notice } from './store/app-state.ts'

/** Where the page says to the reader that something was not done, or that it was: one sentence at a time. */
export class NoticeBoard {
  private readonly store: StoreApi<AppState>
  private pinned = 0

  constructor(store: StoreApi<AppState>) {
    this.store = store
  }

  refuse(refusal: Refusal): void {
    this.pin({ tone: toneOf(refusal), text: refusalText(refusal), refusal })
  }

  say(tone: Notice['tone'], text: string): void {
    this.pin({ tone, text, refusal: null })
  }

  dismiss(): void {
    this.store.setState({ notice: null })
  }

  private pin(notice: Omit<Notice, 'id'>): void {
    this.store.setState({ notice: { ...notice, id: ++this.pinned } })
  }
}

/** What a run does not hold any more, or plays otherwise, is news about it; nothing was done wrong. */
function toneOf({ why }: Refusal): Notice['tone'] {
  switch (why) {
    case 'none-ahead':
    case 'none-behind':
    case 'at-start':
    case 'nothing-more':
    case 'run-ends':
    case 'nothing-undone':
    case 'nothing-to-undo':
    case 'plays-otherwise':
      return 'news'
    default:
      return 'refusal'
  }
}
