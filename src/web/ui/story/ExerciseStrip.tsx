import { Check, Circle, RotateCcw } from 'lucide-react'
import { useState, type ReactNode } from 'react'

import { formatLocalizedDuration, getLanguagePack } from '../../../i18n/translator.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { type StoryState, isAttemptingTask, selectDeadEnd } from '../../session/story/story-state.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { useLiveMode } from '../kit/use-live-mode.ts'
import { listGoalItems } from '../../../story/exercise.ts'
import { useT } from '../kit/use-t.ts'
import {
  useApp,
  useSession,
  useWorldWithoutTimers,
  useDetailLevel,
  useCapabilities,
} from '../../session/session-context.tsx'
import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { DeadEndAlert } from './DeadEndAlert.tsx'
import { findExerciseDeadEnd, type ExerciseDeadEnd } from './dead-end.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import { SAFETY_RULES } from '../../../model/recording/config.ts'
import type { Pos } from '../../../model/position.ts'
import { formatClusterSetting } from '../../../model/recording/settings.ts'
import { checkShareable, copyText } from '../shared/links.ts'
import controls from '../kit/controls.module.css'
import { StudentNameField } from '../shared/NameField.tsx'
import { RichText } from '../shared/RichText.tsx'
import { useIsTermsExercise } from '../shared/use-side-view.ts'
import styles from './ExerciseStrip.module.css'
import { findNextStory, goToNextStory } from './story-navigation.ts'

interface ExerciseProps {
  readonly now: StoryState
  readonly guide: Guide | null
}

/** Strip with an exercise's instructions and goal progress. `children` is the live narration of the user's run. */
export function ExerciseStrip({ now, guide, children }: ExerciseProps & { readonly children: ReactNode }) {
  const t = useT('guide')
  const live = useLiveMode()
  const { hints: opened, story, problem, solved: at, goalsReached, captionValues, setupDiffers } = now.context
  const version = now.context.source?.version
  const [storyStep] = story?.steps ?? []
  const { goals = [], hints = [], solved = [], free = [] } = story?.task ?? {}
  const failed = now.phase === 'failed'
  const isSolved = now.phase === 'solved'
  const renderProse = (prose: StoryProse | null | undefined) => (
    <RichText
      parts={proseToTextParts(prose ?? [], { ...storyStep?.values, ...captionValues }, story?.lang ?? t.lang)}
    />
  )
  const isUntouched =
    useApp(({ run }) => run.userActions.length === 0) &&
    now.phase === 'attempting' &&
    now.context.source?.kind === 'story'
  const hasButtons = useIsTermsExercise()
  const hasNotice = useApp(({ notice }) => notice !== null)
  // The simplified layout has no live narration.
  const isSimple = useDetailLevel().arrangement !== undefined
  const members = useWorldWithoutTimers()?.members ?? []
  const conditions = goals.map(({ text }) => text)
  const campaigns = useApp((state) => (hasButtons ? countCampaigns(state) : 0))
  const logDeadEnd =
    hasButtons && now.phase === 'attempting' ? findExerciseDeadEnd(conditions, members, campaigns) : null
  const deadEnd = logDeadEnd === null ? selectDeadEnd(now) : describeLogDeadEnd(logDeadEnd, t)
  const [isFolded, fold] = useCollapsedInstructions(failed || isSolved || isSimple || deadEnd !== null)
  return (
    <section
      className={styles.exercise}
      aria-label={t('exercise')}
      data-exercise={now.phase}
      data-folded={isFolded || undefined}
      data-simple={(isSimple && !hasNotice) || undefined}
      data-noticed={hasNotice || undefined}
    >
      <div className={styles.task}>
        <div className={styles.instructions}>
          <p className={styles.caption} aria-live={live} data-caption="">
            {failed ? (
              t('failed')
            ) : isSolved ? (
              <>
                <b>{t('solvedCaption')}</b> {renderProse(solved[0])}
              </>
            ) : (
              renderProse(storyStep?.headline)
            )}
          </p>
          {!failed && !isAttemptingTask(now) && <p className={styles.hint}>{t('staging')}</p>}
          {story !== null && version !== undefined && (
            <p className={styles.hint}>{t('archived', { version })}</p>
          )}
          {problem !== null && <p className={styles.hint}>{problem}</p>}
          {now.phase === 'attempting' && (setupDiffers || opened > 0 || storyStep?.note != null) && (
            <p
              className={styles.hint}
              aria-live={live}
              data-note={(opened === 0 && !setupDiffers) || undefined}
            >
              {opened > 0 && <small>{t('hintOf', { n: opened, of: hints.length })}</small>}
              {setupDiffers ? t('otherwise') : renderProse(opened > 0 ? hints[opened - 1] : storyStep?.note)}
              {opened > 0 && opened === hints.length && <SkipLink now={now} guide={guide} />}
            </p>
          )}
          {deadEnd !== null && (
            <DeadEndAlert className={styles.deadEnd}>
              {typeof deadEnd === 'string' ? deadEnd : renderProse(deadEnd)}
            </DeadEndAlert>
          )}
          {isUntouched && !hasButtons && <p className={styles.hint}>{t('touchOne')}</p>}
          {isSolved && at !== null ? (
            <SolutionActions at={at} student={now.context.student ?? ''} />
          ) : (
            free.map((key) => <AdjustableSetting key={key} name={key} />)
          )}
        </div>
        {!isSolved && (
          <GoalChecklist
            items={listGoalItems(goals, getLanguagePack(story?.lang ?? t.lang).formatGoal, goalsReached)}
          />
        )}
      </div>
      <div className={styles.run}>{children}</div>
      <ExerciseNav now={now} guide={guide}>
        {fold !== null && (
          <button
            type="button"
            className={`${controls.button} ${styles.fold}`}
            aria-expanded={!isFolded}
            title={story?.title}
            onClick={fold}
          >
            {t(isFolded ? 'showTask' : 'hideTask')}
          </button>
        )}
      </ExerciseNav>
    </section>
  )
}

