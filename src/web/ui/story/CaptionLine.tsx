import type { ReactNode } from 'react'

import { useLiveMode } from '../kit/use-live-mode.ts'
import styles from './StoryStrip.module.css'

/** Renders a caption with an optional smaller note below it. */
export function CaptionLine({
  children,
  note = null,
  plainText,
  short = false,
  isNoteHidden = false,
}: {
  readonly children: ReactNode
  readonly note?: ReactNode
  /** Plain text of the caption, used to choose its font size and to announce changes. */
  readonly plainText?: string
  /** Whether there is less room because quiz answers follow. */
  readonly short?: boolean
  /** Whether the note only reserves its space for now. */
  readonly isNoteHidden?: boolean
}) {
  const live = useLiveMode()
  return (
    <>
      <p
        data-narration=""
        className={styles.caption}
        data-caption=""
        data-long={lengthOf(plainText ?? '') > (short ? MAX_CHARS_WITH_QUIZ : MAX_CHARS) || undefined}
        aria-live={live}
      >
        {/* The paragraph stays, because a screen reader ignores the text that a new live region starts with. */}
        <span key={plainText} className={styles.fadeIn}>
          {children}
        </span>
      </p>
      {note !== null && (
        <p className={styles.note} aria-live={live} data-hidden={isNoteHidden || undefined}>
          {note}
        </p>
      )}
    </>
  )
}

/** Number of characters above which a caption exceeds two lines at the largest font size. */
const MAX_CHARS = 104
const MAX_CHARS_WITH_QUIZ = 82

/** Returns the display length of text, counting each CJK character as two. */
function lengthOf(text: string): number {
  return Array.from(text).reduce((sum, character) => sum + (character > '\u2e7f' ? 2 : 1), 0)
}
