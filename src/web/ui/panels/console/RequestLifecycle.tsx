import { formatSeconds } from '../../../../base/text.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { ConsoleLine, RequestLifecycleStep } from '../../../../model/panels/console.ts'
import { comparePos } from '../../../../model/position.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './ConsolePanel.module.css'
import type { ConsoleTranslator } from './console-texts.ts'
import { consoleTexts } from '../../../../i18n/console-texts.ts'

/**
 * Lists the steps that a console command's request took through the cluster. Clicking a step seeks to it. Steps after
 * the playhead are listed if they have been played before.
 */
export function RequestLifecycle({ line }: { readonly line: ConsoleLine }) {
  const t = useT(consoleTexts)
  const session = useSession()
  const until = useApp(({ run }) => run.seenTo)
  const pos = useApp(({ moment }) => moment?.pos ?? null)
  const response = usePanelQuery({ about: 'lifecycle', line: line.number, until })
  if (response === null) return null
  const steps = typeof response === 'string' ? [] : response.view.steps
  const first = steps[0]
  if (first === undefined) return <p className={styles.state}>{t('noLife')}</p>
  const seekToStep = (step: RequestLifecycleStep): void => {
    session.pause()
    void session.seek(step.pos)
    if (step.message > 0) session.select({ kind: 'message', id: step.message })
  }
  return (
    <ol className={styles.lifecycle} aria-label={t('lifecycle', { line: line.text })}>
      {steps.map((step, i) => {
        const isHere = pos !== null && comparePos(step.pos, pos) === 0
        const isAhead = pos !== null && comparePos(step.pos, pos) > 0
        return (
          <li key={i}>
            <button
              type="button"
              className={styles.step}
              data-ahead={isAhead || undefined}
              aria-current={isHere ? 'step' : undefined}
              onClick={() => seekToStep(step)}
            >
              <span>{lifecycleStepText(t, step)}</span>
              <time>{i === 0 ? `${formatSeconds(step.pos.at, 3)} s` : formatElapsed(step, first)}</time>
            </button>
          </li>
        )
      })}
    </ol>
  )
}

function formatElapsed({ pos }: RequestLifecycleStep, first: RequestLifecycleStep): string {
  const ms = (pos.at - first.pos.at) / 1000
  return ms < 1000 ? `+${ms.toFixed(1)} ms` : `+${(ms / 1000).toFixed(3)} s`
}

function lifecycleStepText(t: ConsoleTranslator, { stage, at, other, index }: RequestLifecycleStep): string {
  switch (stage) {
    case 'sent':
    case 'lost':
    case 'forwarded':
    case 'answered':
      return t(stage, { at, other })
    case 'appended':
      return t(stage, { at, index })
    case 'committed':
      return t(stage, { index })
    case 'read-asked':
      return t('readAsked', { at })
    case 'read-confirmed':
      return t('readConfirmed', { at })
    case 'unknown':
      return t(stage)
    default:
      return t(stage, { at })
  }
}
