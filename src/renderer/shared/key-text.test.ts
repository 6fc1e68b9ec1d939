import { expect, test } from 'vitest'

import { encodeUtf8, toBinaryString } from '../../base/bytes.ts'
import { formatKeyForDisplay, bytesToDisplayText, truncateMiddle } from './key-text.ts'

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
