import { Copy } from 'lucide-react'
import { Fragment, type ReactNode, useState } from 'react'

import type { InspectAdvice } from '../../../i18n/inspect-report.ts'
import { useT } from '../../../i18n/use-t.ts'
import controls from '../../kit/controls.module.css'
import { copyText } from '../../kit/copy-text.ts'
import styles from './AdviceSection.module.css'

/** Shows a finding and the commands that address it, with copy buttons. */
export function AdviceSection({
  advice,
  head = '',
  children,
}: {
  readonly advice: InspectAdvice
  /** The heading already shown above. The advice omits its own heading if it is the same. */
  readonly head?: string
  /** Content that replaces the advice's own commands, when more steps are needed. */
  readonly children?: ReactNode
}) {
  const t = useT('inspect')
  const { summary, details, commands } = advice
  // Each `etcd` command starts a server on its own machine, so give each its own copy button.
  const startsServers = commands.some((line) => line.startsWith('etcd '))
  const blocks = startsServers || commands.length === 0 ? commands : [commands.join('\n')]
  return (
    <section className={styles.advice}>
      {summary !== head && <h3>{summary}</h3>}
      {details !== '' && <p>{details}</p>}
      {startsServers && children === undefined && <p>{t('ownFlags')}</p>}
      {children ?? blocks.map((text, i) => <CopyableShellCommands key={text} text={text} quiet={i > 0} />)}
    </section>
  )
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
  const t = useT('inspect')
  const [copied, setCopied] = useState(false)
  return (
    <button type="button" className={className} onClick={() => void copyText(text).then(setCopied)}>
      <Copy size={16} aria-hidden /> <span aria-live="polite">{t(copied ? 'copied' : label)}</span>
    </button>
  )
}
