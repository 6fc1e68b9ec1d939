import { useEffect, useId } from 'react'

import { formatSeconds } from '../../../base/format-seconds.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { isKeyRequest } from '../../../model/input/client-request.ts'
import { formatInputAsCommand } from '../../../model/input/input-text.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { TOUR_RECORDING } from '../../../model/recording/default-recordings.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import { guessAssignmentSetupLength } from '../model/assignment.ts'
import { MAX_AUTHOR_NAME_LENGTH } from '../../../model/story/author-name.ts'
import { labLineCompletions } from '../model/completions.ts'
import { recordingStartsWith } from '../../../model/story/story.ts'
import { toSolutionStats } from '../model/solution-stats.ts'
import { formatAssignmentMarkdown } from '../model/write-page.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import { CopyLinkButton, OpenOrSaveStoryLinks, EditorPanelFrame, EditorStatusStrip } from './EditorFrame.tsx'
import { useAssignmentDraft } from './assignment-draft.ts'
import styles from './Authoring.module.css'
import { getLanguagePack } from '../../../web/i18n/translator.ts'
import { authoringTexts } from '../i18n/authoring-texts.ts'
import { storyPageUrl } from '../../../web/ui/kit/page-links.ts'
import { findFeatureCommand } from '../../../web/session/features.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'
import { MAX_AUTHORED_TEXT_LENGTHS } from '../../../model/story/format-story.ts'

const change = useAssignmentDraft.setState
/** Number of actions listed on each side of the setup/solution slider. */
const MAX_LISTED_ACTIONS = 3
const WRITES = 'writes are answered'

/** Counts the leading inputs that are not the author's own: those of the tour or the background workload. */
function countPresetInputs(recording: Recording): number {
  if (recordingStartsWith(recording, TOUR_RECORDING)) return TOUR_RECORDING.inputs.length
  const { inputs, config } = recording
  const firstOwn = inputs.findIndex(
    ({ input }) =>
      input.kind !== 'traffic' && (input.kind !== 'client' || input.client !== config.workloadClient),
  )
  return firstOwn < 0 ? inputs.length : firstOwn
}

function useSetupLength(): {
  readonly recording: Recording | null
  readonly setupLength: number
  readonly given: number
} {
  const recording = useApp(({ run }) => run.recording)
  const chosen = useAssignmentDraft((draft) => draft.setupLength)
  if (recording === null) return { recording, setupLength: 0, given: 0 }
  const given = countPresetInputs(recording)
  return {
    recording,
    given,
    setupLength: Math.max(
      given,
      Math.min(chosen ?? guessAssignmentSetupLength(recording), recording.inputs.length),
    ),
  }
}

export function AssignmentEditorPanel() {
  const t = useT(authoringTexts)
  const { recording, setupLength, given } = useSetupLength()
  const { title, description, author, includesSolution } = useAssignmentDraft()
  const inputs = recording?.inputs ?? []
  return (
    <EditorPanelFrame title={t('taskHead')}>
      <div className={styles.setupSplit}>
        <ActionList head={t('beginning')} inputs={inputs.slice(given, setupLength)} last />
        <ActionList head={t('solution')} inputs={inputs.slice(setupLength)} />
        {inputs.length > given && (
          <label>
            <input
              type="range"
              aria-valuetext={t('cutAt', { n: setupLength - given, of: inputs.length - given })}
              min={given}
              max={inputs.length}
              value={setupLength}
              onChange={({ target }) => change({ setupLength: target.valueAsNumber })}
            />
            <small>{t('cut')}</small>
          </label>
        )}
      </div>
      <GoalPicker />
      <div className={styles.description} role="group" aria-label={t('descriptionLabel')}>
        <input
          className={`${styles.field} ${styles.title}`}
          aria-label={t('title')}
          placeholder={t('titleHint')}
          maxLength={MAX_AUTHORED_TEXT_LENGTHS.title}
          value={title}
          onChange={({ target }) => change({ title: target.value })}
        />
        <input
          className={`${styles.field} ${styles.author}`}
          aria-label={t('yourName')}
          placeholder={t('yourName')}
          autoComplete="name"
          maxLength={MAX_AUTHOR_NAME_LENGTH}
          value={author}
          onChange={({ target }) => change({ author: target.value })}
        />
        <input
          className={styles.field}
          aria-label={t('descriptionLabel')}
          placeholder={t('descriptionHint')}
          maxLength={MAX_AUTHORED_TEXT_LENGTHS.paragraph}
          value={description}
          onChange={({ target }) => change({ description: target.value })}
        />
      </div>
      <div>
        <label className={styles.choice}>
          <input
            type="checkbox"
            checked={includesSolution}
            onChange={({ target }) => change({ includesSolution: target.checked })}
          />
          {t('travels')} <small>{t('travelsNot')}</small>
        </label>
      </div>
    </EditorPanelFrame>
  )
}

