import { expect, test } from 'vitest'

import { partitionLabelMarks } from './partition-marks.ts'

const AT = { x: 100, y: 200 }

test.each([90, -80])('at %i°, Chinese characters are stacked upright', (rotate) => {
  const characters = partitionLabelMarks('网络分区', AT, rotate)
  expect(characters.map((mark) => mark.kind === 'text' && mark.text).join('')).toBe('网络分区')
  expect(characters.every((mark) => mark.rotate === 0)).toBe(true)
  const heights = characters.map(({ y }) => y)
  expect(heights).toEqual([...heights].sort((a, b) => a - b))
})

test.each([
  ['partition', 90],
  ['网络分区', 30],
])('%s at %i° is rotated along the partition line', (label, rotate) => {
  expect(partitionLabelMarks(label, AT, rotate).map((mark) => mark.rotate)).toEqual([rotate])
})
