import { expect, test } from 'vitest'

import { isAllZeros } from './zeros.ts'

test.each([0, 1, 2, 3])('a nonzero byte counts only inside a view at offset %i', (offset) => {
  for (let i = 0; i < 20; i++) {
    const view = new Uint8Array(20).with(i, 1).subarray(offset, offset + 14)
    expect(isAllZeros(view), `byte ${i}`).toBe(i < offset || i >= offset + 14)
  }
})
