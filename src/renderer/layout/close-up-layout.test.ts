import { expect, test } from 'vitest'

import { boxAround, overlapArea, overlaps } from '../graphics/geometry.ts'
import { minCloseUpHeight } from './close-up-layout.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import { layoutCloseUpStage } from './layout.ts'

const TABS = [{ x: 8, y: 8, width: 300, height: 48 }]

function layOut(count: number, width: number, height: number, canAct: boolean) {
  const members = Array.from({ length: count }, (_, i) => `n${i + 1}`)
  const [size, reserved] = [{ width, height }, canAct ? TABS : []]
  return layoutCloseUpStage({ members, groups: [['n1']], size, reserved, member: 'n1', kind: 'wal', canAct })
}

test.each([320, 363, 472, 600, 839, 1200])(
  'at %i px, one to nine members stay clear of each other, the tabs and the panel',
  (width) => {
    for (const height of [minCloseUpHeight(TABS, true) + 42, 360, 700])
      for (let count = 1; count <= 9; count++) {
        const { k, positions, closeUps = [] } = layOut(count, width, height, true)
        const taken = [...TABS, closeUps[0]!.panel]
        expect(positions.size).toBe(count)
        expect(closeUps[0]!.space.area.height).toBeGreaterThanOrEqual(height < 700 ? 150 : 280)
        for (const center of positions.values()) {
          const disc = boxAround(center, 2 * DISC_RADIUS * k, 2 * DISC_RADIUS * k)
          expect(taken.filter((box) => overlaps(box, disc))).toEqual([])
          expect(overlapArea(disc, { x: 0, y: 0, width, height })).toBeCloseTo(disc.width * disc.height)
          taken.push(disc)
        }
      }
  },
)

test('a low stage has a column only if the names stay legible', () => {
  expect([5, 9].map((count) => layOut(count, 363, 278, true).positions.size)).toEqual([5, 0])
})

test('the smallest stage gives up the members, and not the close-up', () => {
  const { positions, closeUps } = layOut(5, 320, minCloseUpHeight(TABS, true), true)
  expect(positions.size).toBe(0)
  expect(closeUps?.[0]?.space.area).toMatchObject({ width: 300, height: 150 })
})

test('a low and narrow figure leaves out the members', () => {
  expect([330, 400].map((height) => layOut(3, 600, height, false).positions.size)).toEqual([0, 3])
})
