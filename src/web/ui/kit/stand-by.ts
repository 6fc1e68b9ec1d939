import { zoomOf } from './local-point.ts'

/**
 * Puts a popover over or under its button, with one edge in line: in the top layer it knows no neighbours. It is as high as
 * there is room, and scrolls then. A page that is presented is enlarged as a whole, and so is what its styles say.
 */
export function standBy(
  menu: HTMLElement | null,
  button: Element,
  side: 'top' | 'bottom',
  edge: 'left' | 'right' = 'right',
  /** What it leaves free above and below: the button, or all of the sentence that it stands in. */
  free: Element = button,
): void {
  if (menu === null) return
  const zoom = zoomOf(button)
  const box = button.getBoundingClientRect()
  const { top, bottom } = free.getBoundingClientRect()
  const away = side === 'top' ? bottom : innerHeight - top
  // It is moved inwards until all of it is on the screen. Of one that is not shown yet only the least width is known.
  const least = Number.parseFloat(getComputedStyle(menu).minWidth) || 0
  const room = innerWidth - (Math.max(menu.offsetWidth, least) + MARGIN) * zoom
  const along = Math.min(edge === 'left' ? box.left : innerWidth - box.right, room)
  menu.style[side] = `${away / zoom + GAP}px`
  menu.style[edge] = `${Math.max(MARGIN, along / zoom)}px`
  menu.style.maxWidth = `${(innerWidth - along) / zoom - MARGIN}px`
  menu.style.maxHeight = `${(innerHeight - away) / zoom - GAP - MARGIN}px`
}

const GAP = 6
/** Between the popover and the edge of the screen. */
const MARGIN = 8
