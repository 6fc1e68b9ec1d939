import { useState } from 'react'

import { useT } from '../kit/use-t.ts'
import { copyText } from '../shared/links.ts'
import controls from '../kit/controls.module.css'
import { Dialog } from '../shared/Dialog.tsx'
import styles from './StoryStrip.module.css'

/** Dialog that shows a story's Markdown source, with a copy button. */
export function StorySourceDialog({
  text,
  onClose,
}: {
  readonly text: string
  readonly onClose: () => void
}) {
  const t = useT('guide')
  const [copied, setCopied] = useState(false)
  return (
    <Dialog label={t('script')} className={styles.dialog} onClose={onClose}>
      <h2>{t('script')}</h2>
      <p>{t('scriptHint')}</p>
      <pre translate="no" tabIndex={0}>
        {text}
      </pre>
      <div className={styles.actions}>
        <span role="status">{copied ? t('copied') : ''}</span>
        <button
          type="button"
          className={controls.button}
          onClick={() => void copyText(text).then((done) => setCopied(done))}
        >
          {t('copy')}
        </button>
        <button type="button" className={`${controls.button} ${controls.solid}`} onClick={onClose}>
          {t('close')}
        </button>
      </div>
    </Dialog>
  )
}