/** Lists the first few actions, or with `last` the last few, and a count of the rest. */
function ActionList({
  head,
  inputs,
  last = false,
}: {
  readonly head: string
  readonly inputs: readonly RecordedInput[]
  readonly last?: boolean
}) {
  const t = useT(authoringTexts)
  const named = last ? inputs.slice(-MAX_LISTED_ACTIONS) : inputs.slice(0, MAX_LISTED_ACTIONS)
  return (
    <div>
      <h3>{head}</h3>
      <code>{named.map(({ input }) => formatInputAsCommand(input)).join(', ')}</code>{' '}
      {inputs.length > MAX_LISTED_ACTIONS && (
        <small>{t('more', { n: inputs.length - MAX_LISTED_ACTIONS })}</small>
      )}
      {inputs.length === 0 && <small>{t('nothingYet')}</small>}
    </div>
  )
}

function GoalPicker() {
  const t = useT(authoringTexts)
  const { offer, goal, customGoal } = useAssignmentDraft()
  const session = useSession()
  const goals = offer?.goals ?? []
  // Replays the same actions in a cluster with a workload of one write per second.
  const enableWorkload = (): void => {
    const recording = session.recording()
    change({ goal: WRITES, customGoal: '' })
    void session.load(
      { ...recording, config: { ...recording.config, workload: 1 } },
      posAtEndOfInstant(Math.floor(session.playhead())),
    )
  }
  const chosen =
    goals.find(({ condition, is }) => condition === goal && is === 'reached')?.condition ??
    offer?.result?.script.goal
  return (
    <div role="radiogroup" aria-label={t('solvedWhen')} className={styles.goals}>
      <div className={styles.row}>
        <h3>{t('solvedWhen')}</h3>
        {goals.some(({ is }) => is === 'nobody writes') && (
          <button type="button" className={controls.link} onClick={enableWorkload}>
            {t('letWrite')}
          </button>
        )}
      </div>
      {goals.map(({ condition, syntax, is, after }) => (
        <label key={condition} className={styles.choice}>
          <input
            type="radio"
            name="goal"
            disabled={is !== 'reached'}
            checked={customGoal.trim() === '' && condition === chosen}
            onChange={() => change({ goal: condition, customGoal: '' })}
          />
          {getLanguagePack(t.lang).story.formatGoal({ text: condition, syntax })}
          <small>{is === 'reached' ? t('you', { s: formatSeconds(after) }) : t(is)}</small>
        </label>
      ))}
      {goals.length === 0 && <small>{t('trying')}</small>}
      <CustomGoalField />
    </div>
  )
}

/** A field for any goal that a story can have, with suggestions and the goal's status in the author's run. */
function CustomGoalField() {
  const t = useT(authoringTexts)
  const id = useId()
  const { offer, customGoal } = useAssignmentDraft()
  const status = customGoal.trim() === '' ? null : (offer?.customGoal ?? null)
  const done = /^.* then /.exec(customGoal)?.[0] ?? ''
  const line = `goal ${customGoal.slice(done.length)}`
  const { from = 0, words = [] } = labLineCompletions(line) ?? {}
  return (
    <div className={styles.customGoal}>
      <input
        className={styles.field}
        aria-label={t('customGoal')}
        aria-describedby={`${id}-status`}
        aria-invalid={status?.ok === false}
        placeholder={t('customGoalHint')}
        list={id}
        autoCapitalize="off"
        spellCheck={false}
        maxLength={MAX_AUTHORED_TEXT_LENGTHS.goal}
        value={customGoal}
        onChange={({ target }) => change({ customGoal: target.value })}
      />
      <datalist id={id}>
        {words.map((word) => (
          <option key={word} value={done + line.slice('goal '.length, from) + word} />
        ))}
      </datalist>
      <small id={`${id}-status`} aria-live="polite">
        {status === null
          ? ''
          : !status.ok
            ? status.error
            : status.value.is === 'reached'
              ? t('you', { s: formatSeconds(status.value.after) })
              : t(status.value.is)}
      </small>
    </div>
  )
}

