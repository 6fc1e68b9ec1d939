import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { LazyDbFileContent } from './content-file.ts'
import { Disk } from './disk.ts'
import { caseCount } from '../../../tests/support/scale.ts'

function withFile(text = 'first'): Disk {
  const disk = new Disk()
  disk.create('a')
  disk.append('a', encodeUtf8(text))
  return disk
}

const read = (disk: Disk, path: string): string => decodeUtf8(disk.read(path))

describe('a crash', () => {
  test('loses bytes that were written but not synced', () => {
    const disk = withFile()
    disk.fsync('a')
    disk.append('a', encodeUtf8(' second'))
    expect(read(disk, 'a')).toBe('first second')
    expect(disk.list()).toEqual([{ path: 'a', bytes: 12, size: 12, durableBytes: 5 }])
    expect(disk.crash()).toEqual({ lostBytes: 7, shrankBy: 7 })
    expect(read(disk, 'a')).toBe('first')
  })

  test('loses a file whose directory entry was never synced', () => {
    const disk = withFile()
    expect(disk.list()[0]?.durableBytes).toBe(0)
    expect(disk.crash()).toEqual({ lostBytes: 5, shrankBy: 5 })
    expect(disk.list()).toEqual([])
  })

  test('keeps only the prefix that a partial fsync covered', () => {
    const disk = withFile()
    disk.append('a', encodeUtf8(' second'))
    disk.fsync('a', 5)
    disk.crash()
    expect(read(disk, 'a')).toBe('first')
  })

  test('may leave a torn write', () => {
    const disk = withFile()
    disk.fsync('a')
    disk.append('a', encodeUtf8(' second'))
    expect(disk.crash([{ path: 'a', bytes: 3 }])).toEqual({ lostBytes: 4, shrankBy: 4 })
    expect(read(disk, 'a')).toBe('first se')
  })

  test('counts lost bytes per file, so a file that reappears does not offset them', () => {
    const disk = withFile()
    disk.fsync('a')
    disk.create('b')
    disk.fsync('b')
    disk.append('b', encodeUtf8('lost'))
    disk.remove('a')
    expect(disk.crash()).toEqual({ lostBytes: 4, shrankBy: 0 })
    expect(read(disk, 'a')).toBe('first')
  })

  test('undoes a rename and a removal that were not synced', () => {
    const disk = withFile()
    disk.create('b')
    disk.append('b', encodeUtf8('other'))
    disk.fsyncDir()
    disk.fsync('a')
    disk.fsync('b')
    disk.rename('a', 'b')
    expect(read(disk, 'b')).toBe('first')
    disk.crash()
    expect([read(disk, 'a'), read(disk, 'b')]).toEqual(['first', 'other'])
    disk.remove('a')
    disk.crash()
    expect(disk.has('a')).toBe(true)
  })

  test('keeps a rename after an fsync of the file or the directory', () => {
    for (const sync of [(disk: Disk) => disk.fsync('b'), (disk: Disk) => disk.fsyncDir()]) {
      const disk = withFile()
      disk.fsync('a')
      disk.rename('a', 'b')
      sync(disk)
      disk.crash()
      expect(disk.list()).toEqual([{ path: 'b', bytes: 5, size: 5, durableBytes: 5 }])
    }
  })
})

test('a flipped bit affects only this disk and not its clones', () => {
  const disk = withFile('abc')
  const clone = disk.clone()
  disk.flipBit('a', 1, 0)
  expect([read(disk, 'a'), read(clone, 'a')]).toEqual(['acc', 'abc'])
})

