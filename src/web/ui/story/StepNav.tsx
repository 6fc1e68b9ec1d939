import { ArrowRight } from 'lucide-react'
import { useEffect, useRef, type ReactNode } from 'react'

import { getStoryTitle } from '../shared/use-guide.ts'
import { useT } from '../kit/use-t.ts'
import { isAtClipEnd, playClip } from '../../session/story/clip.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { isAwaitingQuizAnswer, type StoryMachineState } from '../../session/story/story-machine.ts'
import { computeNextStoryPosition } from '../../session/story/story-state.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import controls from '../kit/controls.module.css'
import { isOverlayOpen } from '../kit/overlay.ts'
import { BackButton, NextButton, ReplayButton } from '../steps/StepButtons.tsx'
import { findNextStory, goToPreviousStep, goToNextStep, findPreviousStory } from './story-navigation.ts'
import styles from './StoryStrip.module.css'

/** Back, Next and Replay buttons of a story. Next keeps its position through all steps and into the following story. */
export function StoryStepNav({
  now,
  source,
  guide,
  onChoose,
  onReread,
  children,
}: {
  readonly now: StoryMachineState
  readonly source: StoryUrlRef
  /** The guide, or null if this story cannot lead to another. */
  readonly guide: Guide | null
  /** Where the caption and the answers take turns, Next shows the answers, and Back the caption again. */
  readonly onChoose: (() => void) | null
  readonly onReread: (() => void) | null
  /** Content shown below the buttons instead of the default hint. */
  readonly children: ReactNode
}) {
  const t = useT('guide')
  const session = useSession()
  const next = useRef<HTMLButtonElement>(null)
  const { story, step, answer } = now.context
  const ready = now.context.captionAt !== null || now.matches('failed')
  const [isEmbedded, clip] = useApp(({ view }) => [view.embed !== null, view.embed?.clip] as const)
  const hasSummary = story !== null && story.summary.length > 0
  const after = hasSummary ? null : findNextStory(source, guide)
  const before = findPreviousStory(now.context, guide)
  const isLast =
    story !== null &&
    story.beforeTask !== true &&
    computeNextStoryPosition(now.context) === null &&
    !now.matches('diverged')
  const parent = session.storyParent()?.(t.lang)
  const startsOver = isEmbedded && isLast && !hasSummary && parent === undefined
  const replays = clip !== undefined && now.matches('here') && isAtClipEnd(now.context, clip)
  const isMotionReduced = useApp(({ view }) => view.motion === 'reduced')
  const canReplay = now.can({ type: 'REPLAY' }) && !isMotionReduced
  const first = clip?.first ?? 0
  const count = Math.min(story?.steps.length ?? 0, (clip?.last ?? Infinity) + 1) - first
  const goOn = (): void => {
    if (onChoose !== null) onChoose()
    else if (clip !== undefined && !now.matches('failed')) playClip(session, clip)
    else if (startsOver) session.story.send({ type: 'GO', step: 0 })
    else goToNextStep(session, now, guide)
  }
  // Focus Next from the first step on, for keyboard users. Taking the focus would close an open menu.
  useEffect(() => {
    if (!isEmbedded && ready && !isOverlayOpen()) next.current?.focus({ preventScroll: true })
  }, [source, isEmbedded, ready])
  const label =
    onChoose !== null
      ? t('chooseAnswer')
      : replays
        ? t('replay')
        : now.matches('failed') || (startsOver && clip === undefined)
          ? t('again')
          : now.matches('playing')
            ? t('showEnd')
            : now.matches('diverged')
              ? t(source.kind === 'lesson' ? 'returnLesson' : 'returnScene')
              : !isLast || clip !== undefined
                ? t('next')
                : hasSummary
                  ? t('summary')
                  : (parent?.back ?? t(nextLabelKey(after)))
  return (
    <div className={styles.stepNav}>
      <BackButton
        className={styles.back}
        disabled={
          story === null || (step <= first && answer === null && before === null && onReread === null)
        }
        onClick={onReread ?? (() => goToPreviousStep(session, now, guide))}
      />
      <NextButton
        ref={next}
        className={`${ready ? controls.solid : ''} ${styles.next}`}
        disabled={!ready}
        onClick={goOn}
      >
        {label}
        {label === t('next') && <ArrowRight size={22} strokeWidth={2.2} aria-hidden="true" />}
      </NextButton>
      {!isEmbedded && (
        <ReplayButton
          className={styles.replay}
          aria-disabled={!canReplay}
          onClick={() => canReplay && session.story.send({ type: 'REPLAY' })}
        />
      )}
      {isEmbedded && count > 1 && (
        <span
          className={styles.counter}
          data-counter=""
          role="img"
          aria-label={t('stepOf', { n: step - first + 1, of: count })}
        >
          {step - first + 1}/{count}
        </span>
      )}
      {!isEmbedded && (isAwaitingQuizAnswer(now) || (isLast && after !== null)) && (
        <small className={styles.under}>
          {isAwaitingQuizAnswer(now)
            ? children || t('showsIt')
            : after !== null && getStoryTitle(after, guide)}
        </small>
      )}
    </div>
  )
}

function nextLabelKey(after: StoryUrlRef | null): 'toGuide' | 'nextLesson' | 'nextScene' {
  if (after === null) return 'toGuide'
  return after.kind === 'lesson' ? 'nextLesson' : 'nextScene'
}
