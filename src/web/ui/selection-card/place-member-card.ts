import { clamp, type Box } from '../../../renderer/graphics/geometry.ts'
import type { Viewport } from '../kit/use-media.ts'

/** In pixels: the card's width, its distance from the member, and that from the window's edge. */
const [WIDTH, GAP, MARGIN] = [344, 16, 6]

/**
 * Places a card of the given height so that it never covers its member. It goes beside the member, on the side that faces
 * away from the middle of the stage if that has room. In a narrow window it goes to the bottom or, if it would not fit
 * there, above the member. All boxes are in window pixels, and the result has CSS property names.
 */
export function placeMemberCard(member: Box, stage: Box, height: number, window: Viewport) {
  const [left, right] = [member.x - GAP - WIDTH, member.x + member.width + GAP]
  const isOnLeft = member.x + member.width < stage.x + stage.width / 2
  const beside = (isOnLeft ? [left, right] : [right, left]).find(
    (x) => x >= MARGIN && x + WIDTH <= window.width - MARGIN,
  )
  const bottom = window.height - MARGIN
  if (beside !== undefined) {
    const lowest = Math.min(bottom, stage.y + stage.height - MARGIN) - height
    const top = Math.max(MARGIN, Math.min(member.y, lowest))
    return { left: beside, top, width: WIDTH, 'max-height': bottom - top }
  }
  const width = Math.min(window.width - 2 * MARGIN, 1.25 * WIDTH)
  const x = clamp(member.x + (member.width - width) / 2, MARGIN, window.width - MARGIN - width)
  const [above, below] = [member.y - 2 * MARGIN, bottom - member.y - member.height - MARGIN]
  return below >= Math.min(height, above)
    ? { left: x, top: bottom - Math.min(height, below), width, 'max-height': below }
    : { left: x, top: MARGIN + Math.max(0, above - height), width, 'max-height': above }
}
