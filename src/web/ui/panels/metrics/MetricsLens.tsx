import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { ALERT_RULES } from '../../../../model/metrics/alert-rules.ts'
import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'
import controls from '../../kit/controls.module.css'
import { useLensAnswer } from '../use-lens-answer.ts'
import { AlertList } from './AlertList.tsx'
import { Charts } from './Charts.tsx'
import styles from './MetricsLens.module.css'
import { metricsTexts } from './metrics-texts.ts'

/** Region "Metrics": what a dashboard would show of this cluster, and which alerts would ring. */
export function MetricsLens() {
  const t = useT()
  const m = useT(metricsTexts)
  const seenTo = useApp(({ run }) => run.seenTo)
  const members = useApp(({ moment }) => moment?.world.members)
  const looked = useLensAnswer({ about: 'metrics', until: seenTo })
  if (looked === null) return <p className={styles.lens}>{t('lens.loading')}</p>
  if (typeof looked === 'string')
    return (
      <p className={styles.lens} role="alert">
        {looked}
      </p>
    )
  const { charts, alerts } = looked.view.metrics
  const { at } = looked.at
  return (
    <section className={styles.lens} aria-label={t('lens.metrics')}>
      <AlertList alerts={alerts} now={at} clock={minutes} />
      <Charts charts={charts} to={Math.max(at, seenTo)} clock={minutes} />
      <Rules />
      <p className={styles.save}>
        {m('save')}{' '}
        {members?.map(({ name }) => (
          <SaveButton key={name} member={name} />
        ))}
      </p>
    </section>
  )
}

/** `1:15`. */
function minutes(at: SimMicros): string {
  const seconds = Math.round(at / 1_000_000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

/** Each condition in PromQL, to be copied. */
function Rules() {
  const m = useT(metricsTexts)
  return (
    <details className={styles.rules}>
      <summary>{m('rules')}</summary>
      <dl>
        {ALERT_RULES.map(({ name, severity, lasts, expr }) => (
          <div key={`${name} ${severity}`}>
            <dt>
              <code>{name}</code> {m(severity)} · {m('lasts', { minutes: lasts / 60_000_000 })}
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
    const looked = await session.askLens({ about: 'scrape', member })
    if (!looked.ok) return session.refuse(looked.error)
    const { text } = looked.value.view
    if (text === null) return session.say('refusal', m('silent', { member }))
    const url = URL.createObjectURL(new Blob([text], { type: 'text/plain' }))
    const link = document.createElement('a')
    link.href = url
    link.download = `${member}-metrics.txt`
    link.click()
    setTimeout(() => URL.revokeObjectURL(url), 10_000)
  }
  return (
    <button type="button" className={controls.link} onClick={() => void save()}>
      {member}
    </button>
  )
}
