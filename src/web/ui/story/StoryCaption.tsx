import { Fragment } from 'react'

import { partsToPlainText, type RichTextPart } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { useT } from '../kit/use-t.ts'
import {
  isAwaitingQuizAnswer,
  isStoryRecorded,
  type StoryMachineState,
} from '../../session/story/story-machine.ts'
import {
  getCurrentStoryStep,
  type StoryMachineContext,
  captionFadePos,
  getStoryMoment,
} from '../../session/story/story-state.ts'
import { useSession, useApp } from '../../session/session-context.tsx'
import type { StoryBranch } from '../../../story/story.ts'
import { GlossaryText } from '../shared/GlossaryText.tsx'
import { RichText } from '../shared/RichText.tsx'
import { getCurrentStoryCaption, type CurrentStoryCaption } from '../shared/use-emphasis.ts'
import { CaptionLine } from './CaptionLine.tsx'
import styles from './StoryStrip.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { KUBERNETES_HOMONYMS } from '../../../story/guide/terms.ts'
import { formatCompletedUserAction } from '../../../i18n/captions.ts'
import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import { comparePos } from '../../../model/position.ts'

/**
 * Shows the current story step: a caption, or a quiz question with its answers. A clip sets `asks` to false. With `leads`,
 * a step's caption appears as its motion begins and the subcaption as it ends, for a story that plays by itself.
 */
export function StoryCaption({
  now,
  asks = true,
  leads = false,
}: {
  readonly now: StoryMachineState
  readonly asks?: boolean
  readonly leads?: boolean
}) {
  const t = useT('guide')
  const { context } = now
  if (now.matches('failed')) return <CaptionLine note={context.problem ?? ''}>{t('failed')}</CaptionLine>
  const isPlaying = now.matches('playing')
  const caption = getCurrentStoryCaption(leads && isPlaying ? { ...context, captionAt: context } : context)
  if (caption === null) return <CaptionLine>{t('staging')}</CaptionLine>
  if (isPlaying && !leads) return <TransitionCaption context={context} last={caption} />
  const { text, note, format } = caption
  const skipped = isStoryRecorded(now) ? KUBERNETES_HOMONYMS : []
  const isQuiz = isAwaitingQuizAnswer(now)
  // A question's note is its prompt, which comes with the answers.
  const isPrompt = context.answer === null && (getCurrentStoryStep(context)?.answers.length ?? 0) > 0
  const hasNote = note !== null && !(isPrompt && (isPlaying || (isQuiz && !asks)))
  return (
    <>
      {asks && now.matches('here') && <ChosenAnswer context={context} />}
      <CaptionLine
        note={hasNote ? <GlossaryText parts={note} skipped={skipped} /> : null}
        isNoteHidden={isPlaying}
        plainText={partsToPlainText(text)}
        short={isQuiz && asks}
      >
        <GlossaryText parts={text} skipped={skipped} />
      </CaptionLine>
      {isQuiz && asks && (
        <QuizAnswers
          choices={getCurrentStoryStep(context)?.answers.map(({ prose }) => format(prose)) ?? []}
        />
      )}
    </>
  )
}

/** Shows the chosen quiz answer with its verdict and the correct answer, or the chosen follow-up question. */
function ChosenAnswer({
  context: { story, step, answer, replied, chosen },
}: {
  readonly context: StoryMachineContext
}) {
  const t = useT('guide')
  const storyStep = getCurrentStoryStep({ story, step: replied?.step ?? step })
  const branch = [...(storyStep?.answers ?? []), ...(storyStep?.followUps ?? [])][
    replied?.answer ?? answer ?? -1
  ]
  if (story === null || storyStep === null || branch === undefined) return null
  const renderBranch = ({ prose }: StoryBranch) => (
    <RichText parts={proseToTextParts(prose, storyStep.values, story.lang)} />
  )
  if (branch.isCorrect === null) return <p className={styles.chosenAnswer}>{renderBranch(branch)}</p>
  const right = storyStep.answers.find((one) => one.isCorrect === true)
  const gap = getLanguagePack(t.lang).locale.space
  return (
    <p className={styles.chosenAnswer}>
      <b className={chosen && !branch.isCorrect ? styles.wrong : undefined}>
        {t(!chosen ? 'answerIs' : branch.isCorrect ? 'isRight' : 'isWrong')}
      </b>
      {gap}
      {renderBranch(branch)}
      {!branch.isCorrect && right !== undefined && (
        <span className={styles.right}>
          <b>{t('answerIs')}</b>
          {gap}
          {renderBranch(right)}
        </span>
      )}
    </p>
  )
}

function QuizAnswers({ choices }: { readonly choices: readonly (readonly RichTextPart[])[] }) {
  const t = useT('guide')
  const session = useSession()
  return (
    <div className={styles.choices} role="group" aria-label={t('answers')}>
      {choices.map((parts, answer) => (
        <button
          key={answer}
          type="button"
          className={styles.choice}
          aria-keyshortcuts={String(answer + 1)}
          onClick={() => session.sendToStory({ type: 'ANSWER', answer })}
        >
          <kbd>{answer + 1}</kbd>
          <span>
            <RichText parts={parts} />
          </span>
        </button>
      ))}
    </div>
  )
}

const MAX_LISTED_ACTIONS = 3

/**
 * Caption shown while playing to the next story step: the previous caption, dimmed once it may no longer be true, and a
 * note listing the actions being performed.
 */
function TransitionCaption({
  context,
  last,
}: {
  readonly context: StoryMachineContext
  readonly last: CurrentStoryCaption
}) {
  const { lang } = useT()
  const { run, from } = getStoryMoment(context)
  const fades = captionFadePos(context)
  const inputs =
    from === null
      ? []
      : run.recording.inputs.filter(({ pos, input }) => comparePos(pos, from) >= 0 && !isRemoteTraffic(input))
  const [isDimmed, done] = useApp(({ moment }) => [
    moment === null || fades === null || comparePos(moment.pos, fades) >= 0,
    inputs.filter(({ pos }) => moment !== null && comparePos(pos, moment.pos) < 0).length,
  ])
  const note = inputs.slice(Math.max(0, done - MAX_LISTED_ACTIONS), done).map(({ input }, i) => (
    <Fragment key={i}>
      {i > 0 && ' · '}
      <RichText parts={formatCompletedUserAction(input, lang)} />
    </Fragment>
  ))
  return (
    <CaptionLine
      note={note.length === 0 ? null : note}
      plainText={partsToPlainText(last.text)}
      isDimmed={isDimmed}
    >
      <RichText parts={last.text} />
    </CaptionLine>
  )
}
