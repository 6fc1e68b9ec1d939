/** The buttons that a story's step can offer once it rests. */
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { findWhatIf } from '../../../story/story.ts'
import { useStorySelector, useSession } from '../../session/session-context.tsx'
import { selectNarratedCaption, isAtLastCaption } from '../../session/story/story-state.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { getCurrentStoryCaption } from '../shared/use-emphasis.ts'
import { useWhyCard } from '../shared/why-context.tsx'

/** Opens the why-card of the step's `why` line. */
export function StoryWhyButton({ className = '' }: { readonly className?: string | undefined }) {
  const t = useT('why')
  const why = useWhyCard()
  const event = useStorySelector((now) =>
    now.phase === 'here' ? selectNarratedCaption(now)?.why : undefined,
  )
  if (event === undefined) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${className}`}
      onClick={() => why.open({ kind: 'event', event })}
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
