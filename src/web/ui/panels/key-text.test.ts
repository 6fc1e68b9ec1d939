import { expect, test } from 'vitest'

import { encodeUtf8 } from '../../../base/bytes.ts'
import { toBinaryString } from '../../../base/binary-string.ts'
import { formatKeyForDisplay, keyVersionLabel, bytesToDisplayText, truncateMiddle } from './key-text.ts'

test('valid UTF-8 in any script is shown unchanged', () => {
  expect(formatKeyForDisplay(toBinaryString(encodeUtf8('/颜色/a b')))).toBe('/颜色/a b')
})

test('invalid UTF-8 and non-printable characters are escaped', () => {
  expect(bytesToDisplayText(Uint8Array.of(0x61, 0xff, 0x00, 0xe9, 0xa2, 0x62))).toBe('a\\xff\\x00\\xe9\\xa2b')
  expect(bytesToDisplayText(encodeUtf8('a\u2028b'))).toBe('a\\xe2\\x80\\xa8b')
})

test('a long key is truncated in the middle to fit', () => {
  const key = `/registry/${'x'.repeat(190)}/end`
  const short = truncateMiddle(key, 16)
  expect(short).toMatch(/^\/regis…x*\/end$/)
  expect(short.length).toBeLessThanOrEqual(16)
  expect(truncateMiddle('颜色背景默认值', 8)).toBe('颜…认值')
  expect(truncateMiddle('short', 8)).toBe('short')
})

test('large numbers in a marker are abbreviated, never cut off', () => {
  const put = { column: 0, revision: 2, sub: 0, index: 1, term: 1, value: new Uint8Array(), valueBytes: 0 }
  const at = { create: 2, mod: 2, lease: '0' }
  const versions = [1, 9999, 12_345].map((version) =>
    keyVersionLabel({ kind: 'put', ...put, ...at, version }),
  )
  expect(versions).toEqual(['1', '9999', '12k'])
  const fold = { kind: 'fold', column: 0, first: 2, last: 9, term: 1 } as const
  const counts = [2, 99, 254, 2545, 3_000_000].map((puts) => keyVersionLabel({ ...fold, puts, deletes: 0 }))
  expect(counts).toEqual(['×2', '×99', '254', '2k', '3M'])
})
