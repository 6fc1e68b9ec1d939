import { partsToPlainText, type RichTextPart } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { getCurrentStoryStep } from '../../session/story/story-position.ts'
import { useLiveMode } from '../kit/use-live-mode.ts'
import { useT } from '../kit/use-t.ts'
import {
  type StoryContext,
  isAwaitingQuizAnswer,
  isStoryRecorded,
  type StoryState,
} from '../../session/story/story-state.ts'
import { useSession, useStepSelector } from '../../session/session-context.tsx'
import type { StepMachineState } from '../../session/steps/step-machine.ts'
import type { StoryBranch } from '../../../story/story.ts'
import { splitCaption } from '../captions/split-caption.ts'
import { GlossaryText } from '../shared/GlossaryText.tsx'
import { RichText } from '../shared/RichText.tsx'
import { getCurrentStoryCaption } from '../shared/use-emphasis.ts'
import { CaptionLine } from './CaptionLine.tsx'
import styles from './StoryStrip.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { KUBERNETES_HOMONYMS } from '../../../story/guide/terms.ts'

/**
 * Shows the current story step: its caption from the start of its motion, and at its end the subcaption, or a quiz question
 * with its answers. A clip sets `asks` to false. `turn` replaces the player's record of the last answer.
 */
export function StoryCaption({
  now,
  asks = true,
  turn,
}: {
  readonly now: StoryState
  readonly asks?: boolean
  readonly turn?: StepMachineState['context']['turn'] | undefined
}) {
  const t = useT('guide')
  const live = useLiveMode()
  const lastTurn = useStepSelector(({ context }) => context.turn)
  const { context } = now
  if (now.phase === 'failed') return <CaptionLine note={context.problem ?? ''}>{t('failed')}</CaptionLine>
  const caption = getCurrentStoryCaption(context)
  if (caption === null) return <CaptionLine>{t('staging')}</CaptionLine>
  const { text, note, format } = caption
  const skipped = isStoryRecorded(now) ? KUBERNETES_HOMONYMS : []
  const isQuiz = isAwaitingQuizAnswer(now)
  // A question's note is its prompt, which comes with the answers.
  const isPrompt = context.answer === null && (getCurrentStoryStep(context)?.answers.length ?? 0) > 0
  const hasNote = note !== null && (!isPrompt || (isQuiz && asks))
  const { headline, detail } =
    context.story?.isPlain === true ? splitCaption(text) : { headline: text, detail: [] }
  return (
    <>
      {asks && (
        <div aria-live={live} aria-atomic>
          <ChosenAnswer context={context} turn={turn === undefined ? lastTurn : turn} />
        </div>
      )}
      <CaptionLine
        note={hasNote ? <GlossaryText parts={note} skipped={skipped} /> : null}
        isNoteHidden={now.phase !== 'here'}
        plainText={partsToPlainText(text)}
        short={isPrompt && asks}
      >
        <GlossaryText parts={headline} skipped={skipped} />
        {detail.length > 0 && (
          <span className={styles.detail}>
            <GlossaryText parts={detail} skipped={skipped} />
          </span>
        )}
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
  context: { story, step, answer },
  turn,
}: {
  readonly context: StoryContext
  readonly turn: StepMachineState['context']['turn']
}) {
  const t = useT('guide')
  // An answer without a caption of its own leads straight to the next step, which displays it.
  const storyStep = getCurrentStoryStep({ story, step: answer === null ? step - 1 : step })
  const { answers = [], followUps = [] } = storyStep ?? {}
  const right = answers.find((one) => one.isCorrect === true)
  const passed = turn?.index !== step - 1 ? undefined : turn.choice === null ? right : answers[turn.choice]
  const branch =
    answer !== null ? [...answers, ...followUps][answer] : passed?.captions.length === 0 ? passed : undefined
  if (story === null || storyStep === null || branch === undefined) return null
  const renderBranch = ({ prose }: StoryBranch) => (
    <RichText parts={proseToTextParts(prose, storyStep.values, story.lang)} />
  )
  if (branch.isCorrect === null) return <p className={styles.chosenAnswer}>{renderBranch(branch)}</p>
  // Next never picks a wrong answer, even if the player has forgotten the choice while the reader explored.
  const chosen = turn?.choice != null || !branch.isCorrect
  const gap = getLanguagePack(t.lang).locale.space
  return (
    <p className={styles.chosenAnswer}>
      <b className={branch.isCorrect ? undefined : styles.wrong}>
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
    <div
      className={styles.choices}
      role="group"
      aria-label={t('answers')}
      data-focus-successor="[aria-keyshortcuts=ArrowRight], [data-embed-play]"
    >
      {choices.map((parts, answer) => (
        <button
          key={answer}
          type="button"
          className={styles.choice}
          aria-keyshortcuts={String(answer + 1)}
          onClick={() => session.sendToPlayer({ type: 'CHOOSE', choice: answer })}
        >
          <kbd translate="no">{answer + 1}</kbd>
          <span>
            <RichText parts={parts} />
          </span>
        </button>
      ))}
    </div>
  )
}
