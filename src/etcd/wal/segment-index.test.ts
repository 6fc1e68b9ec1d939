import { expect, test } from 'vitest'

import { defined } from '../../base/assert.ts'
import { encodeUtf8 } from '../../base/bytes.ts'
import { id64 } from '../../base/id64.ts'
import { encodeWalMetadata } from '../pb/walpb.ts'
import { Disk } from '../disk/disk.ts'
import type { DiskFile } from '../disk/disk-file.ts'
import { scanWalSegment } from './scan.ts'
import { indexWalSegment } from './segment-index.ts'
import { Wal } from './wal.ts'

const METADATA = encodeWalMetadata({ nodeId: id64(1), clusterId: id64(2) })

function walWithEntries(entries: number): { disk: Disk; wal: Wal; appendEntry: (index: number) => void } {
  const disk = new Disk()
  const wal = Wal.create(disk, METADATA)
  const appendEntry = (index: number): void => {
    wal.save(null, [{ type: 'EntryNormal', term: 3, index, data: encodeUtf8('x'.repeat(100)) }])
    wal.sync()
  }
  for (let i = 1; i <= entries; i++) appendEntry(i)
  return { disk, wal, appendEntry }
}

const file = (disk: Disk, wal: Wal): DiskFile => defined(disk.plainFile(wal.tailPath()), 'a log is plain')

test('reindexing a grown segment reuses the known records and equals a fresh index', () => {
  const { disk, wal, appendEntry } = walWithEntries(200)
  const first = indexWalSegment(file(disk, wal), 0, true, null)
  for (let i = 201; i <= 230; i++) appendEntry(i)
  const second = indexWalSegment(file(disk, wal), 0, true, first)
  expect(second.records[0]).toBe(first.records[0])
  expect(second).toEqual(indexWalSegment(file(disk, wal), 0, true, null))
  expect(second.records.at(-1)).toMatchObject({ type: 'entry', index: 230, term: 3 })
  expect(second.records.length).toBe(scanWalSegment(disk.read(wal.tailPath()), 0, true).records.length)
})

test('reindexing detects bit rot in known records, but not in an undamaged clone', () => {
  const { disk, wal } = walWithEntries(200)
  const first = indexWalSegment(file(disk, wal), 0, true, null)
  const record = defined(first.records[100], 'a record in the middle')
  const clone = disk.clone()
  disk.flipBit(wal.tailPath(), record.offset + 30, 3)
  const after = indexWalSegment(file(disk, wal), 0, true, first)
  expect(after.end).toEqual({ kind: 'corrupt', error: 'walpb: crc mismatch' })
  expect(after.validBytes).toBe(record.offset)
  expect(after.records.length).toBe(100)
  expect(indexWalSegment(file(clone, wal), 0, true, after)).toEqual(first)
})

test('reindexing an earlier version of a segment drops the later records', () => {
  const { disk, wal, appendEntry } = walWithEntries(50)
  const before = disk.clone()
  appendEntry(51)
  const longer = indexWalSegment(file(disk, wal), 0, true, null)
  const shorter = indexWalSegment(file(before, wal), 0, true, longer)
  expect(shorter.records.length).toBe(longer.records.length - 1)
  expect(shorter).toEqual(indexWalSegment(file(before, wal), 0, true, null))
})
