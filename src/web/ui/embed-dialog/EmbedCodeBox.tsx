import { Copy } from 'lucide-react'
import { useState } from 'react'

import {
  formatSnippet,
  SNIPPET_FORMATS,
  SNIPPET_FORMAT_IDS,
  type EmbedSnippet,
  type SnippetFormat,
} from '../../../embed/element/snippet.ts'
import { useT } from '../../i18n/use-t.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import styles from './EmbedDialog.module.css'
import { embedDialogTexts } from '../../i18n/embed-dialog-texts.ts'

/** Shows the embed code in a choice of formats, with a copy button. */
export function EmbedCodeBox({ snippet }: { readonly snippet: EmbedSnippet }) {
  const t = useT(embedDialogTexts)
  const [kind, setKind] = useState<SnippetFormat>('html')
  /** The code copied last, and whether copying succeeded. */
  const [copied, setCopied] = useState<readonly [code: string, done: boolean] | null>(null)
  const code = formatSnippet(kind, snippet)
  const done = copied?.[0] === code ? copied[1] : null
  return (
    <section className={styles.code} aria-label={t('code')}>
      <div>
        {SNIPPET_FORMAT_IDS.map((one) => (
          <button key={one} type="button" aria-pressed={one === kind} onClick={() => setKind(one)}>
            {SNIPPET_FORMATS[one]}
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
