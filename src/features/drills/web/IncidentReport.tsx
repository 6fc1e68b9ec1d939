import { useEffect, useRef } from 'react'

import { proseToTextParts } from '../../../web/i18n/prose-parts.ts'
import { getStoryTitle, useGuide } from '../../../web/i18n/story-texts.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import { comparePos, posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import { pageNameToStoryRef } from '../../../model/story/source.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { RichText } from '../../../web/ui/kit/RichText.tsx'
import { usePanelQueryAt } from '../../../web/ui/panels/use-panel-query.ts'
import { findNextStory } from '../../../web/ui/story/story-navigation.ts'
import type { FinishedDrill } from './drill.ts'
import { swallowKeysUntilTypingStops } from './suppress-typing.ts'
import { findFirstMutatingInputPos, buildIncidentTimeline } from './incident-timeline.ts'
import styles from './IncidentReport.module.css'
import { formatMinutesSeconds, createDrillTimeFormatter } from './wall-clock.ts'
import { drillTexts } from '../i18n/drill-texts.ts'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'

/**
 * Report shown after a drill: what went wrong, what the user did and the shortest fix. Each timeline entry seeks to its
 * moment.
 */
export function IncidentReport({
  incident: { drill, revealedAt, isSolved, facts },
  onReplay,
}: {
  readonly incident: FinishedDrill
  readonly onReplay: () => void
}) {
  const t = useT(drillTexts)
  const session = useSession()
  const guide = useGuide(t.lang)
  const { source, story, task, step, alertPos } = drill
  const clock = createDrillTimeFormatter(drill)
  const recording = useApp(({ run }) => run.recording)
  const typed = usePanelQueryAt({ about: 'console' }, revealedAt)?.console.lines ?? []
  const symptoms = useWorkerQuery({ kind: 'symptoms', at: revealedAt }, session.query).data
  const unanswered = symptoms?.ok === true ? symptoms.value.unanswered : null
  const acted = recording === null ? null : findFirstMutatingInputPos(recording, alertPos)
  const after = (pos: Pos): string => formatMinutesSeconds(pos.at - alertPos.at)
  const steps = [
    ...buildIncidentTimeline(drill, typed),
    { by: 'incident', pos: alertPos, text: `${task.alert ?? ''}: ${t('alertFired')}` } as const,
    { by: 'you', pos: revealedAt, text: t(isSolved ? 'overHere' : 'liftedHere') } as const,
  ].sort((a, b) => comparePos(a.pos, b.pos))
  const lines = task.solution.filter((line) => !/^(wait|check) /.test(line))
  const next = findNextStory(source, guide)
  const goTo = (pos: Pos): void => {
    session.pause()
    void session.seek(pos)
  }
  const now = useApp(({ moment }) => moment?.pos.at ?? 0)
  const current = steps.findLastIndex(({ pos }) => pos.at <= now)
  // Focus the title so that keyboard users continue here, not at the top of the new page.
  const title = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    title.current?.focus()
    return swallowKeysUntilTypingStops()
  }, [])
  return (
    <section className={styles.report} aria-live="polite">
      <h3 ref={title} tabIndex={-1}>
        {t(isSolved ? 'over' : 'gaveUp', { after: after(revealedAt) })}
      </h3>
      <p>
        {acted === null ? t('noStep') : t('firstStep', { after: after(acted) })}
        <br />
        {unanswered !== null && t('unanswered', { n: unanswered })}
      </p>
      {task.solved.map((prose, i) => (
        <p key={i}>
          <RichText parts={proseToTextParts(prose, { ...step.values, ...facts }, story.lang)} />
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
            <button type="button" onClick={() => goTo(posAtEndOfInstant(pos.at))}>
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
          {story.next.map(pageNameToStoryRef).map((scene) => (
            <button
              key={scene.id}
              type="button"
              className={controls.link}
              onClick={() => session.openStory(scene)}
            >
              {getStoryTitle(scene, guide)}
            </button>
          ))}
        </p>
      )}
    </section>
  )
}
