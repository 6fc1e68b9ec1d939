import { useEffect, useState } from 'react'

import { proseToTextParts } from '../../../web/i18n/prose-parts.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { selectPlaybackMode } from '../../../web/session/machines/modes.ts'
import { useApp, useUiModeSelector, useSession } from '../../../web/session/session-context.tsx'
import type { MetricsChartId } from '../model/charts.ts'
import type { DrillSymptoms } from '../model/symptoms.ts'
import { requestConsoleFocus } from '../../../web/ui/kit/console-focus.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { RichText } from '../../../web/ui/kit/RichText.tsx'
import { HANDHELD_MEDIA_QUERY, PHONE_MEDIA_QUERY, useMediaQuery } from '../../../web/ui/kit/use-media.ts'
import { usePlayheadEffect } from '../../../web/ui/kit/use-playhead-effect.ts'
import { ConsolePanel } from '../../../web/ui/panels/console/ConsolePanel.tsx'
import { groupAlerts } from './metrics/alert-groups.ts'
import { describeAlert } from './metrics/AlertList.tsx'
import { MetricsCharts } from './metrics/MetricsCharts.tsx'
import { usePlayheadQuery } from '../../../web/ui/panels/use-panel-query.ts'
import { startFrameLoop } from '../../../web/ui/stage/frame-loop.ts'
import { DrillStagePlaceholder } from './DrillStagePlaceholder.tsx'
import type { OnCallDrill } from './drill.ts'
import { DrillServerLogs } from './DrillServerLogs.tsx'
import styles from './OnCallLayout.module.css'
import { formatMinutesSeconds, createDrillTimeFormatter } from './wall-clock.ts'
import { DrillWriteStatus } from './DrillWriteStatus.tsx'
import { drillTexts } from '../i18n/drill-texts.ts'
import { metricsTexts } from '../i18n/metrics-texts.ts'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'

const CHARTS: readonly MetricsChartId[] = ['leader', 'writes', 'puts', 'fsync', 'sends']

/** Dashboard of a running drill: the alert, metrics, console and server logs, as in a real incident. */
export function IncidentDashboard({ drill }: { readonly drill: OnCallDrill }) {
  const t = useT(drillTexts)
  const session = useSession()
  const { alertPos } = drill
  const clock = createDrillTimeFormatter(drill)
  const now = useApp(({ moment }) => moment?.pos.at ?? alertPos.at)
  const hasApp = useApp(({ run }) => (run.recording?.config.workload ?? 0) > 0)
  const seenTo = useApp(({ run }) => run.seenTo)
  const response = usePlayheadQuery('symptoms', (kind, at) => session.query({ kind, at }))
  const metrics = usePlayheadQuery(seenTo, (until, at) => session.query({ kind: 'metrics', at, until }))
  const clientView = typeof response === 'string' ? null : response
  const isHealthy = clientView === null ? null : areWritesHealthy(clientView.view)
  // The stage normally runs the frame loop, but it is hidden here.
  useEffect(() => startFrameLoop(session, () => true), [session])
  // The incident keeps running, so resume after an idle pause.
  const isPaused = useUiModeSelector(selectPlaybackMode) === 'paused'
  useEffect(() => {
    if (isPaused) session.play(1)
  }, [session, isPaused])
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  // A handheld screen has room for one tool at a time.
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const [tool, setTool] = useState<Tool>('metrics')
  const isHidden = (one: Tool): boolean => isHandheld && one !== tool
  useEffect(() => {
    // On phones, focusing the console would open a keyboard over the alert.
    if (!phone) requestConsoleFocus()
  }, [phone])
  return (
    <>
      <div className={styles.tools}>
        <AlertBanner drill={drill} />
        <div className={styles.side}>
          <DrillStagePlaceholder />
          {clientView !== null && hasApp && (
            <DrillWriteStatus
              view={clientView.view}
              isHealthy={isHealthy}
              now={clientView.at.at}
              clock={clock}
            />
          )}
        </div>
        {isHandheld && <ToolSwitcher chosen={tool} choose={setTool} />}
        <section className={styles.metrics} hidden={isHidden('metrics')}>
          {metrics !== null && typeof metrics !== 'string' && (
            <MetricsCharts
              charts={metrics.view.charts}
              to={Math.max(now, seenTo)}
              tickOrigin={alertPos.at}
              formatTime={(at) => clock(at).slice(0, 5)}
              only={CHARTS}
            />
          )}
        </section>
        <div className={styles.console} hidden={isHidden('console')}>
          <ConsolePanel note={phone && <ConsoleHint />} />
        </div>
        <DrillServerLogs lines={clientView?.view.logs ?? []} clock={clock} hidden={isHidden('logs')} />
        <div className={styles.line}>
          <time>{clock(now)}</time>
          <i />
          {t('coveredToo')}
        </div>
      </div>
      <footer className={styles.task}>
        <Objective drill={drill} />
        <ElapsedTime drill={drill} />
        <p>
          <button
            type="button"
            className={controls.button}
            onClick={() =>
              session.story.send({ type: 'REVEAL', at: session.store.getState().moment?.pos ?? alertPos })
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

function ToolSwitcher({ chosen, choose }: { readonly chosen: Tool; readonly choose: (tool: Tool) => void }) {
  const t = useT(drillTexts)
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
          {tool === 'logs' ? t('logs') : page(`panel.${tool}`)}
        </button>
      ))}
    </div>
  )
}

/** Shows the drill's alert as it was when it fired, even if it has resolved since. */
function AlertBanner({ drill }: { readonly drill: OnCallDrill }) {
  const t = useT(drillTexts)
  const m = useT(metricsTexts)
  const {
    alertPos,
    task: { alert },
    step: { note, values },
    story,
  } = drill
  const metrics = useWorkerQuery({ kind: 'metrics', at: alertPos, until: 0 }, useSession().query).data
  const alertsAtStart = metrics?.ok === true ? metrics.value.alerts : []
  const group = groupAlerts(alertsAtStart, alertPos.at).find(({ name }) => name === alert)
  return (
    <section className={styles.alert} role="alert">
      {alert !== null && <code>{alert}</code>}
      <span>
        {group !== undefined && describeAlert(group, m)}
        {alert === null && <b>{story.title}</b>}
        <br />
        <RichText parts={proseToTextParts(note ?? [], values, story.lang)} />
      </span>
      {alert !== null && <b>{t('critical', { at: createDrillTimeFormatter(drill)(alertPos.at) })}</b>}
    </section>
  )
}

/** Returns whether writes are succeeding. A few are always pending. */
function areWritesHealthy({ failed, waiting }: DrillSymptoms): boolean {
  return failed === 0 && waiting.length < 3
}

function Objective({ drill: { step, story } }: { readonly drill: OnCallDrill }) {
  return (
    <div>
      <h3>
        <RichText parts={proseToTextParts(step.headline, step.values, story.lang)} />
      </h3>
      <ConsoleHint />
    </div>
  )
}

function ConsoleHint() {
  const t = useT(drillTexts)
  return <p>{t('consoleHint')}</p>
}

function ElapsedTime({ drill: { alertPos, task } }: { readonly drill: OnCallDrill }) {
  const t = useT(drillTexts)
  const [after, setAfter] = useState('0:00')
  usePlayheadEffect((at) => setAfter(formatMinutesSeconds(at - alertPos.at)))
  return (
    <p>
      <b>{after}</b>
      {t(task.alert === null ? 'sinceBegin' : 'sinceAlert')}
    </p>
  )
}
