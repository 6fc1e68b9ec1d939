import { expect, test } from 'vitest'

import { wallLabel } from './walls.ts'

const AT = { x: 100, y: 200 }

test.each([90, -80])('at %i° letters of Han stand upright, one under the other', (rotate) => {
  const letters = wallLabel('网络分区', AT, rotate)
  expect(letters.map((mark) => mark.kind === 'text' && mark.text).join('')).toBe('网络分区')
  expect(letters.every((mark) => mark.rotate === 0)).toBe(true)
  const heights = letters.map(({ y }) => y)
  expect(heights).toEqual([...heights].sort((a, b) => a - b))
})

test.each([
  ['partition', 90],
  ['网络分区', 30],
])('%s at %i° lies along the wall', (words, rotate) => {
  expect(wallLabel(words, AT, rotate).map((mark) => mark.rotate)).toEqual([rotate])
})
