import { useId } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import controls from '../../kit/controls.module.css'
import type { InspectSession } from './inspect-session.ts'
import styles from './TextReport.module.css'

/**
 * A text box for logs and command output. During an incident, people have text at hand and will not open a disk full of
 * secrets in a web page.
 */
export function PasteTextForm({
  inspector,
  text,
}: {
  readonly inspector: InspectSession
  readonly text: string
}) {
  const t = useT('diagnosis')
  const id = useId()
  return (
    <form
      className={styles.paste}
      onSubmit={(event) => {
        event.preventDefault()
        inspector.openText(text)
      }}
    >
      <label htmlFor={id}>{t('paste')}</label>
      <textarea
        id={id}
        className={controls.field}
        rows={3}
        spellCheck={false}
        placeholder={t('pasteHint')}
        value={text}
        onChange={(event) => inspector.setDraft(event.target.value)}
        onPaste={(event) => {
          // If the box already has text, paste at the cursor as usual.
          if (text.trim() !== '') return
          event.preventDefault()
          inspector.paste(event.clipboardData.getData('text'))
        }}
      />
      <div>
        <span>{t('pasteStays')}</span>
        <button type="submit" className={controls.button} disabled={text.trim() === ''}>
          {t('read')}
        </button>
      </div>
    </form>
  )
}
