import { useState } from 'react'

import type { Part } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import { stepOf, type StoryContext } from '../../session/machines/story-state.ts'
import { useSession } from '../../session/session-context.tsx'
import { linkedPage, sourceOf } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { Dialog } from '../kit/Dialog.tsx'
import { GUIDE } from '../kit/guide-texts.ts'
import { Parts } from '../kit/Parts.tsx'
import { saidNow } from '../kit/said-now.ts'
import styles from './More.module.css'

/** One press away from a sentence: what people ask next, each played from here, and the reasoning in prose. */
export function More({ context }: { readonly context: StoryContext }) {
  const t = useT(GUIDE)
  const session = useSession()
  const [isOpen, open] = useState(false)
  const now = saidNow(context)
  const stop = stepOf(context)
  if (now === null || stop === null) return null
  const asides = context.answer === null ? stop.asides : []
  const { more } = now.said
  if (asides.length + more.length === 0) return null
  const label = t(asides.length === 0 ? 'reasoning' : more.length === 0 ? 'whatIf' : 'readOn')
  const ask = (place: number): void => {
    open(false)
    session.story.send({ type: 'ANSWER', answer: stop.answers.length + place })
  }
  return (
    <>
      <button type="button" className={controls.button} aria-haspopup="dialog" onClick={() => open(true)}>
        {label}
      </button>
      {isOpen && (
        <Dialog label={label} className={styles.more} onClose={() => open(false)}>
          {more.map((prose, i) => (
            <p key={i}>
              <Linked parts={now.parts(prose)} onLeave={() => open(false)} />
            </p>
          ))}
          {asides.length > 0 && (
            <div role="group" aria-label={t('asides')}>
              <h2>{t('asides')}</h2>
              {asides.map(({ line, prose }, place) => (
                <button key={line} type="button" className={styles.aside} onClick={() => ask(place)}>
                  <Parts parts={now.parts(prose)} />
                </button>
              ))}
            </div>
          )}
          <footer>
            <button
              type="button"
              className={`${controls.button} ${controls.solid}`}
              onClick={() => open(false)}
            >
              {t('close')}
            </button>
          </footer>
        </Dialog>
      )}
    </>
  )
}

/** Only our own pages have links: those of a stranger have become text. */
function Linked({ parts, onLeave }: { readonly parts: readonly Part[]; readonly onLeave: () => void }) {
  const session = useSession()
  return parts.map((part, i) => {
    const words = <Parts key={i} parts={[part]} />
    if (part.href === undefined) return words
    const name = linkedPage(part.href)
    if (name === null)
      return (
        <a key={i} href={part.href} target="_blank" rel="noreferrer">
          {words}
        </a>
      )
    const source = sourceOf(name)
    return (
      <a
        key={i}
        href={`#${source.kind}=${source.id}`}
        onClick={(event) => {
          event.preventDefault()
          onLeave()
          session.openStory(source)
        }}
      >
        {words}
      </a>
    )
  })
}
