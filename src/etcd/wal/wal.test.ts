import { describe, expect, test } from 'vitest'
import { encodeUtf8 } from '../../base/bytes.ts'
import { id64, ID_NONE, parseId64 } from '../../base/id64.ts'
import type { Entry, HardState } from '../pb/raftpb.ts'
import { encodeWalMetadata } from '../pb/walpb.ts'
import { Disk } from '../disk/disk.ts'
import { purgeOldFiles } from '../disk/purge.ts'
import { listWalSegments } from './segments.ts'
import { WalRecordIndex } from './record-index.ts'
import { validSnapshotEntries } from './read-all.ts'
import { type OpenedWal, Wal } from './wal.ts'

const METADATA = encodeWalMetadata({ nodeId: id64(0xa1), clusterId: id64(0xc0ffee) })
const FIRST = 'member/wal/0000000000000000-0000000000000000.wal'

const entry = (index: number, data = `entry ${index}`, term = 1): Entry => ({
  type: 'EntryNormal',
  term,
  index,
  data: encodeUtf8(data),
})
const state = (term: number, commit: number, vote = ID_NONE): HardState => ({ term, vote, commit })

const isSegment = (path: string): boolean => path.endsWith('.wal')

function segmentNames(disk: Disk): string[] {
  return listWalSegments(disk).map(({ path }) => path.slice('member/wal/'.length))
}

function reopened(disk: Disk, segmentBytes?: number): OpenedWal {
  const opened = Wal.open(disk, undefined, segmentBytes)
  if (!opened.ok) throw new Error(opened.error.error)
  return opened.value
}

test('a new WAL starts with the same bytes as a real one', () => {
  const disk = new Disk()
  const ids = { nodeId: parseId64('84ae2710156b8f5a')!, clusterId: parseId64('ceac85cff1496bec')! }
  Wal.create(disk, encodeWalMetadata(ids))
  const real =
    '0400000000000084 0804100000000000' +
    '2000000000000000 0801109bcc8bde0a1a1608da9eaeab81e289d7840110ecd7a58affb9a1d6ce01' +
    '0e00000000000082 080510d5d481c0091a04080010000000'
  expect(Buffer.from(disk.read(FIRST)).toString('hex')).toBe(real.replaceAll(' ', ''))
  expect(disk.list()).toEqual([
    { path: 'member/wal/0.tmp', bytes: 0, size: 64_000_000, durableBytes: 0 },
    { path: FIRST, bytes: 80, size: 64_000_000, durableBytes: 80 },
  ])
})

test('saved entries and hard state are read back', () => {
  const disk = new Disk()
  const wal = Wal.create(disk, METADATA)
  wal.save(state(1, 0, id64(0xa1)), [entry(1), entry(2)])
  wal.save(state(1, 2, id64(0xa1)), [])
  const { metadata, hardState, entries, repaired } = reopened(disk)
  expect(metadata).toEqual(METADATA)
  expect(hardState).toEqual(state(1, 2, id64(0xa1)))
  expect(entries).toEqual([entry(1), entry(2)])
  expect(repaired).toBeNull()
})

test('overwriting an index replaces that entry and drops the ones after it', () => {
  const disk = new Disk()
  const wal = Wal.create(disk, METADATA)
  wal.save(state(1, 0), [entry(1), entry(2), entry(3)])
  wal.save(state(2, 0), [entry(2, 'another', 2)])
  expect(reopened(disk).entries).toEqual([entry(1), entry(2, 'another', 2)])
})

test('a reopened WAL appends where it left off', () => {
  const disk = new Disk()
  Wal.create(disk, METADATA).save(state(1, 0), [entry(1)])
  reopened(disk).wal.save(state(1, 1), [entry(2)])
  expect(reopened(disk).entries).toEqual([entry(1), entry(2)])
  expect(reopened(disk).hardState).toEqual(state(1, 1))
})

