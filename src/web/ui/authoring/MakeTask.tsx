import { useEffect } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { isKeyRequest } from '../../../model/input/client-request.ts'
import { inputText } from '../../../model/input/input-text.ts'
import { endOf } from '../../../model/position.ts'
import { GREETING } from '../../../model/recording/opening.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { likelyCut } from '../../../model/story/own-task.ts'
import { beginsWith } from '../../../model/story/story.ts'
import { figuresOf } from '../../../model/story/task-figures.ts'
import { MOST, taskPage } from '../../../model/story/write-page.ts'
import controls from '../kit/controls.module.css'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { CopyLink, linkTo, PageLinks, Panel, Strip } from './Frame.tsx'
import { OWN, secondsOf } from './own-texts.ts'
import { useTaskDraft } from './task-draft.ts'
import styles from './Task.module.css'

const change = useTaskDraft.setState
/** So many actions are named on each side of the handle. */
const NAMED = 3
const WRITES = 'writes are answered'

/** What the app writes, and what a first visit begins with, is nothing that an author has done. */
function givenIn(recording: Recording): number {
  if (beginsWith(recording, GREETING)) return GREETING.inputs.length
  const { inputs, config } = recording
  const own = inputs.findIndex(
    ({ input }) => input.kind !== 'client' || input.client !== config.workloadClient,
  )
  return own < 0 ? inputs.length : own
}

function useCut(): { readonly recording: Recording | null; readonly cut: number; readonly given: number } {
  const recording = useApp(({ run }) => run.recording)
  const chosen = useTaskDraft((draft) => draft.cut)
  if (recording === null) return { recording, cut: 0, given: 0 }
  const given = givenIn(recording)
  return {
    recording,
    given,
    cut: Math.max(given, Math.min(chosen ?? likelyCut(recording), recording.inputs.length)),
  }
}

