import { expect, test } from 'vitest'

import { keyHue } from './key-hue.ts'

test('the sample keys have different hues', () => {
  expect(new Set(['city', 'pet', 'size', 'tea', 'lock'].map(keyHue)).size).toBe(5)
})

test('a key keeps its hue when it is shortened from the left', () => {
  expect(keyHue('…/config/color')).toBe(keyHue('/services/web/config/color'))
})