describe('mustSync', () => {
  test('is true for entries, a new term or a vote, but not for a commit index alone or an empty save', () => {
    const wal = Wal.create(new Disk(), METADATA)
    expect(wal.save(null, [entry(1)]).mustSync).toBe(true)
    expect(wal.save(state(1, 0), []).mustSync).toBe(true)
    expect(wal.save(state(1, 0, id64(0xa1)), []).mustSync).toBe(true)
    expect(wal.save(state(1, 1, id64(0xa1)), [])).toMatchObject({ mustSync: false, bytes: 24 + 8 })
    expect(wal.save(null, [])).toEqual({ bytes: 0, mustSync: false, cut: false })
    expect(wal.save(state(0, 0), [])).toEqual({ bytes: 0, mustSync: false, cut: false })
  })

  test('a crash before the sync loses the save, and a crash after it does not', () => {
    const disk = new Disk()
    const wal = Wal.create(disk, METADATA)
    wal.save(state(1, 0), [entry(1)])
    wal.sync()
    wal.save(state(2, 0), [entry(2)])
    const lost = disk.clone()
    expect(lost.crash().lostBytes).toBeGreaterThan(0)
    expect(lost.fileLength(FIRST)).toBeLessThan(disk.fileLength(FIRST))
    expect(reopened(lost).entries).toEqual([entry(1)])
    expect(reopened(lost).hardState).toEqual(state(1, 0))
    wal.sync()
    expect(disk.crash()).toEqual({ lostBytes: 0, shrankBy: 0 })
    expect(reopened(disk).entries).toEqual([entry(1), entry(2)])
  })
})

describe('a torn tail', () => {
  function torn(surviving: number): { disk: Disk; before: Uint8Array } {
    const disk = new Disk()
    const wal = Wal.create(disk, METADATA)
    wal.save(state(1, 0), [entry(1)])
    wal.sync()
    wal.save(null, [entry(2), entry(3, 'x'.repeat(2000))])
    disk.crash([{ path: FIRST, bytes: surviving }])
    return { disk, before: disk.read(FIRST) }
  }

  test('is truncated after the last complete record, and the original is kept as .broken', () => {
    const { disk, before } = torn(100)
    const { entries, repaired } = reopened(disk)
    expect(entries).toEqual([entry(1), entry(2)])
    expect(repaired).toEqual({ path: FIRST, lostBytes: before.length - disk.fileLength(FIRST) })
    expect(disk.read(`${FIRST}.broken`)).toEqual(before)
    expect(reopened(disk)).toMatchObject({ repaired: null, entries })
  })

  test('can end inside a length field', () => {
    const { disk } = torn(3)
    expect(reopened(disk).entries).toEqual([entry(1)])
  })

  test('can be a record with an all-zero sector', () => {
    const { disk, before } = torn(5000)
    const zeroed = before.slice()
    zeroed.fill(0, before.length - 600)
    disk.truncate(FIRST, 0)
    disk.append(FIRST, zeroed)
    expect(reopened(disk)).toMatchObject({ entries: [entry(1), entry(2)], repaired: { path: FIRST } })
  })
})

test('a power loss at any byte, even during a segment cut, loses no synced entry and adds no spurious one', () => {
  const disk = new Disk()
  const wal = Wal.create(disk, METADATA, 600)
  let synced = 0
  let tried = 0
  for (let i = 1; i <= 24; i++) {
    // Make the preallocated file's name durable.
    disk.fsyncDir()
    wal.save(state(1, i), [entry(2 * i - 1), entry(2 * i, 'x'.repeat(i))])
    for (const { path, bytes, durableBytes } of disk.list(isSegment)) {
      for (let surviving = 0; surviving <= bytes - durableBytes; surviving++) {
        const torn = disk.clone()
        torn.crash([{ path, bytes: surviving }])
        const { wal: repairedWal, entries, hardState } = reopened(torn, 600)
        expect(entries.length).toBeGreaterThanOrEqual(synced)
        expect(entries.map(({ index }) => index)).toEqual(entries.map((_, k) => k + 1))
        expect(entries.length).toBeLessThanOrEqual(2 * i)
        expect(hardState.commit).toBeGreaterThanOrEqual(synced / 2)
        tried++
        if (surviving % 16 > 0) continue
        // Leftovers from the interrupted write must not affect later writes.
        const more = Array.from({ length: 6 }, (_, k) => entry(entries.length + k + 1, 'y'.repeat(200)))
        for (const one of more) {
          repairedWal.save(null, [one])
          repairedWal.sync()
        }
        torn.crash()
        expect(reopened(torn).entries).toEqual([...entries, ...more])
      }
    }
    wal.sync()
    synced = 2 * i
  }
  expect(listWalSegments(disk).length).toBeGreaterThan(3)
  expect(tried).toBeGreaterThan(2500)
})

