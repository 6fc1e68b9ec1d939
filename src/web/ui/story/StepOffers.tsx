/** The buttons that a story's step can offer once it rests. */
import { useEffect, useRef } from 'react'

import { partsToPlainText } from '../../../i18n/text-part.ts'
import { findWhatIf } from '../../../story/story.ts'
import { useStorySelector, useSession } from '../../session/session-context.tsx'
import { selectNarratedCaption, isAtLastCaption } from '../../session/story/story-state.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { useRetainedState } from '../shared/session-hooks.ts'
import { getCurrentStoryCaption } from '../shared/use-emphasis.ts'
import { useWhyCard } from '../shared/why-context.tsx'

/** Opens the why-card of the step's `why` line. */
export function StoryWhyButton({ className = '' }: { readonly className?: string | undefined }) {
  const t = useT('why')
  const why = useWhyCard()
  const event = useStorySelector((now) =>
    now.phase === 'here' ? selectNarratedCaption(now)?.why : undefined,
  )
  const button = useRef<HTMLButtonElement>(null)
  // A tall window shows the card in place of this button, so its own state would not last until the card closes.
  const [isOpener, setOpener] = useRetainedState('story-why-opener', false)
  useEffect(() => {
    if (!isOpener || why.target !== null) return
    setOpener(false)
    if (document.activeElement === document.body) button.current?.focus({ preventScroll: true })
  }, [isOpener, setOpener, why.target])
  if (event === undefined) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${className}`}
      ref={button}
      onClick={() => {
        setOpener(true)
        why.open({ kind: 'event', event })
      }}
    >
      {t('why')}
    </button>
  )
}

/** Plays the story's what-if from its last step. The button then goes, so `moveFocus` must give the focus to another. */
export function WhatIfButton({
  className = '',
  moveFocus,
}: {
  readonly className: string | undefined
  readonly moveFocus: () => void
}) {
  const session = useSession()
  const now = useStorySelector((state) => state)
  const { story, answer } = now.context
  const whatIf = story !== null && answer === null && isAtLastCaption(now) ? findWhatIf(story) : null
  const caption = getCurrentStoryCaption(now.context)
  if (whatIf === null || caption === null) return null
  return (
    <button
      type="button"
      className={`${controls.button} ${className}`}
      data-what-if=""
      onClick={() => {
        moveFocus()
        session.sendToPlayer({ type: 'CHOOSE', choice: 0 })
      }}
    >
      {partsToPlainText(caption.format(whatIf.prose))}
    </button>
  )
}
