import { useId, useState, type KeyboardEvent } from 'react'

import { useT } from '../../kit/use-t.ts'
import controls from '../../kit/controls.module.css'
import styles from './MembersPanel.module.css'

const URLS = 'https?://[^\\s,/]+:\\d+(,https?://[^\\s,/]+:\\d+)*'

/** A form for updating a member's peer URLs. Escape cancels it. */
export function PeerUrlForm({
  name,
  urls,
  onSend,
  onClose,
}: {
  readonly name: string
  readonly urls: readonly string[]
  readonly onSend: (urls: readonly string[]) => void
  readonly onClose: () => void
}) {
  const m = useT('members')
  const id = useId()
  const [text, setText] = useState(urls.join(','))
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    onClose()
  }
  return (
    <form
      className={styles.form}
      onKeyDown={handleKeyDown}
      onSubmit={(event) => {
        event.preventDefault()
        onSend(text.split(','))
        onClose()
      }}
    >
      <label htmlFor={id}>{m('peerURL', { name })}</label>
      <input
        id={id}
        className={`${controls.field} ${styles.field}`}
        value={text}
        pattern={URLS}
        title={m('urlForm')}
        required
        autoFocus
        spellCheck={false}
        onChange={(event) => setText(event.target.value)}
      />
      <button type="submit" className={controls.button}>
        {m('send')}
      </button>
      <button type="button" className={controls.button} onClick={onClose}>
        {m('cancel')}
      </button>
    </form>
  )
}
