import { useRef } from 'react'

import { useSession } from '../../../web/session/session-context.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { readTextFile } from '../../../web/ui/open-files/open-text.ts'
import { MAX_CLASS_LIST_BYTES } from '../model/class-list.ts'
import { decodeMailSource, isMailSource } from '../model/mail-source.ts'
import styles from './Authoring.module.css'

/** The field for a class list. The text of each file that is chosen or dropped on it is added at its end. */
export function ClassListField({
  value,
  onChange,
}: {
  readonly value: string
  readonly onChange: (update: (text: string) => string) => void
}) {
  const t = useT('authoring')
  const session = useSession()
  const picker = useRef<HTMLInputElement>(null)
  const addFiles = async (files: readonly File[]): Promise<void> => {
    const texts: string[] = []
    for (const file of files) {
      const text = await readTextFile(file, MAX_CLASS_LIST_BYTES)
      if (!text.ok) return session.showError(text.error)
      // A mail's source cannot be joined with other text.
      const mail = isMailSource(text.value) ? await decodeMailSource(text.value) : null
      texts.push(mail?.map((line) => line.text).join('\n') ?? text.value)
    }
    // An empty line ends a spreadsheet.
    onChange((text) => [text, ...texts].filter((one) => one !== '').join('\n\n'))
  }
  return (
    <>
      <textarea
        className={`${styles.field} ${styles.paste}`}
        aria-label={t('paste')}
        placeholder={t('paste')}
        wrap="off"
        spellCheck={false}
        value={value}
        onChange={({ target }) => onChange(() => target.value)}
        onDrop={(event) => {
          if (event.dataTransfer.files.length === 0) return
          event.preventDefault()
          void addFiles([...event.dataTransfer.files])
        }}
      />
      <p className={styles.links}>
        <button type="button" className={controls.link} onClick={() => picker.current?.click()}>
          {t('addFiles')}
        </button>
      </p>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          void addFiles([...(target.files ?? [])])
          target.value = ''
        }}
      />
    </>
  )
}
