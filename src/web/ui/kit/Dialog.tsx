import { useLayoutEffect, useRef, type MouseEvent, type ReactNode } from 'react'

import styles from './Dialog.module.css'
import { useHold } from './use-hold.ts'

/** The platform's own dialog, open while it is mounted: it gives the focus back when it goes. The playhead waits for it. */
export function Dialog({
  label,
  className = '',
  onClose,
  onClick,
  children,
}: {
  readonly label: string
  readonly className?: string | undefined
  readonly onClose: () => void
  readonly onClick?: (event: MouseEvent) => void
  readonly children: ReactNode
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => {
    const own = dialog.current
    own?.showModal()
    return () => own?.close()
  }, [])
  useHold(true)
  return (
    <dialog
      ref={dialog}
      className={`${styles.dialog} ${className}`}
      aria-label={label}
      onClose={onClose}
      onClick={onClick}
    >
      {children}
    </dialog>
  )
}
