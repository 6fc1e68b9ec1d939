import { useEffect, useRef } from 'react'

import { proseParts } from '../../i18n/prose-parts.ts'
import { titleOf, useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { comparePos, endOf, type Pos } from '../../../model/position.ts'
import { sourceOf } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { Parts } from '../kit/Parts.tsx'
import { useLensAnswerAt } from '../panels/use-lens-answer.ts'
import { following } from '../story/go-on.ts'
import type { Lifted } from './drill.ts'
import { ON_CALL } from './drill-texts.ts'
import { letHandsRest } from './let-hands-rest.ts'
import { firstAct, nightSteps } from './night-steps.ts'
import styles from './Afterwards.module.css'
import { minutesText, wallClock } from './wall-clock.ts'

/** The cover is lifted: what had happened, what the reader did, and what would have been quicker. Each line leads to its moment. */
export function Afterwards({
  night: { drill, lifted, isOver, facts },
  onReplay,
}: {
  readonly night: Lifted
  readonly onReplay: () => void
}) {
  const t = useT(ON_CALL)
  const session = useSession()
  const guide = useGuide(t.lang)
  const { source, story, task, stop, rings } = drill
  const clock = wallClock(drill)
  const recording = useApp(({ run }) => run.recording)
  const typed = useLensAnswerAt({ about: 'console' }, lifted)?.console.lines ?? []
  const unanswered = useLensAnswerAt({ about: 'drill' }, lifted)?.drill.unanswered ?? null
  const acted = recording === null ? null : firstAct(recording, rings)
  const after = (pos: Pos): string => minutesText(pos.at - rings.at)
  const steps = [
    ...nightSteps(drill, typed),
    { by: 'night', pos: rings, text: `${task.alert ?? ''}: ${t('rang')}` } as const,
    { by: 'you', pos: lifted, text: t(isOver ? 'overHere' : 'liftedHere') } as const,
  ].sort((a, b) => comparePos(a.pos, b.pos))
  const lines = task.solution.filter((line) => !/^(wait|check) /.test(line))
  const next = following(source, guide)
  const goTo = (pos: Pos): void => {
    session.pause()
    void session.seek(pos)
  }
  const now = useApp(({ moment }) => moment?.pos.at ?? 0)
  const current = steps.findLastIndex(({ pos }) => pos.at <= now)
  // Whoever goes on by keyboard is here, and not at the top of a page that was not there before.
  const title = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    title.current?.focus()
    return letHandsRest()
  }, [])
  return (
    <section className={styles.told} aria-live="polite">
      <h3 ref={title} tabIndex={-1}>
        {t(isOver ? 'over' : 'gaveUp', { after: after(lifted) })}
      </h3>
      <p>
        {acted === null ? t('noStep') : t('firstStep', { after: after(acted) })}
        <br />
        {unanswered !== null && t('unanswered', { n: unanswered })}
      </p>
      {task.solved.map((prose, i) => (
        <p key={i}>
          <Parts parts={proseParts(prose, { ...stop.facts, ...facts }, story.lang)} />
        </p>
      ))}
      {lines.length > 0 && (
        <>
          <h4>{t('quicker', { n: lines.length })}</h4>
          <pre>{lines.join('\n')}</pre>
        </>
      )}
      <h4>{t('happened')}</h4>
      <ol>
        {steps.map(({ by, pos, text }, i) => (
          <li key={i} data-by={by} aria-current={i === current ? 'step' : undefined}>
            <button type="button" onClick={() => goTo(endOf(pos.at))}>
              <time>{clock(pos.at)}</time>
              <code>{text}</code>
            </button>
          </li>
        ))}
      </ol>
      <p>
        {next !== null && (
          <button
            type="button"
            className={`${controls.button} ${controls.solid}`}
            onClick={() => session.openStory(next)}
          >
            {t('next')}
          </button>
        )}
        <button type="button" className={controls.button} onClick={onReplay}>
          {t('replay')}
        </button>
        <button
          type="button"
          className={controls.button}
          onClick={() => session.story.send({ type: 'AGAIN' })}
        >
          {t('again')}
        </button>
      </p>
      {guide !== null && story.next.length > 0 && (
        <p>
          {t('seeMore')}{' '}
          {story.next.map(sourceOf).map((scene) => (
            <button
              key={scene.id}
              type="button"
              className={controls.link}
              onClick={() => session.openStory(scene)}
            >
              {titleOf(scene, guide)}
            </button>
          ))}
        </p>
      )}
    </section>
  )
}
