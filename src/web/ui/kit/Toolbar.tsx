import * as RadixToolbar from 'radix-ui/toolbar'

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
