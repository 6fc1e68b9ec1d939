import * as RadixPopover from 'radix-ui/popover'
import { useState, type ComponentProps, type ReactElement, type ReactNode } from 'react'

import { findOverlayContainer, getOverlayProps } from './overlay.ts'

/** A non-modal popover that opens above or below the `trigger` button. Unlike a menu, it can hold any controls. */
export function Popover({
  trigger,
  label,
  side = 'top',
  align,
  className,
  children,
}: {
  readonly trigger: ReactElement
  readonly label: string
  readonly side?: 'top' | 'bottom'
  readonly align: 'start' | 'end'
  readonly className: string | undefined
  /** Renders the content, given a function that closes the popover. */
  readonly children: (close: () => void) => ReactNode
}) {
  const [button, setButton] = useState<HTMLElement | null>(null)
  const [isOpen, setOpen] = useState(false)
  return (
    <RadixPopover.Root open={isOpen} onOpenChange={setOpen}>
      <RadixPopover.Trigger asChild ref={setButton}>
        {trigger}
      </RadixPopover.Trigger>
      <PopoverContent opener={button} aria-label={label} side={side} align={align} className={className}>
        {children(() => setOpen(false))}
      </PopoverContent>
    </RadixPopover.Root>
  )
}

/** The styled content of a Radix popover. It takes the focus itself, so that a stray Space activates nothing. */
export function PopoverContent({
  opener,
  className,
  ...props
}: ComponentProps<typeof RadixPopover.Content> & { readonly opener: HTMLElement | null }) {
  const shared = getOverlayProps(className)
  return (
    <RadixPopover.Portal container={findOverlayContainer(opener)}>
      <RadixPopover.Content
        {...shared}
        {...props}
        onOpenAutoFocus={(event) => {
          event.preventDefault()
          if (event.target instanceof HTMLElement) event.target.focus({ preventScroll: true })
        }}
        onEscapeKeyDown={(event) => {
          shared.onEscapeKeyDown(event)
          opener?.focus({ preventScroll: true })
        }}
      />
    </RadixPopover.Portal>
  )
}
