import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { bytesSource } from '../../base/byte-source.ts'
import { textOf } from '../../base/bytes.ts'
import { filesIn } from './inspect.ts'

/** One file each, packed by GNU tar -S: 30 pieces of 5000 bytes, 100,000 apart, and a hole at the end. */
const PLACE = new URL('../../../tests/fixtures/tar/', import.meta.url)

it.each(readdirSync(PLACE))('a file with holes is the same out of %s', (name) => {
  const files = filesIn(name, bytesSource(readFileSync(new URL(name, PLACE))))
  const [file] = files.ok ? files.value : []
  expect(file).toMatchObject({ path: 'holes.db', source: { size: 3_500_000 } })
  const read = (from: number, to: number): string => textOf(file?.source.read(from, to) ?? new Uint8Array(0))
  for (let i = 0; i < 30; i++) {
    const text = String(i).padStart(2, '0')
    expect(read(i * 100_000, i * 100_000 + 5000)).toBe(text.repeat(2500))
    expect(read(i * 100_000 + 8192, (i + 1) * 100_000)).toMatch(/^\0+$/)
  }
})
