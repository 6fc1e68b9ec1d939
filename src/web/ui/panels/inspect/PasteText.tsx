import { useId } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import controls from '../../kit/controls.module.css'
import type { InspectSession } from './inspector.ts'
import { pastedTexts } from './inspect-texts.ts'
import styles from './PastedWords.module.css'

/** Nobody brings a disk full of secrets to a web page in the middle of an incident; text is what people have. */
export function PasteText({
  inspector,
  text,
}: {
  readonly inspector: InspectSession
  readonly text: string
}) {
  const t = useT(pastedTexts)
  const id = useId()
  return (
    <form
      className={styles.paste}
      onSubmit={(event) => {
        event.preventDefault()
        inspector.readText(text)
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
        onChange={(event) => inspector.write(event.target.value)}
        onPaste={(event) => {
          // Among other words it goes to where the cursor is.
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
