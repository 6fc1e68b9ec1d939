import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { formatHashParams, parseHashParams, withHashParams } from './hash-params.ts'

const TEXT = fc
  .array(fc.constantFrom('&', '=', '#', '?', '%', '+', ' ', '%26', '%2B', '\n', 'a', ':', '李'))
  .map((parts) => parts.join(''))

test('any key and value round-trip as one parameter', async () => {
  await fc.assert(
    fc.property(TEXT, TEXT, (key, value) => {
      expect([...parseHashParams(`#${formatHashParams({ [key]: value })}`)]).toEqual([[key, value]])
    }),
  )
})

test('the punctuation of ordinary values stays readable', () => {
  const hash = 't=1.5s+3&select=file:n2:member/wal/0.tmp@11&allow=http://a,http://b&by=A%20B'
  expect(formatHashParams(parseHashParams(hash))).toBe(hash)
})

test('withHashParams sets and removes parameters, and keeps the rest of the link', () => {
  expect(withHashParams('/a?b=1#t=1s+2&play=0&lang=en', { play: null, lang: 'zh' })).toBe(
    '/a?b=1#t=1s+2&lang=zh',
  )
})
