import { Check, Circle, RotateCcw } from 'lucide-react'
import { useState, type ReactNode } from 'react'

import { duration } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import type { StoryState } from '../../session/machines/story-machine.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Guide } from '../../../model/story/guide.ts'
import type { Prose } from '../../../model/story/page.ts'
import { RULE_NAMES } from '../../../model/recording/config.ts'
import type { Pos } from '../../../model/position.ts'
import { settingText } from '../../../model/recording/settings.ts'
import { copyText } from '../kit/copy-text.ts'
import controls from '../kit/controls.module.css'
import { GUIDE } from '../kit/guide-texts.ts'
import { Parts } from '../kit/Parts.tsx'
import styles from './ExerciseStrip.module.css'
import { following } from './go-on.ts'
import { PLAYGROUND, storyRoute } from '../../session/route.ts'

interface Tried {
  readonly now: StoryState
  readonly guide: Guide | null
}

/** The task, and what was reached of it. `children`: what the run says meanwhile, for the reader plays it himself. */
export function ExerciseStrip({ now, guide, children }: Tried & { readonly children: ReactNode }) {
  const t = useT(GUIDE)
  const { hints: opened, story, problem, solved: at, parts, facts, otherwise } = now.context
  const [stop] = story?.stops ?? []
  const { goals = [], hints = [], solved = [], free = [] } = story?.task ?? {}
  const failed = now.matches('failed')
  const isSolved = now.matches('solved')
  const words = (prose: Prose | null | undefined) => (
    <Parts parts={proseParts(prose ?? [], { ...stop?.facts, ...facts }, story?.lang ?? t.lang)} />
  )
  const isUntouched =
    useApp(({ run }) => run.acts.length === 0) &&
    now.matches('trying') &&
    now.context.source?.kind === 'story'
  const isNoticed = useApp(({ notice }) => notice !== null)
  // There the run says nothing.
  const isCalm = useApp(({ view }) => view.shown.stand !== undefined)
  const [isFolded, fold] = useFolded(failed || isSolved || isCalm)
  return (
    <section
      className={styles.exercise}
      aria-label={t('exercise')}
      data-exercise={now.value}
      data-folded={isFolded || undefined}
      data-calm={(isCalm && !isNoticed) || undefined}
      data-noticed={isNoticed || undefined}
    >
      <div className={styles.task}>
        <div className={styles.read}>
          <p className={styles.said} aria-live="polite" data-said="">
            {failed ? (
              t('failed')
            ) : isSolved ? (
              <>
                <b>{t('solvedSaid')}</b> {words(solved[0])}
              </>
            ) : (
              words(stop?.say)
            )}
          </p>
          {!failed && !now.hasTag('tried') && <p className={styles.hint}>{t('staging')}</p>}
          {problem !== null && <p className={styles.hint}>{problem}</p>}
          {now.matches('trying') && (otherwise || opened > 0 || stop?.note != null) && (
            <p className={styles.hint} aria-live="polite">
              {opened > 0 && <small>{t('hintOf', { n: opened, of: hints.length })}</small>}
              {otherwise ? t('otherwise') : words(opened > 0 ? hints[opened - 1] : stop?.note)}
            </p>
          )}
          {isUntouched && <p className={styles.hint}>{t('touchOne')}</p>}
          {isSolved && at !== null ? <Proof at={at} /> : free.map((key) => <Setting key={key} name={key} />)}
        </div>
        {!isSolved && (
          <Goals words={goals.map(({ text, zh }) => (story?.lang === 'zh' ? zh : text))} reached={parts} />
        )}
      </div>
      <div className={styles.run}>{children}</div>
      <Ways now={now} guide={guide}>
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
      </Ways>
    </section>
  )
}

