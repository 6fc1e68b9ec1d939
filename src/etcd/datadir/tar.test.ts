import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { byteSourceFromArray } from '../../base/byte-source.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { extractIfArchive } from './archive.ts'
import { TarReader } from './tar.ts'

/**
 * Archives made with GNU `tar -S`, each of one file: 30 runs of 5000 bytes, 100,000 bytes apart, and a hole at the end.
 */
const FIXTURES = new URL('../../../tests/fixtures/tar/', import.meta.url)

it.each(readdirSync(FIXTURES))('extracts the same sparse file from %s', (name) => {
  const files = extractIfArchive(name, byteSourceFromArray(readFileSync(new URL(name, FIXTURES))))
  const [file] = files.ok ? files.value : []
  expect(file).toMatchObject({ path: 'holes.db', source: { size: 3_500_000 } })
  const read = (from: number, to: number): string =>
    decodeUtf8(file?.source.read(from, to) ?? new Uint8Array(0))
  for (let i = 0; i < 30; i++) {
    const text = String(i).padStart(2, '0')
    expect(read(i * 100_000, i * 100_000 + 5000)).toBe(text.repeat(2500))
    expect(read(i * 100_000 + 8192, (i + 1) * 100_000)).toMatch(/^\0+$/)
  }
})

it('gives up on a sparse map that never ends', () => {
  const header = Buffer.alloc(512).fill(' ', 148, 156).fill('S', 156, 157).fill(1, 482, 483)
  const checksum = header.reduce((sum, byte) => sum + byte)
  header.write(`${checksum.toString(8)}\0`, 148)
  const extension = Buffer.alloc(512, '1'.padEnd(12, '\0'))
  const reader = new TarReader()
  reader.feed(header)
  reader.feed(extension)
  expect(reader.problem).toBeNull()
  for (let i = 0; i < 5000; i++) reader.feed(extension)
  expect(reader.problem).toBe('bad-archive')
})
