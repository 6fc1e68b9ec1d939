import { Copy } from 'lucide-react'
import { Fragment, type ReactNode, useState } from 'react'

import type { AdviceStep } from '../model/advice.ts'
import { describeAdviceStep } from '../i18n/advice.ts'
import type { InspectAdvice } from '../i18n/inspect-report.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { copyText } from '../../../web/ui/kit/copy-text.ts'
import styles from './AdviceSection.module.css'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Shows a finding and the commands that address it, with copy buttons. */
export function AdviceSection({
  advice,
  head = '',
  children,
}: {
  readonly advice: InspectAdvice
  /** The heading already shown above. The advice omits its own heading if it is the same. */
  readonly head?: string
  /** Content that replaces the advice's own steps, when more steps are needed. */
  readonly children?: ReactNode
}) {
  const t = useT(inspectTexts)
  const { summary, details, steps } = advice
  const startsServers = steps.some(startsServer)
  return (
    <section className={styles.advice}>
      {summary !== head && <h3>{summary}</h3>}
      {details !== '' && <p>{details}</p>}
      {startsServers && children === undefined && <p>{t('ownFlags')}</p>}
      {children ?? <AdviceSteps steps={steps} />}
    </section>
  )
}

/** Shows the steps of advice in order, each with its commands. */
export function AdviceSteps({ steps }: { readonly steps: readonly AdviceStep[] }) {
  const { lang } = useT(inspectTexts)
  if (steps.length === 0) return null
  return (
    <ol className={styles.steps}>
      {steps.map((step) => {
        const { id, commands } = step
        // Each `etcd` command starts a server on its own machine, so give each its own copy button.
        const blocks = startsServer(step) || commands.length === 0 ? commands : [commands.join('\n')]
        return (
          <li key={id}>
            <p>{describeAdviceStep(step, lang)}</p>
            {blocks.map((text) => (
              <CopyableShellCommands key={text} text={text} quiet />
            ))}
          </li>
        )
      })}
    </ol>
  )
}

function startsServer({ commands }: AdviceStep): boolean {
  return commands.some((line) => line.startsWith('etcd '))
}

/**
 * Shows shell commands verbatim, with a copy button. `quiet` de-emphasizes the button when there are several blocks.
 */
export function CopyableShellCommands({
  text,
  quiet = false,
}: {
  readonly text: string
  readonly quiet?: boolean
}) {
  return (
    <div className={styles.commands}>
      <pre tabIndex={0}>
        {text.split('\n').map((line, i) => (
          <span key={i}>
            {line.split(/(?<= )(?=-)/).map((part, at) => (
              // Never wrap between a flag and its value.
              <Fragment key={at}>
                <span>{part.trimEnd()}</span>
                {part.slice(part.trimEnd().length)}
              </Fragment>
            ))}
            {'\n'}
          </span>
        ))}
      </pre>
      <CopyButton text={text} className={(quiet ? controls.quiet : controls.button) ?? ''} />
    </div>
  )
}

export function CopyButton({
  text,
  className,
  label = 'copy',
}: {
  readonly text: string
  readonly className: string
  readonly label?: 'copy' | 'copyAll'
}) {
  const t = useT(inspectTexts)
  const [copied, setCopied] = useState(false)
  return (
    <button type="button" className={className} onClick={() => void copyText(text).then(setCopied)}>
      <Copy size={16} aria-hidden /> <span aria-live="polite">{t(copied ? 'copied' : label)}</span>
    </button>
  )
}