/** Follows the last hint, if there is an exercise to go to. */
function SkipLink({ now: { context }, guide }: ExerciseProps) {
  const t = useT('guide')
  const session = useSession()
  const { canNavigate } = useCapabilities()
  if (!canNavigate || (context.source?.kind !== 'exercise' && context.source?.list === undefined)) return null
  return (
    <>
      {' '}
      <button type="button" className={controls.link} onClick={() => goToNextStory(session, guide)}>
        {t('skipExercise')}
      </button>
    </>
  )
}

/** Counts the elections that the user has started, up to the moment on screen. */
function countCampaigns({ run, moment }: AppState): number {
  const inputs = run.recording?.inputs ?? []
  return inputs.filter(({ input, pos }) => input.kind === 'campaign' && pos.at <= (moment?.pos.at ?? 0))
    .length
}

function describeLogDeadEnd(deadEnd: ExerciseDeadEnd, t: CatalogTranslator<'guide'>): string {
  const reason =
    deadEnd.why === 'lost'
      ? t('electionLost', deadEnd)
      : deadEnd.why === 'keeps-entry'
        ? t('leaderKeepsEntry', deadEnd)
        : deadEnd.why === 'second-election'
          ? t('secondElection')
          : t('termOver', deadEnd)
  return `${reason} ${t('outOfReach')}`
}

/** Checklist of the goal's conditions. Each is checked while it holds, and all must hold at the same moment. */
function GoalChecklist({ items }: { readonly items: ReturnType<typeof listGoalItems> }) {
  const t = useT('guide')
  return (
    <ul className={styles.goals}>
      {items.map(({ text, isReached }) => (
        <li key={text} data-reached={isReached}>
          {isReached ? (
            <Check size={18} role="img" aria-label={t('goalReached')} />
          ) : (
            <Circle size={18} role="img" aria-label={t('goalOpen')} />
          )}
          <span>{text}</span>
        </li>
      ))}
    </ul>
  )
}

