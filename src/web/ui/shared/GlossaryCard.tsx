import { Anchor, Root } from 'radix-ui/popover'
import { useMemo, useState } from 'react'

import { storyKey } from '../../../story/story-ref.ts'
import { GLOSSARY_TERMS, type GlossaryTermId } from '../../../story/guide/terms.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { getStoryTitle, useGuide } from './use-guide.ts'
import { useT } from '../kit/use-t.ts'
import { useSession, useCapabilities } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { PopoverContent } from '../kit/Popover.tsx'
import styles from './GlossaryCard.module.css'
import { usePlaybackHold } from './session-hooks.ts'
import { useWhyCard } from './why-context.tsx'

/** The glossary term whose definition is open, and the button that opened it. */
export interface ActiveGlossaryTerm {
  readonly term: GlossaryTermId
  readonly button: HTMLElement
}

interface CardProps {
  readonly openTerm: ActiveGlossaryTerm
  readonly onClose: () => void
}

/** Popover with a glossary term's definition and a link to a story that demonstrates it. */
export function GlossaryCard({ openTerm: { term, button }, onClose }: CardProps) {
  const t = useT()
  const entry = getLanguagePack(t.lang).glossary[term]
  const session = useSession()
  const { close: closeWhy } = useWhyCard()
  const [card, setCard] = useState<HTMLElement | null>(null)
  const anchor = useMemo(() => ({ current: createAnchor(button, card) }), [button, card])
  const { canNavigate } = useCapabilities()
  const demo = GLOSSARY_TERMS[term]
  const guide = useGuide(canNavigate ? t.lang : null)
  const { source } = session.story.getSnapshot().context
  const isHere = source !== null && demo !== null && storyKey(source) === storyKey(demo.source)
  usePlaybackHold(true)
  const { top, bottom } = anchor.current.getBoundingClientRect()
  return (
    <Root open onOpenChange={onClose}>
      <Anchor virtualRef={anchor} />
      <PopoverContent
        ref={setCard}
        opener={button}
        aria-label={entry.term}
        side={top > innerHeight - bottom ? 'top' : 'bottom'}
        align="start"
        className={styles.card}
        // A click on the term toggles the card itself.
        onPointerDownOutside={(event) =>
          event.target instanceof Node && button.contains(event.target) && event.preventDefault()
        }
      >
        <b>{entry.term}</b>
        <span>{entry.definition}</span>
        {demo !== null && canNavigate && !isHere && (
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
      </PopoverContent>
    </Root>
  )
}

/** Creates an anchor as wide as the term and as tall as its sentence, which the card covers only if it must. */
function createAnchor(button: HTMLElement, card: HTMLElement | null) {
  return {
    contextElement: button,
    getBoundingClientRect(): DOMRect {
      const word = button.getBoundingClientRect()
      const sentence = (button.closest('p, dd') ?? button).getBoundingClientRect()
      const room = Math.max(sentence.top, innerHeight - sentence.bottom)
      const { y, height } = room > (card?.scrollHeight ?? 0) + 16 ? sentence : word
      return new DOMRect(word.x, y, word.width, height)
    },
  }
}