export function TaskPanel() {
  const t = useT(OWN)
  const { recording, cut, given } = useCut()
  const { waitsForAlert, alert, covered, title, words, travels, offer } = useTaskDraft()
  const inputs = recording?.inputs ?? []
  const canCover = offer?.canCover ?? true
  return (
    <Panel head={t('taskHead')}>
      <div className={styles.cut}>
        <Actions head={t('beginning')} inputs={inputs.slice(given, cut)} last />
        <Actions head={t('solution')} inputs={inputs.slice(cut)} />
        {inputs.length > given && (
          <label>
            <input
              type="range"
              aria-valuetext={t('cutAt', { n: cut - given, of: inputs.length - given })}
              min={given}
              max={inputs.length}
              value={cut}
              onChange={({ target }) => change({ cut: target.valueAsNumber })}
            />
            <small>{t('cut')}</small>
          </label>
        )}
      </div>
      <Goals />
      <div className={styles.row} role="group" aria-label={t('beginsWith')}>
        <h3>{t('beginsWith')}</h3>
        <span className={controls.segments}>
          {[false, true].map((is) => (
            <button
              key={String(is)}
              type="button"
              className={controls.segment}
              aria-pressed={waitsForAlert === is}
              onClick={() => change({ waitsForAlert: is, offer: null })}
            >
              {t(is ? 'alert' : 'question')}
            </button>
          ))}
        </span>
        {waitsForAlert && offer?.alerts.length === 0 && <small>{t('noAlert')}</small>}
        {waitsForAlert && offer !== null && offer.alerts.length > 0 && (
          <select
            className={controls.select}
            aria-label={t('alert')}
            value={alert ?? offer.alerts[0]}
            onChange={({ target }) => change({ alert: target.value })}
          >
            {offer.alerts.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        )}
      </div>
      <div className={styles.words} role="group" aria-label={t('yourWords')}>
        <input
          className={`${styles.field} ${styles.title}`}
          aria-label={t('title')}
          placeholder={t('titleHint')}
          maxLength={MOST.title}
          value={title}
          onChange={({ target }) => change({ title: target.value })}
        />
        <input
          className={styles.field}
          aria-label={t('yourWords')}
          placeholder={t('wordsHint')}
          maxLength={MOST.words}
          value={words}
          onChange={({ target }) => change({ words: target.value })}
        />
      </div>
      <div>
        <label className={styles.choice}>
          <input
            type="checkbox"
            checked={covered && canCover}
            disabled={!canCover}
            onChange={({ target }) => change({ covered: target.checked })}
          />
          {t('cover')} {!canCover && <small>{t('noCover')}</small>}
        </label>
        <label className={styles.choice}>
          <input
            type="checkbox"
            checked={travels}
            onChange={({ target }) => change({ travels: target.checked })}
          />
          {t('travels')} <small>{t('travelsNot')}</small>
        </label>
      </div>
    </Panel>
  )
}

/** `last`: of many, those at the end are named. */
function Actions({
  head,
  inputs,
  last = false,
}: {
  readonly head: string
  readonly inputs: readonly RecordedInput[]
  readonly last?: boolean
}) {
  const t = useT(OWN)
  const named = last ? inputs.slice(-NAMED) : inputs.slice(0, NAMED)
  return (
    <div>
      <h3>{head}</h3>
      <code>{named.map(({ input }) => inputText(input)).join(', ')}</code>{' '}
      {inputs.length > NAMED && <small>{t('more', { n: inputs.length - NAMED })}</small>}
      {inputs.length === 0 && <small>{t('nothingYet')}</small>}
    </div>
  )
}

function Goals() {
  const t = useT(OWN)
  const { offer, goal } = useTaskDraft()
  const session = useSession()
  const goals = offer?.goals ?? []
  // The same actions once more, in a cluster whose app writes each second.
  const letWrite = (): void => {
    const recording = session.recording()
    change({ goal: WRITES })
    void session.load(
      { ...recording, config: { ...recording.config, workload: 1 } },
      endOf(Math.floor(session.playhead())),
    )
  }
  const chosen =
    goals.find(({ condition, is }) => condition === goal && is === 'reached')?.condition ??
    offer?.made?.script.goal
  return (
    <div role="radiogroup" aria-label={t('solvedWhen')} className={styles.goals}>
      <div className={styles.row}>
        <h3>{t('solvedWhen')}</h3>
        {goals.some(({ is }) => is === 'nobody writes') && (
          <button type="button" className={controls.link} onClick={letWrite}>
            {t('letWrite')}
          </button>
        )}
      </div>
      {goals.map(({ condition, zh, is, after }) => (
        <label key={condition} className={styles.choice}>
          <input
            type="radio"
            name="goal"
            disabled={is !== 'reached'}
            checked={condition === chosen}
            onChange={() => change({ goal: condition })}
          />
          {t.lang === 'zh' ? zh : condition}
          <small>{is === 'reached' ? t('you', { s: secondsOf(after) }) : t(is)}</small>
        </label>
      ))}
      {goals.length === 0 && <small>{t('trying')}</small>}
    </div>
  )
}

/** Has the author's solution played after every change. A link is there only for what was proven last. */
export function TaskStrip() {
  const t = useT(OWN)
  const session = useSession()
  const { recording, cut, given } = useCut()
  const { waitsForAlert, alert, goal, covered, title, words, travels } = useTaskDraft()
  const { data, isFresh } = useWorkerQuery(
    recording === null
      ? null
      : { about: 'make-task', wish: { recording, cut, waitsForAlert, alert, goal, covered } },
    session.askGuide,
    { debounceMs: 150 },
  )
  const result = data?.result
  const offer = result?.ok === true ? result.value : null
  useEffect(() => change({ offer }), [offer])
  // The handle of one run means nothing in the next.
  useEffect(() => () => change({ cut: null }), [])
  const none = <CopyLink link={null} />
  const actions = recording?.inputs.length ?? 0
  if (result?.ok === false)
    return (
      <Strip strong={t('noTask')} note={result.error}>
        {none}
      </Strip>
    )
  // Reads and writes alone break nothing, unless they make a task after all.
  const isWhole = recording?.inputs
    .slice(given)
    .every(({ input }) => input.kind === 'client' && isKeyRequest(input.request))
  if (actions === given || (isWhole === true && offer?.made == null))
    return (
      <Strip strong={t('breakFirst')} note={t('breakHow')}>
        {none}
      </Strip>
    )
  if (actions === cut)
    return (
      <Strip strong={t('mendFirst')} said={t('mendWhy')} note={t('mendHow')}>
        {none}
      </Strip>
    )
  if (!isFresh)
    return (
      <Strip strong="" said={t('trying')} note="">
        {none}
      </Strip>
    )
  if (offer?.made == null)
    return (
      <Strip strong={t('unsolved')} note={t('unsolvedHow')}>
        {none}
      </Strip>
    )
  const { script, way } = offer.made
  const figures = { n: way.actions.length, s: secondsOf(way.took) }
  const page = taskPage(script, {
    lang: t.lang,
    title: title.trim() === '' ? t('someTask') : title,
    assignment:
      offer.goals.find(({ condition }) => condition === script.goal)?.assignment[t.lang] ?? script.goal,
    words,
    travels,
    figures: figuresOf(way),
  })
  return (
    <Strip
      strong={t('solvable')}
      said={t('solvableBy', figures)}
      note={t('proven')}
      links={<PageLinks page={page} open={t('tryIt')} />}
    >
      <CopyLink link={linkTo(page)} />
    </Strip>
  )
}
