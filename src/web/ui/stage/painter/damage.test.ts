import { expect, test } from 'vitest'

import { circlePath, overlapArea } from '../../../../renderer/graphics/geometry.ts'
import { shapeMark, textMark, type Mark } from '../../../../renderer/graphics/mark.ts'
import { DamageTracker, paintedBox } from './damage.ts'

const dot = (x: number) => shapeMark('dot', circlePath(5), { x, y: 50, fill: 'i1' })
const label = (text: string) => textMark('label', text, { x: 400, y: 300 })

function findDamage(before: readonly Mark[], after: readonly Mark[]) {
  const tracker = new DamageTracker()
  tracker.update(before)
  return tracker.update(after)
}

test('only what moved, changed, appeared or disappeared is repainted', () => {
  expect(findDamage([dot(10), label('a')], [dot(10), label('a')])).toEqual([])
  expect(findDamage([dot(10), label('a')], [dot(100), label('a')])).toEqual(
    [dot(10), dot(100)].map(paintedBox),
  )
  expect(findDamage([dot(10), label('a')], [dot(10)])).toEqual([paintedBox(label('a'))])
  expect(findDamage([label('a')], [label('b')])).toHaveLength(1)
})

test('a rotated shape stays within its box', () => {
  const box = paintedBox(shapeMark('bar', 'M0 0H100', { x: 200, y: 200, rotate: 90, stroke: 'i1' }))
  expect(overlapArea(box, { x: 199, y: 200, width: 2, height: 100 })).toBe(200)
})