/**
 * Status strip of the assignment editor. Replays the author's solution after every change and offers a link only once
 * it is verified.
 */
export function AssignmentEditorStrip() {
  const t = useT(authoringTexts)
  const session = useSession()
  const { recording, setupLength, given } = useSetupLength()
  const { goal, customGoal, title, description, author, includesSolution } = useAssignmentDraft()
  const { data: result, isFresh } = useWorkerQuery(
    recording === null
      ? null
      : {
          kind: 'make-assignment',
          options: { recording, setupLength, goal, customGoal },
        },
    session.query,
    { debounceMs: 150 },
  )
  const offer = result?.ok === true ? result.value : null
  useEffect(() => change({ offer }), [offer])
  // The slider position applies only to this run, so reset it on unmount.
  useEffect(() => () => change({ setupLength: null }), [])
  const none = <CopyLinkButton link={null} />
  const actions = recording?.inputs.length ?? 0
  if (result?.ok === false)
    return (
      <EditorStatusStrip headline={t('noTask')} note={formatUserError(result.error)}>
        {none}
      </EditorStatusStrip>
    )
  // Reads and writes alone break nothing, unless they still yield a valid assignment.
  const hasNoFaults = recording?.inputs
    .slice(given)
    .every(({ input }) => input.kind === 'client' && isKeyRequest(input.request))
  if (actions === given || (hasNoFaults === true && offer?.result == null))
    return (
      <EditorStatusStrip headline={t('breakFirst')} note={t('breakHow')}>
        <LogTableLink />
        {none}
      </EditorStatusStrip>
    )
  if (actions === setupLength)
    return (
      <EditorStatusStrip headline={t('fixFirst')} detail={t('fixWhy')} note={t('fixHow')}>
        {none}
      </EditorStatusStrip>
    )
  if (!isFresh)
    return (
      <EditorStatusStrip headline="" detail={t('trying')} note="">
        {none}
      </EditorStatusStrip>
    )
  if (offer?.result == null)
    return (
      <EditorStatusStrip headline={t('unsolved')} note={t('unsolvedHow')}>
        {none}
      </EditorStatusStrip>
    )
  const { script, summary } = offer.result
  const figures = { n: summary.actions.length, s: formatSeconds(summary.took) }
  const { formatGoal, goalInstructions } = getLanguagePack(t.lang).story
  const chosen = offer.goals.find(({ condition }) => condition === script.goal)
  const typed = offer.customGoal?.ok === true ? offer.customGoal.value.conditions.map(formatGoal) : []
  const page = formatAssignmentMarkdown(script, {
    title: title.trim() === '' ? t('someTask') : title,
    assignment:
      chosen === undefined
        ? t('reachGoals', { goals: typed })
        : goalInstructions[chosen.instruction](chosen.member),
    description,
    author,
    includesSolution,
    stats: toSolutionStats(summary),
  })
  return (
    <EditorStatusStrip
      headline={t('solvable')}
      detail={t('solvableBy', figures)}
      note={t('proven')}
      links={<OpenOrSaveStoryLinks page={page} open={t('tryIt')} />}
    >
      <CopyLinkButton link={storyPageUrl(page)} />
    </EditorStatusStrip>
  )
}

/** Leads a teacher with a question about logs to the page for those. */
function LogTableLink() {
  const t = useT(authoringTexts)
  const session = useSession()
  const command = findFeatureCommand('log-table')
  if (command === undefined) return null
  return (
    <div>
      <button type="button" className={controls.link} onClick={() => command.run(session)}>
        {t('fromLogs')}
      </button>
    </div>
  )
}
