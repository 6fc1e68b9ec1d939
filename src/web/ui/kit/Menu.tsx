import * as DropdownMenu from 'radix-ui/dropdown-menu'
import { createContext, use, useState, type ReactElement, type ReactNode } from 'react'

import styles from './Menu.module.css'
import { findOverlayContainer, getOverlayProps } from './overlay.ts'

export { Group as MenuGroup } from 'radix-ui/dropdown-menu'

const TriggerContext = createContext<HTMLElement | null>(null)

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
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild ref={setButton}>
        {trigger}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal container={findOverlayContainer(button)}>
        <DropdownMenu.Content {...getOverlayProps(className)} align={align} side={side} loop>
          <TriggerContext value={button}>{children}</TriggerContext>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

/**
 * An action of a `Menu`. Focus returns to the trigger before `onSelect` runs, so the action can move it on, and a
 * dialog that the action opens restores it there.
 */
export function MenuItem({
  className = styles.item,
  onSelect,
  ...props
}: DropdownMenu.DropdownMenuItemProps) {
  const trigger = use(TriggerContext)
  return (
    <DropdownMenu.Item
      {...props}
      className={className}
      onSelect={(event) => {
        trigger?.focus()
        onSelect?.(event)
      }}
    />
  )
}

export function MenuSeparator() {
  return <DropdownMenu.Separator className={styles.separator} />
}
