import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { decodeUtf8Losslessly } from './bytes.ts'
import { escapeControlCharacters, toPrintableText } from './text.ts'

test('ordinary text is unchanged, and long text is cut between characters', () => {
  expect(toPrintableText('a\t红\n😀')).toBe('a\t红\n😀')
  expect(toPrintableText('k8s\0\u001b\udcff')).toBe('k8s···')
  expect(toPrintableText('a😀b', 3)).toBe('a…')
})

test('any bytes become text that a URL can hold', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), fc.nat(8), (bytes, maxLength) => {
      const text = toPrintableText(decodeUtf8Losslessly(bytes), maxLength)
      expect(encodeURIComponent(text)).not.toMatch(/%(0[0-8B-F]|1.)/)
    }),
  )
})

test('escaped text has nothing that a terminal acts on, and JSON keeps its value', () => {
  expect(escapeControlCharacters('a\t红\n\u001b[2J\r\u009b\u202e')).toBe(
    'a\t红\n\\u001b[2J\\u000d\\u009b\\u202e',
  )
  const value = { key: '\\\u009b\u007f\u2028\u001b' }
  expect(JSON.parse(escapeControlCharacters(JSON.stringify(value)))).toEqual(value)
})
