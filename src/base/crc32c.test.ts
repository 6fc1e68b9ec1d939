import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { encodeUtf8 } from './bytes.ts'
import { crc32c } from './crc32c.ts'

test('matches the standard CRC-32C check values', () => {
  expect(crc32c(encodeUtf8('123456789'))).toBe(0xe3069283)
  expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa)
  expect(crc32c(new Uint8Array(0))).toBe(0)
})

test('agrees with a bitwise reference implementation at every length', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 70 }), (bytes) => {
      let crc = 0xffffffff
      for (const byte of bytes) {
        crc ^= byte
        for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1
      }
      expect(crc32c(bytes)).toBe(~crc >>> 0)
    }),
  )
})

test('continues from a previous CRC', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), fc.uint8Array({ maxLength: 60 }), (a, b) => {
      expect(crc32c(b, crc32c(a))).toBe(crc32c(Uint8Array.from([...a, ...b])))
    }),
  )
})
