import type { Session } from '../../session/session.ts'
import { remember } from '../../session/store/stored.ts'

/** Unfolds the tape or folds it into one line, and keeps that for the next visit: the reader's own hand chose it. */
export function unfoldTape(session: Session, open: boolean): void {
  session.show({ tape: open })
  remember('tape', open ? 'open' : 'folded')
}
