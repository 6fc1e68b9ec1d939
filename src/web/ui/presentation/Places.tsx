import { useEffect, useRef, type KeyboardEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { Dialog } from '../kit/Dialog.tsx'
import type { NamedPlace } from '../story/places.ts'
import styles from './Places.module.css'
import { ROOM } from './hall-texts.ts'

/** All scenes of a lecture by name: arrows, or a remote control, go through them, and Enter opens one. */
export function Places({
  places,
  onClose,
}: {
  readonly places: readonly NamedPlace[]
  readonly onClose: () => void
}) {
  const t = useT(ROOM)
  const session = useSession()
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => list.current?.querySelector<HTMLElement>('[aria-current]')?.focus(), [])
  const move = (event: KeyboardEvent): void => {
    const by = BY[event.key]
    if (by === undefined) return
    event.preventDefault()
    const buttons = [...(list.current?.querySelectorAll('button') ?? [])]
    const at = buttons.findIndex((button) => button === document.activeElement)
    buttons[(at + by + buttons.length) % buttons.length]?.focus()
  }
  return (
    <Dialog label={t('places')} className={styles.places} onClose={onClose}>
      <ol ref={list} onKeyDown={move}>
        {places.map(({ id, name, isHere, go }) => (
          <li key={id}>
            <button
              type="button"
              aria-current={isHere ? 'step' : undefined}
              onClick={() => {
                onClose()
                go(session)
              }}
            >
              {name}
            </button>
          </li>
        ))}
      </ol>
    </Dialog>
  )
}

const BY: Readonly<Record<string, number>> = { ArrowDown: 1, PageDown: 1, ArrowUp: -1, PageUp: -1 }
