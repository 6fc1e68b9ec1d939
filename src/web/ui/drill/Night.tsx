import { useEffect, useState } from 'react'

import { guideSentence } from '../../i18n/guide-sentence.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { playbackOf } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession } from '../../session/session-context.tsx'
import type { ChartId } from '../../../model/metrics/charts.ts'
import type { DrillView } from '../../../model/protocol/view/drill.ts'
import { wantConsole } from '../kit/console-focus.ts'
import controls from '../kit/controls.module.css'
import { Parts } from '../kit/Parts.tsx'
import { HAND, PHONE, useMedia } from '../kit/use-media.ts'
import { usePlayhead } from '../kit/use-playhead.ts'
import { ConsoleLens } from '../panels/console/ConsoleLens.tsx'
import { groupsOf } from '../panels/metrics/alert-groups.ts'
import { sentenceOf } from '../panels/metrics/AlertList.tsx'
import { Charts } from '../panels/metrics/Charts.tsx'
import { metricsTexts } from '../panels/metrics/metrics-texts.ts'
import { useLensAnswer, useLensAnswerAt } from '../panels/use-lens-answer.ts'
import { runFrames } from '../stage/frame-loop.ts'
import { Cover } from './Cover.tsx'
import type { Drill } from './drill.ts'
import { ON_CALL } from './drill-texts.ts'
import { Logs } from './Logs.tsx'
import styles from './OnCall.module.css'
import { minutesText, wallClock } from './wall-clock.ts'
import { Writes } from './Writes.tsx'

const CHARTS: readonly ChartId[] = ['leader', 'writes', 'puts', 'fsync', 'sends']

/** The alert, and the tools of a real night. */
export function Night({ drill }: { readonly drill: Drill }) {
  const t = useT(ON_CALL)
  const session = useSession()
  const { rings } = drill
  const clock = wallClock(drill)
  const now = useApp(({ moment }) => moment?.pos.at ?? rings.at)
  const hasApp = useApp(({ run }) => (run.recording?.config.workload ?? 0) > 0)
  const seenTo = useApp(({ run }) => run.seenTo)
  const looked = useLensAnswer({ about: 'drill' })
  const metrics = useLensAnswer({ about: 'metrics', until: seenTo })
  const outside = typeof looked === 'string' ? null : looked
  const isWell = outside === null ? null : areAnswered(outside.view.drill)
  // Nobody else moves time while there is no picture.
  useEffect(() => runFrames(session, () => true), [session])
  // The night goes on for whoever comes back from a long thought.
  const stands = useMode(playbackOf) === 'paused'
  useEffect(() => {
    if (stands) session.play(1)
  }, [session, stands])
  const phone = useMedia(PHONE)
  // In one hand there is room for one of them.
  const hand = useMedia(HAND)
  const [tool, setTool] = useState<Tool>('metrics')
  const isAway = (one: Tool): boolean => hand && one !== tool
  useEffect(() => {
    // Fingers would find a keyboard over the alert.
    if (!phone) wantConsole()
  }, [phone])
  return (
    <>
      <div className={styles.tools}>
        <Ringing drill={drill} />
        <div className={styles.side}>
          <Cover />
          {outside !== null && hasApp && (
            <Writes look={outside.view.drill} isWell={isWell} now={outside.at.at} clock={clock} />
          )}
        </div>
        {hand && <Tools chosen={tool} choose={setTool} />}
        <section className={styles.metrics} hidden={isAway('metrics')}>
          {metrics !== null && typeof metrics !== 'string' && (
            <Charts
              charts={metrics.view.metrics.charts}
              to={Math.max(now, seenTo)}
              zero={rings.at}
              clock={(at) => clock(at).slice(0, 5)}
              shown={CHARTS}
            />
          )}
        </section>
        <div className={styles.console} hidden={isAway('console')}>
          <ConsoleLens note={phone && <Hands />} />
        </div>
        <Logs lines={outside?.view.drill.logs ?? []} clock={clock} hidden={isAway('logs')} />
        <div className={styles.line}>
          <time>{clock(now)}</time>
          <i />
          {t('coveredToo')}
        </div>
      </div>
      <footer className={styles.task}>
        <Task drill={drill} />
        <Timer drill={drill} />
        <p>
          <button
            type="button"
            className={controls.button}
            onClick={() =>
              session.story.send({ type: 'LIFT', at: session.store.getState().moment?.pos ?? rings })
            }
          >
            {t('lift')}
          </button>
          {t('ends')}
        </p>
      </footer>
    </>
  )
}

const TOOLS = ['metrics', 'console', 'logs'] as const
type Tool = (typeof TOOLS)[number]

function Tools({ chosen, choose }: { readonly chosen: Tool; readonly choose: (tool: Tool) => void }) {
  const t = useT(ON_CALL)
  const page = useT()
  return (
    <div className={`${controls.segments} ${styles.choice}`} role="group" aria-label={t('tools')}>
      {TOOLS.map((tool) => (
        <button
          key={tool}
          type="button"
          className={controls.segment}
          aria-pressed={tool === chosen}
          onClick={() => choose(tool)}
        >
          {tool === 'logs' ? t('logs') : page(`lens.${tool}`)}
        </button>
      ))}
    </div>
  )
}

/** As it rang: an alert that has gone silent since is still what woke the reader. */
function Ringing({ drill }: { readonly drill: Drill }) {
  const t = useT(ON_CALL)
  const m = useT(metricsTexts)
  const {
    rings,
    task: { alert },
    stop: { note, facts },
    story,
  } = drill
  const then = useLensAnswerAt({ about: 'metrics', until: 0 }, rings)?.metrics.alerts ?? []
  const told = groupsOf(then, rings.at).find(({ name }) => name === alert)
  return (
    <section className={styles.alert} role="alert">
      {alert !== null && <code>{alert}</code>}
      <span>
        {told !== undefined && sentenceOf(told, m)}
        {alert === null && <b>{story.title}</b>}
        <br />
        <Parts parts={proseParts(note ?? [], facts, story.lang)} />
      </span>
      {alert !== null && <b>{t('critical', { at: wallClock(drill)(rings.at) })}</b>}
    </section>
  )
}

/** A few are always under way. */
function areAnswered({ failed, waiting }: DrillView): boolean {
  return failed === 0 && waiting.length < 3
}

/** What to bring about. */
function Task({ drill: { stop, story } }: { readonly drill: Drill }) {
  return (
    <div>
      <h3>
        <Parts parts={proseParts(stop.say, stop.facts, story.lang)} />
      </h3>
      <Hands />
    </div>
  )
}

function Hands() {
  const t = useT(ON_CALL)
  return (
    <p>
      <Parts parts={guideSentence(t('hands'), {}, t.lang)} />
    </p>
  )
}

function Timer({ drill: { rings, task } }: { readonly drill: Drill }) {
  const t = useT(ON_CALL)
  const [after, setAfter] = useState('0:00')
  usePlayhead((at) => setAfter(minutesText(at - rings.at)))
  return (
    <p>
      <b>{after}</b>
      {t(task.alert === null ? 'sinceBegin' : 'sinceRing')}
    </p>
  )
}
