import { useState, type ReactNode } from 'react'

import type { GlossaryTermId } from '../../../story/terms.ts'
import type { ActiveGlossaryTerm } from './GlossaryCard.tsx'
import { LazyGlossaryCard } from './LazyGlossaryCard.tsx'
import styles from './GlossaryCard.module.css'

/** A glossary term in a panel, rendered as a button that opens its definition. */
export function GlossaryTerm({
  about,
  children,
}: {
  readonly about: GlossaryTermId
  readonly children: ReactNode
}) {
  const [openTerm, setOpenTerm] = useState<ActiveGlossaryTerm | null>(null)
  return (
    <>
      <button
        type="button"
        className={styles.term}
        data-term=""
        aria-haspopup="dialog"
        aria-expanded={openTerm !== null}
        onClick={({ currentTarget }) =>
          setOpenTerm(openTerm === null ? { term: about, button: currentTarget } : null)
        }
      >
        {children}
      </button>
      {openTerm !== null && <LazyGlossaryCard openTerm={openTerm} onClose={() => setOpenTerm(null)} />}
    </>
  )
}