/** Exercise buttons, in the position of a lesson's Back and Next: restart, and the next hint or exercise. */
function ExerciseNav({ now, guide, children }: ExerciseProps & { readonly children: ReactNode }) {
  const t = useT('guide')
  const session = useSession()
  const { hints: opened, story, source } = now.context
  const isSolved = now.phase === 'solved'
  const count = story?.task?.hints.length ?? 0
  // The button keeps its meaning after the last hint, so that one tap too many does not leave the exercise.
  const hasHint = !isSolved && count > 0
  const { canNavigate } = useCapabilities()
  // A user-written assignment has no next exercise outside a playlist, and an embed has no other page.
  const isAlone =
    (!canNavigate || (source?.kind === 'story' && source.list === undefined && !isSolved)) && !hasHint
  const next = source === null ? null : findNextStory(source, guide)
  return (
    <div className={styles.nav}>
      <button
        type="button"
        className={`${controls.button} ${styles.back}`}
        style={isAlone ? { gridColumn: '1 / 3', width: 'auto' } : undefined}
        aria-label={t('startAgain')}
        title={t('startAgain')}
        disabled={!isAttemptingTask(now)}
        onClick={() => session.sendToStory({ type: 'AGAIN' })}
      >
        <RotateCcw size={22} aria-hidden="true" />
        {isAlone && t('startAgain')}
      </button>
      {hasHint ? (
        <button
          type="button"
          className={`${controls.button} ${styles.next}`}
          disabled={now.phase !== 'attempting'}
          aria-disabled={opened >= count}
          onClick={() => session.sendToStory({ type: 'HINT' })}
        >
          {t(opened === 0 ? 'hint' : opened < count ? 'nextHint' : 'noMoreHints')}
        </button>
      ) : isAlone ? null : (
        <button
          type="button"
          className={`${controls.button} ${isSolved ? controls.solid : ''} ${styles.next}`}
          onClick={() => goToNextStory(session, guide)}
        >
          {t(next === null ? 'finish' : source?.list === undefined ? 'nextExercise' : 'next')}
        </button>
      )}
      {children}
    </div>
  )
}

/** Controls to copy a solution link under the student's name, and to seek to the moment when the goal was reached. */
function SolutionActions({ at, student }: { readonly at: Pos; readonly student: string }) {
  const t = useT('guide')
  const session = useSession()
  const isNamed = student.trim() !== ''
  const copy = (): void => {
    if (!isNamed || !checkShareable(session)) return
    const link = session.link(at)
    void copyText(link).then((done) => session.showNotice('info', done ? t('solutionCopied') : link))
  }
  return (
    <div className={styles.proof}>
      <StudentNameField
        className={controls.field}
        value={student}
        onKeyDown={({ key }) => key === 'Enter' && copy()}
      />
      <button
        type="button"
        className={controls.button}
        disabled={!isNamed}
        title={isNamed ? undefined : t('nameFirst')}
        onClick={copy}
      >
        {t('copySolution')}
      </button>
      <button
        type="button"
        className={controls.button}
        onClick={() => {
          session.pause()
          void session.seek(at)
        }}
      >
        {t('proof', { at: formatLocalizedDuration(at.at, t.lang) })}
      </button>
    </div>
  )
}

/**
 * Collapses the instructions whenever the user acts, since a narrow strip fits only them or the narration. The toggle
 * is null if they must stay. On wide strips the CSS shows both.
 */
function useCollapsedInstructions(stays: boolean): readonly [isFolded: boolean, fold: (() => void) | null] {
  const acts = useApp(({ run }) => run.userActions.length)
  const [readAt, setReadAt] = useState(0)
  if (stays) return [false, null]
  const isFolded = acts !== readAt
  return [isFolded, () => setReadAt(isFolded ? acts : -1)]
}

/** Control for an adjustable setting. Changing it restarts the exercise with the new value. */
function AdjustableSetting({ name }: { readonly name: string }) {
  const t = useT('guide')
  const page = useT()
  const session = useSession()
  const value = useApp(({ run }) =>
    run.recording === null ? '' : formatClusterSetting(run.recording.config, name),
  )
  const set = (to: string): void => {
    if (to !== value) session.sendToStory({ type: 'SET', key: name, value: to })
  }
  const choices: readonly (readonly [value: string, words: string])[] =
    name === 'rulesOff'
      ? [['', t('none')], ...SAFETY_RULES.map((one) => [one, page(`rules.${one}`)] as const)]
      : value === 'true' || value === 'false'
        ? [
            ['true', t('yes')],
            ['false', t('no')],
          ]
        : []
  return (
    <label className={styles.setting}>
      <span>{name === 'rulesOff' ? t('freeRulesOff') : name === 'preVote' ? t('freePreVote') : name}</span>
      {choices.length === 0 ? (
        <input
          key={value}
          className={controls.field}
          defaultValue={value}
          size={8}
          onBlur={({ target }) => set(target.value)}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && set(currentTarget.value)}
        />
      ) : (
        <select className={controls.select} value={value} onChange={({ target }) => set(target.value)}>
          {choices.map(([one, words]) => (
            <option key={one} value={one}>
              {words}
            </option>
          ))}
        </select>
      )}
    </label>
  )
}
