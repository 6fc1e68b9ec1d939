import { useState, type MouseEvent } from 'react'

import { markTerms } from '../../i18n/mark-terms.ts'
import type { Part } from '../../i18n/part.ts'
import { useGlossary } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { Parts } from './Parts.tsx'
import { TermCard, type Asked } from './TermCard.tsx'
import styles from './TermCard.module.css'

/** A sentence whose terms can be pressed: a small card tells what each is for. Until the guide's texts have come, it is plain. */
export function Explained({ parts }: { readonly parts: readonly Part[] }) {
  const t = useT()
  const texts = useGlossary(t.lang)
  const [asked, setAsked] = useState<Asked | null>(null)
  if (texts === null || texts.lang !== t.lang) return <Parts parts={parts} />
  const marked = markTerms(parts, texts.terms, t.lang)
  const press = (event: MouseEvent<HTMLElement>): void => {
    const button = nearest(event)
    const term = marked[Number(button.dataset.part)]?.about ?? null
    if (term !== null) setAsked((before) => (before?.term === term ? null : { term, button }))
  }
  return (
    <>
      {marked.map((part, i) => {
        const { about } = part
        const isBehind = marked[i - 1]?.about != null
        const own = isBehind ? { ...part, text: part.text.replace(STOP, '') } : part
        if (about === null) return <Parts key={i} parts={[own]} />
        const after = marked[i + 1]
        const [stop = ''] = STOP.exec(after?.text ?? '') ?? []
        const word = (
          <button
            key={i}
            type="button"
            className={styles.term}
            aria-haspopup="dialog"
            aria-expanded={asked?.term === about}
            data-part={i}
            onClick={press}
          >
            <span>
              <Parts parts={[part]} />
            </span>
          </button>
        )
        // A button lets a line begin with the comma behind it.
        if (after === undefined || stop === '') return word
        return (
          <span key={i} className={styles.kept}>
            {word}
            <Parts parts={[{ ...after, text: stop }]} />
          </span>
        )
      })}
      {asked !== null && <TermCard key={asked.term} asked={asked} onClose={() => setAsked(null)} />}
    </>
  )
}

/** What must not begin a line. */
const STOP = /^[,.;:?!)”，。；：？！、）]+/

/** Around a word there is room for a finger, and that of its neighbours begins there too: the word that is nearest is meant. */
function nearest({ currentTarget, clientX, clientY, detail }: MouseEvent<HTMLElement>): HTMLElement {
  // Pressed by a key.
  if (detail === 0) return currentTarget
  const words = currentTarget.closest('p, dd')?.querySelectorAll<HTMLElement>('[data-part]') ?? []
  const away = (word: HTMLElement): number => {
    const { left, right, top, bottom } = (word.firstElementChild ?? word).getBoundingClientRect()
    return Math.hypot(
      Math.max(left - clientX, 0, clientX - right),
      Math.max(top - clientY, 0, clientY - bottom),
    )
  }
  return [...words].reduce((best, word) => (away(word) < away(best) ? word : best), currentTarget)
}