/** Each part of the goal, ticked while it is true: all have to be at one moment. */
function Goals({
  words,
  reached,
}: {
  readonly words: readonly string[]
  readonly reached: readonly boolean[]
}) {
  const t = useT(GUIDE)
  return (
    <ul className={styles.goals}>
      {/* A part that two goals have stands there once. */}
      {words.map(
        (one, i) =>
          words.lastIndexOf(one) === i && (
            <li key={i} data-reached={reached[i] ?? false}>
              {reached[i] === true ? (
                <Check size={18} role="img" aria-label={t('goalReached')} />
              ) : (
                <Circle size={18} role="img" aria-label={t('goalOpen')} />
              )}
              <span>{one}</span>
            </li>
          ),
      )}
    </ul>
  )
}

/** Where *Back* and *Next* stand in a lesson: from the start again, and the next hint or exercise. */
function Ways({ now, guide, children }: Tried & { readonly children: ReactNode }) {
  const t = useT(GUIDE)
  const session = useSession()
  const { hints: opened, story, source } = now.context
  const isSolved = now.matches('solved')
  const hasHint = !isSolved && opened < (story?.task?.hints.length ?? 0)
  // Somebody's own task leads to no other.
  const isAlone = source?.kind === 'story' && !isSolved && !hasHint
  const next = source === null ? null : following(source, guide)
  return (
    <div className={styles.ways}>
      <button
        type="button"
        className={`${controls.button} ${styles.back}`}
        style={isAlone ? { gridColumn: '1 / 3', width: 'auto' } : undefined}
        aria-label={t('startAgain')}
        title={t('startAgain')}
        disabled={!now.hasTag('tried')}
        onClick={() => session.story.send({ type: 'AGAIN' })}
      >
        <RotateCcw size={22} aria-hidden="true" />
        {isAlone && t('startAgain')}
      </button>
      {hasHint ? (
        <button
          type="button"
          className={`${controls.button} ${styles.next}`}
          disabled={!now.matches('trying')}
          onClick={() => session.story.send({ type: 'HINT' })}
        >
          {t(opened === 0 ? 'hint' : 'nextHint')}
        </button>
      ) : isAlone ? null : (
        <button
          type="button"
          className={`${controls.button} ${isSolved ? controls.solid : ''} ${styles.next}`}
          onClick={() => session.navigate(next === null ? PLAYGROUND : storyRoute(next))}
        >
          {t(next === null ? 'toGuide' : 'nextExercise')}
        </button>
      )}
      {children}
    </div>
  )
}

/** Where the goal was reached, and the link for whoever judges it. */
function Proof({ at }: { readonly at: Pos }) {
  const t = useT(GUIDE)
  const session = useSession()
  const copy = (): void => {
    const link = session.link(at)
    void copyText(link).then((done) => session.say('news', done ? t('solutionCopied') : link))
  }
  return (
    <div className={styles.proof}>
      <button type="button" className={controls.button} onClick={copy}>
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
        {t('proof', { at: duration(at.at, t.lang) })}
      </button>
    </div>
  )
}

/**
 * In a narrow place there is room for the task or for what the run says, so the task folds when the reader acts; null: it stays. Where
 * there is room for both, the style sheet shows both.
 */
function useFolded(stays: boolean): readonly [isFolded: boolean, fold: (() => void) | null] {
  const acts = useApp(({ run }) => run.acts.length)
  const [readAt, setReadAt] = useState(0)
  if (stays) return [false, null]
  const isFolded = acts !== readAt
  return [isFolded, () => setReadAt(isFolded ? acts : -1)]
}

/** A setting that the reader may change: the start is played again with it. */
function Setting({ name }: { readonly name: string }) {
  const t = useT(GUIDE)
  const page = useT()
  const session = useSession()
  const value = useApp(({ run }) => (run.recording === null ? '' : settingText(run.recording.config, name)))
  const set = (to: string): void => {
    if (to !== value) session.story.send({ type: 'SET', key: name, value: to })
  }
  const choices: readonly (readonly [value: string, words: string])[] =
    name === 'rulesOff'
      ? [['', t('none')], ...RULE_NAMES.map((one) => [one, page(`rules.${one}`)] as const)]
      : value === 'true' || value === 'false'
        ? [
            ['true', t('yes')],
            ['false', t('no')],
          ]
        : []
  return (
    <label className={styles.free}>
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
