import { Copy } from 'lucide-react'
import { useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import styles from './EmbedDialog.module.css'
import { CODE, CODE_KINDS, type CodeKind, type Embedded } from './embed-code.ts'
import { TEXTS } from './embedding-texts.ts'

/** What is pasted, for each kind of page. */
export function CodeBox({ embedded }: { readonly embedded: Embedded }) {
  const t = useT(TEXTS)
  const [kind, setKind] = useState<CodeKind>('html')
  /** What was copied last, and whether the browser allowed it. */
  const [copied, setCopied] = useState<readonly [code: string, done: boolean] | null>(null)
  const code = CODE[kind](embedded)
  const names = { html: 'HTML', element: t('element'), mdx: 'MDX', markdown: 'Markdown' }
  const done = copied?.[0] === code ? copied[1] : null
  return (
    <section className={styles.code} aria-label={t('code')}>
      <div>
        {CODE_KINDS.map((one) => (
          <button key={one} type="button" aria-pressed={one === kind} onClick={() => setKind(one)}>
            {names[one]}
          </button>
        ))}
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          onClick={() => void copyText(code).then((allowed) => setCopied([code, allowed]))}
        >
          <Copy size={15} aria-hidden />
          <span role="status">{t(done === null ? 'copy' : done ? 'copied' : 'notCopied')}</span>
        </button>
      </div>
      <pre tabIndex={0}>{code}</pre>
    </section>
  )
}
