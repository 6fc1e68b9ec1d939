import * as RadixToolbar from 'radix-ui/toolbar'
import { Trigger, type TabsTriggerProps } from 'radix-ui/tabs'

export { Button as ToolbarButton } from 'radix-ui/toolbar'

/**
 * A single tab stop whose `ToolbarButton`s are reached with the arrow keys. A mouse click leaves no button focused, so
 * that the arrow keys still step through the run afterward.
 */
export function Toolbar(props: RadixToolbar.ToolbarProps) {
  return (
    <RadixToolbar.Root
      {...props}
      onPointerUp={({ pointerType, target }) => {
        if (pointerType === 'mouse' && target instanceof Element) target.closest('button')?.blur()
      }}
    />
  )
}

/** A tab of a Radix tab list whose selection can also change from outside, as when a story switches panels. */
export function Tab({ isSelected, ...props }: TabsTriggerProps & { readonly isSelected: boolean }) {
  return (
    <Trigger
      {...props}
      // Radix would keep the tab last focused as the tab stop, and focusing it selects it.
      tabIndex={isSelected ? 0 : -1}
      // Radix would focus the tab from a script, which draws the keyboard focus ring after a click.
      onMouseDownCapture={(event) => event.stopPropagation()}
    />
  )
}
