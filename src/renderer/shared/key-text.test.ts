import { expect, test } from 'vitest'

import { encodeUtf8, toBinaryString } from '../../base/bytes.ts'
import { formatKeyForDisplay, bytesToDisplayText } from './key-text.ts'

test('valid UTF-8 in any script is shown unchanged', () => {
  expect(formatKeyForDisplay(toBinaryString(encodeUtf8('/颜色/a b')))).toBe('/颜色/a b')
})

test('invalid UTF-8 and non-printable characters are escaped', () => {
  expect(bytesToDisplayText(Uint8Array.of(0x61, 0xff, 0x00, 0xe9, 0xa2, 0x62))).toBe('a\\xff\\x00\\xe9\\xa2b')
  expect(bytesToDisplayText(encodeUtf8('a\u2028b'))).toBe('a\\xe2\\x80\\xa8b')
})
