import { Check } from 'lucide-react'
import * as DropdownMenu from 'radix-ui/dropdown-menu'
import { createContext, use, useRef, useState, type ReactElement, type ReactNode } from 'react'

import styles from './Menu.module.css'
import { findOverlayContainer, getOverlayProps } from './overlay.ts'

export { Group as MenuGroup } from 'radix-ui/dropdown-menu'

const RestoreFocusContext = createContext<() => void>(() => undefined)

/**
 * A menu of `MenuItem`s that opens from the `trigger` button. It is not modal, because Radix locks scrolling with an
 * inline style sheet, which a strict CSP blocks.
 */
export function Menu({
  trigger,
  align = 'end',
  side = 'bottom',
  className = styles.list,
  children,
}: {
  readonly trigger: ReactElement
  readonly align?: 'start' | 'end'
  readonly side?: 'top' | 'bottom'
  readonly className?: string | undefined
  readonly children: ReactNode
}) {
  const [button, setButton] = useState<HTMLElement | null>(null)
  // After a mouse click the trigger stays unfocused, so that Space toggles playback instead of reopening the menu.
  const usedMouse = useRef(false)
  const restoreFocus = (): void => {
    if (!usedMouse.current) button?.focus()
  }
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild ref={setButton}>
        {trigger}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal container={findOverlayContainer(button)}>
        <DropdownMenu.Content
          {...getOverlayProps(className)}
          align={align}
          side={side}
          loop
          onPointerDownCapture={({ pointerType }) => (usedMouse.current = pointerType === 'mouse')}
          onKeyDownCapture={() => (usedMouse.current = false)}
          onCloseAutoFocus={(event) => {
            // The action may have moved the focus on, as to a form that it opened.
            if (usedMouse.current || document.activeElement !== document.body) event.preventDefault()
            usedMouse.current = false
          }}
        >
          <RestoreFocusContext value={restoreFocus}>{children}</RestoreFocusContext>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

/**
 * An action of a `Menu`. Keyboard focus returns to the trigger before `onSelect` runs, so the action can move it on, and a
 * dialog that the action opens restores it there.
 */
export function MenuItem({
  className = styles.item,
  onSelect,
  ...props
}: DropdownMenu.DropdownMenuItemProps) {
  const restoreFocus = use(RestoreFocusContext)
  return (
    <DropdownMenu.Item
      {...props}
      className={className}
      onSelect={(event) => {
        restoreFocus()
        onSelect?.(event)
      }}
    />
  )
}

/** A `MenuItem` that turns something on or off, and has a check mark while it is on. */
export function MenuCheckboxItem({
  isChecked,
  children,
  ...props
}: DropdownMenu.DropdownMenuItemProps & { readonly isChecked: boolean }) {
  return (
    <MenuItem {...props} role="menuitemcheckbox" aria-checked={isChecked}>
      {children}
      {isChecked && <Check size={16} aria-hidden />}
    </MenuItem>
  )
}

export function MenuSeparator() {
  return <DropdownMenu.Separator className={styles.separator} />
}
