import { Copy } from 'lucide-react'
import { Fragment, type ReactNode, useState } from 'react'

import type { Advice } from '../../../i18n/inspect-words.ts'
import { useT } from '../../../i18n/use-t.ts'
import controls from '../../kit/controls.module.css'
import { copyText } from '../../kit/copy-text.ts'
import { inspectTexts } from './inspect-texts.ts'
import styles from './Advised.module.css'

/** Something to know and what to do about it: commands to copy. */
export function Advised({
  advice,
  head = '',
  children,
}: {
  readonly advice: Advice
  /** What stands above it already, and is not said twice. */
  readonly head?: string
  /** What to do where it takes more than the advice's own commands: in their place. */
  readonly children?: ReactNode
}) {
  const t = useT(inspectTexts)
  const { says, more, commands } = advice
  // A server runs on, each on a machine of its own: nobody pastes two at once.
  const ownMachines = commands.some((line) => line.startsWith('etcd '))
  const blocks = ownMachines || commands.length === 0 ? commands : [commands.join('\n')]
  return (
    <section className={styles.advice}>
      {says !== head && <h3>{says}</h3>}
      {more !== '' && <p>{more}</p>}
      {ownMachines && children === undefined && <p>{t('ownFlags')}</p>}
      {children ?? blocks.map((text, i) => <Commands key={text} text={text} quiet={i > 0} />)}
    </section>
  )
}

/** Lines for a shell, as they stand. `quiet`: one of many. */
export function Commands({ text, quiet = false }: { readonly text: string; readonly quiet?: boolean }) {
  return (
    <div className={styles.commands}>
      <pre tabIndex={0}>
        {text.split('\n').map((line, i) => (
          <span key={i}>
            {line.split(/(?<= )(?=-)/).map((part, at) => (
              // A flag stays with its value.
              <Fragment key={at}>
                <span>{part.trimEnd()}</span>
                {part.slice(part.trimEnd().length)}
              </Fragment>
            ))}
            {'\n'}
          </span>
        ))}
      </pre>
      <CopyButton text={text} look={(quiet ? controls.quiet : controls.button) ?? ''} />
    </div>
  )
}

export function CopyButton({
  text,
  look,
  label = 'copy',
}: {
  readonly text: string
  readonly look: string
  readonly label?: 'copy' | 'copyAll'
}) {
  const t = useT(inspectTexts)
  const [copied, setCopied] = useState(false)
  return (
    <button type="button" className={look} onClick={() => void copyText(text).then(setCopied)}>
      <Copy size={16} aria-hidden /> <span aria-live="polite">{t(copied ? 'copied' : label)}</span>
    </button>
  )
}
