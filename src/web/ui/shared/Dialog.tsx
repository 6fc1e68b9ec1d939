import { useLayoutEffect, useRef, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react'

import styles from './Dialog.module.css'
import { usePlaybackHold } from './session-hooks.ts'

/** Native modal dialog that is open while mounted. It holds playback and restores the focus on close. */
export function Dialog({
  label,
  className = '',
  onClose,
  onClick,
  onKeyDown,
  children,
}: {
  readonly label: string
  readonly className?: string | undefined
  readonly onClose: () => void
  readonly onClick?: (event: MouseEvent) => void
  readonly onKeyDown?: (event: KeyboardEvent) => void
  readonly children: ReactNode
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => {
    const element = dialog.current
    element?.showModal()
    return () => element?.close()
  }, [])
  usePlaybackHold(true)
  return (
    <dialog
      ref={dialog}
      className={`${styles.dialog} ${className}`}
      aria-label={label}
      onClose={onClose}
      onClick={onClick}
      onKeyDown={(event) => {
        // Otherwise the page's shortcuts would act behind the dialog, and take the Escape that closes it.
        event.stopPropagation()
        onKeyDown?.(event)
      }}
    >
      {children}
    </dialog>
  )
}
