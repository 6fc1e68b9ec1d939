import { useState, type ReactNode } from 'react'

import type { TermId } from '../../../model/story/terms.ts'
import { TermCard, type Asked } from './TermCard.tsx'
import styles from './TermCard.module.css'

/** A name that a lens uses, to be pressed for the sentence that tells what it is for. */
export function Term({ about, children }: { readonly about: TermId; readonly children: ReactNode }) {
  const [asked, setAsked] = useState<Asked | null>(null)
  return (
    <>
      <button
        type="button"
        className={styles.term}
        aria-haspopup="dialog"
        aria-expanded={asked !== null}
        onClick={({ currentTarget }) =>
          setAsked(asked === null ? { term: about, button: currentTarget } : null)
        }
      >
        {children}
      </button>
      {asked !== null && <TermCard asked={asked} onClose={() => setAsked(null)} />}
    </>
  )
}
