import { getCssZoom } from './local-point.ts'

/**
 * Positions a top-layer popover above or below its button, aligned on one edge and limited to the available height.
 * `side` is the popover's edge that faces the button. Accounts for the CSS zoom of presentation mode.
 */
export function positionPopover(
  menu: HTMLElement | null,
  button: Element,
  side: 'top' | 'bottom',
  edge: 'left' | 'right' = 'right',
  /** Element that the popover must not cover: the button, or the paragraph that contains it. */
  avoid: Element = button,
): void {
  if (menu === null) return
  const zoom = getCssZoom(button)
  const box = button.getBoundingClientRect()
  const { top, bottom } = avoid.getBoundingClientRect()
  const offset = side === 'top' ? bottom : innerHeight - top
  // Shift it inward until it fits on screen. For a popover not yet shown, only its minimum width is known.
  const minWidth = Number.parseFloat(getComputedStyle(menu).minWidth) || 0
  const room = innerWidth - (Math.max(menu.offsetWidth, minWidth) + MARGIN) * zoom
  const along = Math.min(edge === 'left' ? box.left : innerWidth - box.right, room)
  menu.style[side] = `${offset / zoom + GAP}px`
  menu.style[edge] = `${Math.max(MARGIN, along / zoom)}px`
  menu.style.maxWidth = `${(innerWidth - along) / zoom - MARGIN}px`
  menu.style.maxHeight = `${(innerHeight - offset) / zoom - GAP - MARGIN}px`
}

const GAP = 6
/** Minimum distance in pixels between the popover and the edge of the screen. */
const MARGIN = 8