describe('a file that is replaced by whole commits', () => {
  /** Builds content whose commit writes the whole file from the start. */
  const content = (text: string): LazyDbFileContent => {
    const bytes = encodeUtf8(text)
    const tornImage = (before: Uint8Array, count: number): Uint8Array =>
      concatBytes([bytes.subarray(0, count), before.subarray(count)])
    return { bytes: () => bytes, length: bytes.length, bytesWritten: bytes.length, tornImage }
  }

  test('is readable immediately, but reverts if a crash comes before its fsync', () => {
    const disk = new Disk()
    disk.replace('db', content('one'))
    disk.fsync('db')
    disk.replace('db', content('two'))
    expect(read(disk, 'db')).toBe('two')
    const synced = disk.clone()
    disk.crash()
    expect(read(disk, 'db')).toBe('one')
    synced.fsync('db')
    synced.crash()
    expect(read(synced, 'db')).toBe('two')
  })

  test("can be torn, leaving part of the commit's writes in the previous version", () => {
    const disk = new Disk()
    disk.replace('db', content('one'))
    disk.fsync('db')
    disk.replace('db', content('pages'))
    expect(disk.unsyncedBytes('db')).toBe(5)
    disk.crash([{ path: 'db', bytes: 2 }])
    expect(read(disk, 'db')).toBe('pae')
  })

  test('can suffer bit rot like any other file', () => {
    const disk = new Disk()
    disk.replace('db', content('abc'))
    disk.fsync('db')
    disk.flipBit('db', 1, 0)
    expect(read(disk, 'db')).toBe('acc')
    expect(disk.crash()).toEqual({ lostBytes: 0, shrankBy: 0 })
    expect(read(disk, 'db')).toBe('acc')
  })
})

test('preallocated space counts toward the listed size but is not read', () => {
  const disk = withFile('abc')
  disk.allocate('a', 4096)
  expect(disk.list()[0]).toMatchObject({ bytes: 3, size: 4096 })
  disk.append('a', encodeUtf8('d'))
  expect([read(disk, 'a'), disk.list()[0]?.size]).toEqual(['abcd', 4096])
  disk.allocate('a', 0)
  expect(disk.list()[0]?.size).toBe(4)
})

type Step =
  | { readonly kind: 'append'; readonly bytes: number }
  | { readonly kind: 'truncate'; readonly permille: number }
  | { readonly kind: 'fsync' | 'crash' | 'clone' }

interface Model {
  bytes: number[]
  durable: number
}

const steps: fc.Arbitrary<Step>[] = [
  fc.record({ kind: fc.constant('append'), bytes: fc.integer({ min: 1, max: 9000 }) }),
  fc.record({ kind: fc.constant('truncate'), permille: fc.integer({ min: 0, max: 1000 }) }),
  fc.record({ kind: fc.constantFrom('fsync', 'crash', 'clone') }),
]

test('any number of clones match a plain byte-array model', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(9), fc.oneof(...steps)), { maxLength: 25 }), (plan) => {
      const disk = withFile('')
      disk.fsync('a')
      const pairs: { disk: Disk; model: Model }[] = [{ disk, model: { bytes: [], durable: 0 } }]
      for (const [i, [pick, step]] of plan.entries()) {
        const { disk, model } = pairs[pick % pairs.length]!
        applyStep(disk, model, step, i)
        if (step.kind === 'clone') pairs.push({ disk: disk.clone(), model: structuredClone(model) })
      }
      for (const { disk, model } of pairs) {
        expect(Buffer.from(disk.read('a')).equals(Buffer.from(model.bytes))).toBe(true)
        expect(disk.list()).toMatchObject([{ bytes: model.bytes.length, durableBytes: model.durable }])
      }
    }),
    { numRuns: caseCount(60) },
  )
})

function applyStep(disk: Disk, model: Model, step: Step, seed: number): void {
  if (step.kind === 'append') {
    const bytes = Array.from({ length: step.bytes }, (_, k) => (seed * 31 + k) & 255)
    disk.append('a', Uint8Array.from(bytes))
    model.bytes = model.bytes.concat(bytes)
  } else if (step.kind === 'truncate') {
    const length = Math.floor((model.bytes.length * step.permille) / 1000)
    disk.truncate('a', length)
    model.bytes.length = length
    model.durable = Math.min(model.durable, length)
  } else if (step.kind === 'fsync') {
    disk.fsync('a')
    model.durable = model.bytes.length
  } else if (step.kind === 'crash') {
    disk.crash()
    model.bytes.length = model.durable
  }
}

test('a file is corrupt until its flipped bit is flipped back or truncated', () => {
  const disk = new Disk()
  disk.create('a')
  disk.append('a', new Uint8Array(4))
  const flip = () => disk.flipBit('a', 2, 0)
  const states = [flip, () => disk.fsync('a'), flip, flip, () => disk.truncate('a', 2)].map((change) => {
    change()
    return disk.plainFile('a')?.isCorrupt
  })
  expect(states).toEqual([true, true, false, true, false])
})