describe('opening a corrupt WAL fails', () => {
  function saved(...entries: Entry[]): Disk {
    const disk = new Disk()
    Wal.create(disk, METADATA).save(state(1, 0), entries)
    return disk
  }

  test('on a flipped bit in the middle', () => {
    const disk = saved(entry(1), entry(2))
    disk.flipBit(FIRST, 72 + 8 + 20, 0)
    expect(Wal.open(disk)).toEqual({ ok: false, error: { at: 'read', error: 'walpb: crc mismatch' } })
  })

  test('on a gap in the entry indexes', () => {
    expect(Wal.open(saved(entry(1), entry(3)))).toEqual({
      ok: false,
      error: { at: 'read', error: 'wal: slice bounds out of range' },
    })
  })

  test('on a missing file or an oversized frame', () => {
    expect(Wal.open(new Disk())).toEqual({ ok: false, error: { at: 'open', error: 'wal: file not found' } })
    const disk = saved(entry(1))
    disk.append(FIRST, Uint8Array.of(0, 0, 0, 1, 0, 0, 0, 0))
    expect(Wal.open(disk)).toEqual({
      ok: false,
      error: { at: 'read', error: 'wal: max entry size limit exceeded' },
    })
  })

  test('on a snapshot term mismatch', () => {
    expect(Wal.open(saved(entry(1)), { index: 0, term: 5 })).toEqual({
      ok: false,
      error: { at: 'read', error: 'wal: snapshot mismatch' },
    })
  })
})

