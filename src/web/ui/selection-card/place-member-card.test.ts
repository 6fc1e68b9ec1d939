import { expect, test } from 'vitest'

import { overlapArea } from '../../../renderer/graphics/geometry.ts'
import { placeMemberCard } from './place-member-card.ts'

test.each([
  { width: 1366, height: 768 },
  { width: 844, height: 390 },
  { width: 390, height: 844 },
  { width: 320, height: 568 },
])('in a window of %j, a card stays inside and off its member, wherever that is', (window) => {
  const stage = { x: 0, y: 48, width: window.width, height: 0.65 * window.height }
  for (const [height, sparesRow] of [
    [260, false],
    [260, true],
    [700, false],
  ] as const)
    for (let x = 0; x + 100 <= stage.width; x += 50)
      for (let y = stage.y; y + 100 <= stage.y + stage.height; y += 50) {
        const member = { x, y, width: 100, height: 100 }
        const {
          left,
          top,
          width,
          'max-height': maxHeight,
        } = placeMemberCard(member, stage, height, window, sparesRow)
        const card = { x: left, y: top, width, height: Math.min(height, maxHeight) }
        expect(overlapArea(card, member)).toBe(0)
        expect(overlapArea(card, { x: 0, y: 0, ...window })).toBeCloseTo(card.width * card.height)
      }
})
