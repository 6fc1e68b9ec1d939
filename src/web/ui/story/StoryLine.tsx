import type { ReactNode } from 'react'

import styles from './StoryStrip.module.css'

/** The sentence, and what is said smaller under it. */
export function StoryLine({
  children,
  note = null,
  spoken,
  short = false,
  pale = false,
}: {
  readonly children: ReactNode
  readonly note?: ReactNode
  /** What is read out; without it the line itself. */
  readonly spoken?: string
  /** There is room for one line of the largest size: answers stand below. */
  readonly short?: boolean
  /** It was said of an earlier moment. */
  readonly pale?: boolean
}) {
  return (
    <>
      <p
        className={styles.sentence}
        data-said=""
        data-pale={pale || undefined}
        data-long={longer(lengthOf(spoken ?? ''), short ? SHORT : LONG)}
        aria-live="polite"
        key={spoken}
      >
        {children}
      </p>
      {note !== null && <p className={styles.note}>{note}</p>}
    </>
  )
}

/** So many letters are more than two lines of the largest size. */
const LONG = 104
const SHORT = 82

/** On the wall of a lecture hall a line has the whole width: so many letters more are still two lines. */
const WIDER = 24

function longer(length: number, most: number): 'here' | 'everywhere' | undefined {
  return length > most + WIDER ? 'everywhere' : length > most ? 'here' : undefined
}

/** A letter of Han is as wide as two. */
function lengthOf(text: string): number {
  return Array.from(text).reduce((sum, letter) => sum + (letter > '\u2e7f' ? 2 : 1), 0)
}
