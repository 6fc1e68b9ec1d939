import { useEffect, useRef } from 'react'

import { storyKey } from '../../../model/story/source.ts'
import { GLOSSARY_TERMS, type TermId } from '../../../model/story/terms.ts'
import { fillCaptionTemplate } from '../../i18n/caption-template.ts'
import { getStoryTitle, useGlossary, useGuide, type Glossary } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from './controls.module.css'
import { RichText } from './RichText.tsx'
import { positionPopover } from './position-popover.ts'
import styles from './GlossaryCard.module.css'
import { usePlaybackHold } from './use-playback-hold.ts'
import { useWhyCard } from './why-context.tsx'

/** The glossary term whose definition is open, and the button that opened it. */
export interface OpenGlossaryTerm {
  readonly term: TermId
  readonly button: HTMLElement
}

interface CardProps {
  readonly openTerm: OpenGlossaryTerm
  readonly onClose: () => void
}

/**
 * Popover with a glossary term's definition and a link to a story that demonstrates it. Renders once the glossary has
 * loaded.
 */
export function GlossaryCard(props: CardProps) {
  const t = useT()
  const glossary = useGlossary(t.lang)
  return glossary?.lang === t.lang ? <Card {...props} glossary={glossary} /> : null
}

/** The popover itself. Built from spans because it is nested inside a paragraph. */
function Card({
  openTerm: { term, button },
  glossary,
  onClose,
}: CardProps & { readonly glossary: Glossary }) {
  const t = useT()
  const session = useSession()
  const { close: closeWhy } = useWhyCard()
  const card = useRef<HTMLSpanElement>(null)
  // An embed must stay on its own run, so it gets no story link.
  const isFullPage = useApp(({ view }) => view.embed === null)
  const demo = GLOSSARY_TERMS[term]
  const guide = useGuide(isFullPage ? t.lang : null)
  const { source } = session.story.getSnapshot().context
  const isHere = source !== null && demo !== null && storyKey(source) === storyKey(demo.source)
  usePlaybackHold(true)
  useEffect(() => {
    card.current?.showPopover()
    const room = (around: Element): number => {
      const { top, bottom } = around.getBoundingClientRect()
      return Math.max(top, innerHeight - bottom)
    }
    // Avoid covering the sentence being read unless there is no other room.
    const sentence = button.closest('p, dd') ?? button
    const avoid = room(sentence) > (card.current?.offsetHeight ?? 0) + 16 ? sentence : button
    const { top, bottom } = avoid.getBoundingClientRect()
    positionPopover(card.current, button, top > innerHeight - bottom ? 'bottom' : 'top', 'left', avoid)
    card.current?.focus({ preventScroll: true })
  }, [button])
  return (
    <span
      ref={card}
      popover="auto"
      role="dialog"
      aria-label={glossary.terms[term].term}
      tabIndex={-1}
      className={styles.card}
      onToggle={(event) => event.newState === 'closed' && onClose()}
      onKeyDown={(event) => {
        // Escape closes only this card, not the story or why-card that contains the term.
        if (event.key !== 'Escape') return
        event.preventDefault()
        event.stopPropagation()
        onClose()
        button.focus({ preventScroll: true })
      }}
    >
      <b>{glossary.terms[term].term}</b>
      <span>
        <RichText parts={fillCaptionTemplate(glossary.terms[term].definition, {}, t.lang)} />
      </span>
      {demo !== null && isFullPage && !isHere && (
        <button
          type="button"
          className={styles.see}
          onClick={() => {
            onClose()
            closeWhy()
            session.openStory(demo.source, demo.step)
          }}
        >
          <span className={controls.link}>{t('why.seeIt')}</span>{' '}
          <small>{getStoryTitle(demo.source, guide)}</small>
        </button>
      )}
    </span>
  )
}
