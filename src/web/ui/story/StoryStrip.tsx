import { useState, type ReactNode } from 'react'

import { useT } from '../kit/use-t.ts'
import { isAwaitingQuizAnswer } from '../../session/machines/story-machine.ts'
import { getStoryMode, getCurrentStoryStep } from '../../session/machines/story-state.ts'
import { useApp, useSession, useStorySelector } from '../../session/session-context.tsx'
import { allowsNavigation } from '../../session/embed-locks.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { StepDots } from '../steps/StepDots.tsx'
import { CaptionExtras } from './CaptionExtras.tsx'
import { ExerciseStrip } from './ExerciseStrip.tsx'
import { canShowCaptionFigure } from './can-show-figure.ts'
import { FollowUpQuestionsButton } from './FollowUpsButton.tsx'
import { LessonSummary } from './LessonSummary.tsx'
import { buildStoryNavItems, type StoryNavItem } from './nav-items.ts'
import { StoryCaption } from './StoryCaption.tsx'
import styles from './StoryStrip.module.css'
import { useGuideForNavigation } from './use-guide-for-navigation.ts'
import { StoryStepNav } from './StepNav.tsx'
import { NARROW_MEDIA_QUERY } from '../kit/breakpoints.ts'

/**
 * Strip for the open story, with one caption at a time and navigation in a fixed position. `children` are shown while
 * the user explores freely.
 */
export function StoryStrip({ children }: { readonly children: ReactNode }) {
  const t = useT('guide')
  const guide = useGuideForNavigation()
  const now = useStorySelector((state) => state)
  const embed = useApp(({ view }) => view.embed)
  const [choosingAt, setChoosingAt] = useState<unknown>(null)
  const isNarrow = useMediaQuery(NARROW_MEDIA_QUERY)
  const { context } = now
  const { source } = context
  if (source === null) return <section className={styles.story} aria-label={t('story')} />
  if (getStoryMode(context) === 'exercise')
    return (
      <ExerciseStrip now={now} guide={guide}>
        {children}
      </ExerciseStrip>
    )
  const isQuiz = isAwaitingQuizAnswer(now) && embed?.clip === undefined
  const hasAsides = isQuiz && embed === null && (getCurrentStoryStep(context)?.asides.length ?? 0) > 0
  // A narrow embed has room for the picture and either the caption or the answers, so they take turns.
  const takesTurns = isQuiz && isNarrow && embed !== null && allowsNavigation(embed)
  const isChoosing = takesTurns && choosingAt === context.captionAt
  const nav = (
    <StoryStepNav
      now={now}
      source={source}
      guide={guide}
      onChoose={takesTurns && !isChoosing ? () => setChoosingAt(context.captionAt) : null}
      onReread={isChoosing ? () => setChoosingAt(null) : null}
    >
      {hasAsides && <FollowUpQuestionsButton context={context} />}
    </StoryStepNav>
  )
  return (
    <section
      className={styles.story}
      aria-label={t('story')}
      data-story={now.value}
      data-quiz={isQuiz || undefined}
      data-turn={takesTurns ? (isChoosing ? 'answers' : 'caption') : undefined}
      data-framed={embed !== null || undefined}
    >
      {/* In an embed, Next is not focused automatically, so put it first in tab order. */}
      {embed !== null && allowsNavigation(embed) && nav}
      <div className={styles.content}>
        {/* Warn about a user-written story only outside an iframe, where no host page vouches for it. */}
        {embed !== null && source.kind === 'story' && window.top === window && (
          <small>{t('unverifiedAuthor')}</small>
        )}
        {now.matches('diverged') ? children : <StoryCaption now={now} asks={embed?.clip === undefined} />}
      </div>
      {canShowCaptionFigure(now) && <CaptionExtras now={now} guide={guide} />}
      {embed === null && nav}
      {embed === null && <StoryDots items={buildStoryNavItems(context, guide)} />}
      <LessonSummary guide={guide} />
    </section>
  )
}

/** Shows a dot for each step, or for each story of a playlist. Those already seen can be pressed. */
function StoryDots({ items }: { readonly items: readonly StoryNavItem[] }) {
  const session = useSession()
  return (
    <StepDots
      steps={items.map(({ name, event }) => ({ name, go: name === null ? null : () => event(session) }))}
      current={items.findIndex(({ isCurrent }) => isCurrent)}
    />
  )
}
