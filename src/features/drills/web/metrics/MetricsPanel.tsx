import { useT } from '../../../../web/i18n/use-t.ts'
import { useApp, useSession } from '../../../../web/session/session-context.tsx'
import { ALERT_RULES } from '../../../../model/metrics/alert-rules.ts'
import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { usePlayheadQuery } from '../../../../web/ui/panels/use-panel-query.ts'
import { downloadBlob } from '../../../../web/ui/kit/download-blob.ts'
import { AlertList } from './AlertList.tsx'
import { MetricsCharts } from './MetricsCharts.tsx'
import styles from './MetricsPanel.module.css'
import { metricsTexts } from '../../i18n/metrics-texts.ts'

/** The "Metrics" panel: the dashboard charts of the cluster, and the alerts that would fire. */
export function MetricsPanel() {
  const t = useT()
  const m = useT(metricsTexts)
  const session = useSession()
  const seenTo = useApp(({ run }) => run.seenTo)
  const members = useApp(({ moment }) => moment?.world.members)
  const response = usePlayheadQuery(seenTo, (until, at) => session.query({ kind: 'metrics', at, until }))
  if (response === null) return <p className={styles.panel}>{t('panel.loading')}</p>
  if (typeof response === 'string')
    return (
      <p className={styles.panel} role="alert">
        {response}
      </p>
    )
  const { charts, alerts } = response.view
  const { at } = response.at
  return (
    <section className={styles.panel} aria-label={t('panel.metrics')}>
      <AlertList alerts={alerts} now={at} formatTime={formatMinutes} />
      <MetricsCharts charts={charts} to={Math.max(at, seenTo)} formatTime={formatMinutes} />
      <AlertRules />
      <p className={styles.save}>
        {m('save')}{' '}
        {members?.map(({ name }) => (
          <SaveButton key={name} member={name} />
        ))}
      </p>
    </section>
  )
}

/** Formats a simulated time as minutes and seconds: `1:15`. */
function formatMinutes(at: SimMicros): string {
  const seconds = Math.round(at / 1_000_000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

/** Lists the alert rules with their PromQL expressions, for copying. */
function AlertRules() {
  const m = useT(metricsTexts)
  return (
    <details className={styles.rules}>
      <summary>{m('rules')}</summary>
      <dl>
        {ALERT_RULES.map(({ name, severity, forDuration, expr }) => (
          <div key={`${name} ${severity}`}>
            <dt>
              <code>{name}</code> {m(severity)} · {m('lasts', { minutes: forDuration / 60_000_000 })}
            </dt>
            <dd>
              <code>{expr}</code>
            </dd>
          </div>
        ))}
      </dl>
    </details>
  )
}

function SaveButton({ member }: { readonly member: Name }) {
  const m = useT(metricsTexts)
  const session = useSession()
  const save = async (): Promise<void> => {
    const response = await session.query({ kind: 'scrape', at: session.currentPos(), member })
    if (!response.ok) return session.showError(response.error)
    const text = response.value
    if (text === null) return session.showNotice('error', m('silent', { member }))
    downloadBlob(new Blob([text], { type: 'text/plain' }), `${member}-metrics.txt`)
  }
  return (
    <button type="button" className={controls.link} onClick={() => void save()}>
      {member}
    </button>
  )
}
