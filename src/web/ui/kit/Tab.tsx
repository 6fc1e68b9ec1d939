import { Trigger, type TabsTriggerProps } from 'radix-ui/tabs'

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
