import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { idToBigint, idToDecimal, idToHex, id64, ID_NONE, parseId64 } from './id64.ts'

const values = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n })

test('an ID round-trips through bigint, hex and decimal', async () => {
  await fc.assert(
    fc.property(values, (value) => {
      const id = id64(value)
      expect(id).toMatch(/^[0-9a-f]{16}$/)
      expect(idToBigint(id)).toBe(value)
      expect(idToHex(id)).toBe(value.toString(16))
      expect(idToDecimal(id)).toBe(value.toString())
      expect(parseId64(idToHex(id).toUpperCase())).toBe(id)
    }),
  )
})

test('IDs sort in numeric order', async () => {
  await fc.assert(
    fc.property(values, values, (a, b) => {
      expect(id64(a) < id64(b)).toBe(a < b)
    }),
  )
})

test('ID_NONE is 0, and parseId64 rejects invalid hex', () => {
  expect(id64(0)).toBe(ID_NONE)
  expect(idToHex(ID_NONE)).toBe('0')
  for (const text of ['', 'g', '0x1', '12345678901234567', ' 1']) expect(parseId64(text)).toBeUndefined()
})