describe('cutting a segment', () => {
  /**
   * Builds a WAL with the parameters that were verified against etcd's own package: 152 bytes per save and 4096-byte
   * segments.
   */
  function cutLog(saves: number): { disk: Disk; wal: Wal; cuts: number[] } {
    const disk = new Disk()
    const wal = Wal.create(disk, encodeUtf8('meta'), 4096)
    const cuts: number[] = []
    for (let i = 1; i <= saves; i++) {
      const { cut, mustSync } = wal.save(state(1, i), [entry(i, 'x'.repeat(98))])
      if (cut) cuts.push(i)
      if (mustSync) wal.sync()
    }
    return { disk, wal, cuts }
  }

  test('happens one save after the save that exceeded the segment size', () => {
    expect(cutLog(27).wal.bytes()).toBe(4168)
    const { disk, wal, cuts } = cutLog(30)
    expect(disk.paths()).toEqual([
      FIRST,
      'member/wal/0000000000000001-000000000000001d.wal',
      'member/wal/1.tmp',
    ])
    expect(cuts).toEqual([28])
    expect(wal.tailPath()).toContain('0000000000000001-')
    expect(wal.bytes()).toBe(disk.list().reduce((sum, { bytes }) => sum + bytes, 0))
    expect(disk.list().map(({ size }) => size)).toEqual([4320, 4096, 4096])
  })

  test('preserves all entries across both segments', () => {
    const { disk } = cutLog(30)
    expect(reopened(disk).entries.length).toBe(30)
    expect(reopened(disk).hardState).toEqual(state(1, 30))
  })

  test('is lost along with its save if it was not synced', () => {
    const { disk, wal } = cutLog(27)
    expect(wal.save(state(1, 28), [entry(28)])).toMatchObject({ cut: true, mustSync: true })
    disk.crash()
    expect(disk.paths()).toEqual([FIRST])
    expect(reopened(disk).entries.length).toBe(27)
  })

  test('names the new segment by its sequence number and next index', () => {
    const disk = new Disk()
    const wal = Wal.create(disk, METADATA, 1)
    const cutAt = (from: number, to: number): void => {
      wal.save(
        state(1, to),
        Array.from({ length: to - from + 1 }, (_, i) => entry(from + i)),
      )
      wal.sync()
    }
    cutAt(0x01, 0x20)
    cutAt(0x21, 0x30)
    expect(segmentNames(disk)).toEqual([
      '0000000000000000-0000000000000000.wal',
      '0000000000000001-0000000000000021.wal',
      '0000000000000002-0000000000000031.wal',
    ])
  })

  test('lets a purge remove only the segments that a snapshot covers', () => {
    const { disk, wal } = cutLog(130)
    expect(segmentNames(disk).map((name) => Number.parseInt(name.slice(17, 33), 16))).toEqual([
      0, 29, 57, 85, 113,
    ])
    wal.saveSnapshot(90, 1)
    wal.sync()
    expect(purgeOldFiles(disk, isSegment, 1, (path) => wal.isLocked(path))).toEqual([])
    wal.releaseLockTo(90)
    const purged = purgeOldFiles(disk, isSegment, 1, (path) => wal.isLocked(path))
    expect(purged.length).toBe(3)
    expect(segmentNames(disk).map((name) => name.slice(0, 16))).toEqual([
      '0000000000000003',
      '0000000000000004',
    ])
    const opened = Wal.open(disk, { index: 90, term: 1 }, 4096)
    expect(opened.ok && opened.value.entries.map(({ index }) => index)).toEqual(
      Array.from({ length: 40 }, (_, i) => 91 + i),
    )
    expect(validSnapshotEntries(new WalRecordIndex(disk))).toEqual({
      ok: true,
      value: [{ index: 90, term: 1, confState: null }],
    })
  })

  test.each([
    [0, [0, 29, 57, 85, 113]],
    [60, [57, 85, 113]],
    [120, [113]],
  ])('a WAL reopened at index %i protects the segments that it needs from a purge', (index, kept) => {
    const { disk, wal } = cutLog(130)
    if (index > 0) wal.saveSnapshot(index, 1)
    wal.close()
    const opened = Wal.open(disk, index > 0 ? { index, term: 1 } : undefined, 4096)
    if (!opened.ok) throw new Error(opened.error.error)
    purgeOldFiles(disk, isSegment, 1, (path) => opened.value.wal.isLocked(path))
    expect(listWalSegments(disk).map((segment) => segment.index)).toEqual(kept)
  })

  test('releaseLockTo keeps the last segment that starts before the index', () => {
    const { wal, disk } = cutLog(60)
    wal.releaseLockTo(29)
    const [first, second] = listWalSegments(disk)
    expect([wal.isLocked(first!.path), wal.isLocked(second!.path)]).toEqual([true, true])
    wal.releaseLockTo(30)
    expect([wal.isLocked(first!.path), wal.isLocked(second!.path)]).toEqual([false, true])
  })

  test('a clean shutdown leaves no preallocated file', () => {
    const { disk, wal } = cutLog(30)
    wal.close()
    expect(disk.paths().filter((path) => path.endsWith('.tmp'))).toEqual([])
    expect(disk.crash()).toEqual({ lostBytes: 0, shrankBy: 0 })
    expect(reopened(disk).entries.length).toBe(30)
  })

  test('a missing or corrupt segment fails the open', () => {
    const { disk, wal } = cutLog(90)
    expect(listWalSegments(disk).length).toBeGreaterThan(3)
    const missing = disk.clone()
    missing.remove(listWalSegments(disk)[1]!.path)
    expect(Wal.open(missing)).toEqual({ ok: false, error: { at: 'open', error: 'wal: file not found' } })
    const tail = disk.read(wal.tailPath()).slice()
    tail[10]! ^= 1
    disk.truncate(wal.tailPath(), 0)
    disk.append(wal.tailPath(), tail)
    expect(Wal.open(disk).ok).toBe(false)
  })
})

test('a clone is independent of the original', () => {
  const disk = new Disk()
  const wal = Wal.create(disk, METADATA)
  wal.save(state(1, 0), [entry(1)])
  const otherDisk = disk.clone()
  const other = wal.clone(otherDisk)
  other.save(null, [entry(2, 'of the clone')])
  wal.save(null, [entry(2), entry(3)])
  expect(reopened(otherDisk).entries).toEqual([entry(1), entry(2, 'of the clone')])
  expect(reopened(disk).entries).toEqual([entry(1), entry(2), entry(3)])
})
