import { expect, it } from 'vitest'
import { encodeUtf8 } from './bytes.ts'
import { goQuoteBytes } from './go-quote.ts'

it.each([
  [encodeUtf8(''), '""'],
  [encodeUtf8('a "b" \\'), '"a \\"b\\" \\\\"'],
  [encodeUtf8('\n\t\0\x7f'), '"\\n\\t\\x00\\x7f"'],
  [encodeUtf8('é日🙂'), '"é日🙂"'],
  [encodeUtf8('\u00a0\u2028'), '"\\u00a0\\u2028"'],
  [Uint8Array.of(0x61, 0xff, 0xe6, 0x97), '"a\\xff\\xe6\\x97"'],
])('quotes %j as Go does', (bytes, text) => {
  expect(goQuoteBytes(bytes)).toBe(text)
})
