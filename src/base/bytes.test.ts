import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { execFileSync } from 'node:child_process'

import {
  compareBytes,
  concatBytes,
  equalBytes,
  decodeUtf8,
  decodeUtf8Losslessly,
  encodeUtf8,
  isAllZeros,
  fromBase64url,
} from './bytes.ts'

const bytes = fc.uint8Array({ maxLength: 12 })
const codes = fc.oneof(
  fc.integer({ min: 0, max: 0xd7ff }),
  fc.integer({ min: 0xe000, max: 0x10ffff }),
  fc.constantFrom(0, 0x7f, 0x80, 0x7ff, 0x800, 0xffff, 0x10000),
)
const texts = fc.array(codes, { maxLength: 10 }).map((list) => String.fromCodePoint(...list))

test('UTF-8 encoding and decoding agree with TextEncoder', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(encodeUtf8(text)).toEqual(new Uint8Array(new TextEncoder().encode(text)))
      expect(decodeUtf8(encodeUtf8(text))).toBe(text)
    }),
  )
})

test('decodeUtf8 accepts exactly the input that a strict TextDecoder accepts', async () => {
  const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  await fc.assert(
    fc.property(bytes, (input) => {
      let expected: string | null
      try {
        expected = strict.decode(input)
      } catch {
        expected = null
      }
      const text = decodeUtf8(input)
      if (expected === null) expect(text).toContain('\ufffd')
      else expect(text).toBe(expected)
    }),
  )
})

test('any bytes survive decodeUtf8Losslessly, JSON and encodeUtf8', async () => {
  await fc.assert(
    fc.property(bytes, (input) => {
      const json = new TextDecoder().decode(
        new TextEncoder().encode(JSON.stringify(decodeUtf8Losslessly(input))),
      )
      expect(encodeUtf8(JSON.parse(json) as string)).toEqual(input)
    }),
  )
})

test.each([
  ['an overlong slash', [0xc0, 0xaf]],
  ['an overlong NUL of three bytes', [0xe0, 0x80, 0x80]],
  ['a surrogate', [0xed, 0xa0, 0x80]],
  ['a code beyond Unicode', [0xf4, 0x90, 0x80, 0x80]],
  ['a character cut short', [0xe2, 0x82]],
])('%s decodes to one replacement character per byte', (_what, input) => {
  expect(decodeUtf8(Uint8Array.from(input))).toBe('\ufffd'.repeat(input.length))
})

test('compareBytes orders lexicographically, with a prefix first', async () => {
  await fc.assert(
    fc.property(bytes, bytes, (a, b) => {
      expect(Math.sign(compareBytes(a, b))).toBe(Buffer.compare(a, b))
      expect(equalBytes(a, b)).toBe(Buffer.compare(a, b) === 0)
    }),
  )
})

test('concatBytes joins its parts in order', async () => {
  await fc.assert(
    fc.property(fc.array(bytes), (parts) => {
      expect([...concatBytes(parts)]).toEqual(parts.flatMap((part) => [...part]))
    }),
  )
})

test.each([0, 1, 2, 3])('a nonzero byte counts only inside a view at offset %i', (offset) => {
  for (let i = 0; i < 20; i++) {
    const view = new Uint8Array(20).with(i, 1).subarray(offset, offset + 14)
    expect(isAllZeros(view), `byte ${i}`).toBe(i < offset || i >= offset + 14)
  }
})

test('decodes with or without padding, and rejects other characters', () => {
  for (const text of ['_-8', '_-8=', ' _-8\n']) expect(fromBase64url(text)).toEqual(Uint8Array.of(255, 239))
  for (const text of ['AQ==', 'AR']) expect(fromBase64url(text)).toEqual(Uint8Array.of(1))
  for (const text of ['', '==', 'A', 'A=Q', 'AQ===', 'A Q', 'AQ+', 'AQé'])
    expect(fromBase64url(text)).toBeNull()
})

// V8 stops optimizing regular expressions once a process has compiled many, and a loop then takes stack for each character.
test('decodes the largest imported data directories without regex optimization', () => {
  const script = `import('./src/base/bytes.ts').then((m) => console.log('%s', m.fromBase64url('A'.repeat(2 ** 24)).length))`
  const args = ['--no-regexp-optimization', '--eval', script]
  expect(Number(execFileSync('node', args, { encoding: 'utf8' }))).toBe(12 * 2 ** 20)
})
