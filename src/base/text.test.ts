import fc from 'fast-check'
import { expect, test } from 'vitest'

import { decodeUtf8Losslessly } from './bytes.ts'
import { toPrintableText } from './text.ts'

test('ordinary text is unchanged, and long text is cut between characters', () => {
  expect(toPrintableText('a\t红\n😀')).toBe('a\t红\n😀')
  expect(toPrintableText('k8s\0\u001b\udcff')).toBe('k8s···')
  expect(toPrintableText('a😀b', 3)).toBe('a…')
})

test('any bytes become text that a URL can hold', () => {
  fc.assert(
    fc.property(fc.uint8Array(), fc.nat(8), (bytes, maxLength) => {
      const text = toPrintableText(decodeUtf8Losslessly(bytes), maxLength)
      expect(encodeURIComponent(text)).not.toMatch(/%(0[0-8B-F]|1.)/)
    }),
  )
})
