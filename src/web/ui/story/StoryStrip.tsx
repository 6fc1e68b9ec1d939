import { type ReactNode } from 'react'

import { getCurrentStoryStep, getStoryCaptionAt, positionAfter } from '../../session/story/story-position.ts'
import { useT } from '../kit/use-t.ts'
import {
  getStoryMode,
  isAwaitingQuizAnswer,
  type StoryState,
  isQuizAhead,
} from '../../session/story/story-state.ts'
import {
  useSession,
  useStorySelector,
  useDetailLevel,
  useCapabilities,
} from '../../session/session-context.tsx'
import { StepDots } from '../steps/StepDots.tsx'
import { CampaignButtons } from './CampaignButtons.tsx'
import { ExerciseStrip } from './ExerciseStrip.tsx'
import { FollowUpQuestionsButton } from './FollowUpsButton.tsx'
import { LessonSummary } from './LessonSummary.tsx'
import { StoryWhyButton } from './StepOffers.tsx'
import { buildStoryNavItems, type StoryNavItem, useGuideForNavigation } from './story-navigation.ts'
import { StoryCaption } from './StoryCaption.tsx'
import styles from './StoryStrip.module.css'
import { StoryStepNav } from './StepNav.tsx'
import { getStoryTitle } from '../shared/use-guide.ts'
import { hasLayer } from '../../../model/frames/layers.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import { VERIFIED_RELEASES_BY_STORY } from '../../../story/story.ts'
import { storyRefToPageName, pageNameToStoryRef } from '../../../story/story-ref.ts'
import controls from '../kit/controls.module.css'
import { CaptionFigure } from './CaptionFigure.tsx'

/**
 * Strip for the open story, with one caption at a time and navigation in a fixed position. `children` are shown while
 * the user explores freely or reads a why-card. `notice` covers the caption, and leaves the navigation in reach.
 */
export function StoryStrip({
  notice,
  children,
}: {
  readonly notice?: ReactNode
  readonly children: ReactNode
}) {
  const t = useT('guide')
  const guide = useGuideForNavigation()
  const now = useStorySelector((state) => state)
  const { needsCampaignButtons } = useCapabilities()
  const { context } = now
  const { source } = context
  if (source === null) return <section className={styles.story} aria-label={t('story')} />
  if (getStoryMode(context) === 'exercise')
    return (
      <ExerciseStrip now={now} guide={guide}>
        {children}
      </ExerciseStrip>
    )
  const isQuiz = isAwaitingQuizAnswer(now)
  const hasFollowUps = isQuiz && (getCurrentStoryStep(context)?.followUps.length ?? 0) > 0
  return (
    <section
      className={styles.story}
      aria-label={t('story')}
      data-story={now.phase}
      data-quiz={isQuizAhead(now) || undefined}
    >
      <div className={styles.content}>
        {now.phase === 'takenOver' ? children : <StoryCaption now={now} />}
        <div className={styles.notice}>{notice}</div>
      </div>
      {canShowCaptionFigure(now) && <CaptionExtras now={now} guide={guide} />}
      {now.phase === 'takenOver' && needsCampaignButtons && (
        <div className={styles.extras}>
          <CampaignButtons />
        </div>
      )}
      <StoryStepNav now={now} source={source} guide={guide}>
        {hasFollowUps && <FollowUpQuestionsButton context={context} />}
      </StoryStepNav>
      <StoryDots items={buildStoryNavItems(context, guide)} />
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

/**
 * Returns whether a caption's figure may be shown. It is hidden during a quiz question, which it could give away,
 * unless the question is about acknowledgments, which appear nowhere else.
 */
function canShowCaptionFigure(now: StoryState): boolean {
  const { checks = [] } = getStoryCaptionAt(now.context.story, now.context) ?? {}
  return !isAwaitingQuizAnswer(now) || checks.some((one) => /\bha(s|ve) confirmed\b/.test(one))
}

/** Content next to a story caption: its figure and the step's extra actions, such as follow-up questions. */
function CaptionExtras({ now, guide }: { readonly now: StoryState; readonly guide: Guide | null }) {
  const t = useT('guide')
  const session = useSession()
  // The figure uses colors and terms that the simplified lessons have not introduced.
  const hasFigure = hasLayer(useDetailLevel(), 'menu')
  const { context } = now
  const { source, story } = context
  if (source === null || story === null || now.phase !== 'here') return null
  const isEnd = positionAfter(context.story, context) === null
  const versions = isEnd ? VERIFIED_RELEASES_BY_STORY[storyRefToPageName(source)] : undefined
  const exercise = isEnd
    ? story.next.map(pageNameToStoryRef).find(({ kind }) => kind === 'exercise')
    : undefined
  return (
    <div className={styles.extras}>
      {exercise === undefined && hasFigure && <CaptionFigure context={context} />}
      {versions !== undefined && <small className={styles.real}>{t('playedForReal', { versions })}</small>}
      {!isAwaitingQuizAnswer(now) && (
        <div className={styles.more}>
          <StoryWhyButton />
          <FollowUpQuestionsButton context={context} />
          {exercise !== undefined && (
            <button
              type="button"
              className={controls.button}
              title={getStoryTitle(exercise, guide)}
              onClick={() => session.openStory(exercise)}
            >
              {t('exercise')}
            </button>
          )}
        </div>
      )}
    </div>
  )
}
