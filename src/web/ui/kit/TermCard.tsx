import { useEffect, useRef } from 'react'

import { storyName } from '../../../model/story/source.ts'
import { TERMS, type TermId } from '../../../model/story/terms.ts'
import { guideSentence } from '../../i18n/guide-sentence.ts'
import { titleOf, useGlossary, useGuide, type Glossary } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from './controls.module.css'
import { Parts } from './Parts.tsx'
import { standBy } from './stand-by.ts'
import styles from './TermCard.module.css'
import { useHold } from './use-hold.ts'
import { useWhy } from './why-context.tsx'

/** A term that was pressed, and where it stands. */
export interface Asked {
  readonly term: TermId
  readonly button: HTMLElement
}

interface CardProps {
  readonly asked: Asked
  readonly onClose: () => void
}

/** What a term is for, and the way to where it can be seen. Comes with the guide's texts. */
export function TermCard(props: CardProps) {
  const t = useT()
  const texts = useGlossary(t.lang)
  return texts?.lang === t.lang ? <Card {...props} texts={texts} /> : null
}

/** Made of spans, for it stands inside its sentence. */
function Card({ asked: { term, button }, texts, onClose }: CardProps & { readonly texts: Glossary }) {
  const t = useT()
  const session = useSession()
  const { close: closeWhy } = useWhy()
  const card = useRef<HTMLSpanElement>(null)
  // A frame in somebody's page stays with the run that it was made for.
  const isWholePage = useApp(({ view }) => view.embed === null)
  const place = TERMS[term]
  const guide = useGuide(isWholePage ? t.lang : null)
  const { source } = session.story.getSnapshot().context
  const isHere = source !== null && place !== null && storyName(source) === storyName(place.source)
  useHold(true)
  useEffect(() => {
    card.current?.showPopover()
    const room = (around: Element): number => {
      const { top, bottom } = around.getBoundingClientRect()
      return Math.max(top, innerHeight - bottom)
    }
    // The sentence is being read: the card covers it only where there is no room elsewhere.
    const sentence = button.closest('p, dd') ?? button
    const free = room(sentence) > (card.current?.offsetHeight ?? 0) + 16 ? sentence : button
    const { top, bottom } = free.getBoundingClientRect()
    standBy(card.current, button, top > innerHeight - bottom ? 'bottom' : 'top', 'left', free)
    card.current?.focus({ preventScroll: true })
  }, [button])
  return (
    <span
      ref={card}
      popover="auto"
      role="dialog"
      aria-label={texts.terms[term].term}
      tabIndex={-1}
      className={styles.card}
      onToggle={(event) => event.newState === 'closed' && onClose()}
      onKeyDown={(event) => {
        // It closes this card, and neither the story nor the answer that the word stands in.
        if (event.key !== 'Escape') return
        event.preventDefault()
        event.stopPropagation()
        onClose()
        button.focus({ preventScroll: true })
      }}
    >
      <b>{texts.terms[term].term}</b>
      <span>
        <Parts parts={guideSentence(texts.terms[term].means, {}, t.lang)} />
      </span>
      {place !== null && isWholePage && !isHere && (
        <button
          type="button"
          className={styles.see}
          onClick={() => {
            onClose()
            closeWhy()
            session.openStory(place.source, place.step)
          }}
        >
          <span className={controls.link}>{t('why.seeIt')}</span>{' '}
          <small>{titleOf(place.source, guide)}</small>
        </button>
      )}
    </span>
  )
}
