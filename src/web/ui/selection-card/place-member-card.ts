import { clamp, type Box } from '../../../renderer/graphics/geometry.ts'
import type { Viewport } from '../kit/use-media.ts'
import { WIDTHS } from '../kit/breakpoints.ts'

/** In pixels: the card's width, its distance from the member, and that from the window's edge. */
const [WIDTH, GAP, MARGIN] = [384, 16, 6]

/**
 * Places a card of the given height so that it never covers its member. It goes beside the member, on the side that faces
 * away from the middle of the stage if that has room. Without room there, or with `sparesRow`, it goes below or above. On a
 * phone, below means at the bottom. All boxes are in window pixels, and the result has CSS property names.
 */
export function placeMemberCard(
  member: Box,
  stage: Box,
  height: number,
  window: Viewport,
  sparesRow: boolean,
) {
  const [left, right] = [member.x - GAP - WIDTH, member.x + member.width + GAP]
  const isOnLeft = member.x + member.width < stage.x + stage.width / 2
  const beside = (isOnLeft ? [left, right] : [right, left]).find(
    (x) => x >= MARGIN && x + WIDTH <= window.width - MARGIN,
  )
  const bottom = window.height - MARGIN
  if (beside !== undefined && !sparesRow) {
    const lowest = Math.min(bottom, stage.y + stage.height - MARGIN) - height
    const top = Math.max(MARGIN, Math.min(member.y, lowest))
    return { left: beside, top, width: WIDTH, 'max-height': bottom - top }
  }
  const isPhone = window.width < WIDTHS.narrow
  const width = isPhone ? window.width - 2 * MARGIN : WIDTH
  const x = clamp(member.x, MARGIN, window.width - MARGIN - width)
  const [above, below] = [member.y - GAP - MARGIN, bottom - member.y - member.height - GAP]
  return below >= Math.min(height, above)
    ? { left: x, top: bottom - (isPhone ? Math.min(height, below) : below), width, 'max-height': below }
    : { left: x, top: MARGIN + Math.max(0, above - height), width, 'max-height': above }
}
