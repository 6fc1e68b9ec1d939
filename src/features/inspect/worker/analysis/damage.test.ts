import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

import { Rng } from '../../../../base/rng.ts'
import { formatFatalLogLine } from '../../../../model/releases/fatal-log-line.ts'
import { Disk } from '../../../../etcd/disk/disk.ts'
import { recoverFromDisk } from '../../../../etcd/server/start/recover.ts'
import { DEFAULT_WAL_SEGMENT_BYTES } from '../../../../etcd/wal/wal.ts'
import { type DataDirFile, createDataDirFile } from '../../../../etcd/datadir/data-file.ts'
import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { inspectDataDirs } from './inspect.ts'
import type { Json } from '../../model/big-json.ts'
import { getReleaseBehavior } from '../../../../model/releases/releases.ts'

const WAL = 'member/wal/0000000000000000-0000000000000000.wal'

/** Loads a sample data directory, dropping the WAL's preallocated zeros. */
function sample(name: string): Map<string, Uint8Array> {
  const url = new URL(`../../../../../tests/fixtures/datadir/${name}.tar.gz`, import.meta.url)
  const files = extractIfArchive(name, byteSourceFromArray(readFileSync(url)))
  if (!files.ok) throw new Error(files.error)
  return new Map(
    files.value.map(({ path, source }) => [
      path.slice(path.indexOf('/') + 1),
      source.read(0, path.endsWith('.wal') ? 32_768 : source.size),
    ]),
  )
}

const SOLO = sample('a-single')
const WITH_SNAPSHOTS = sample('c-snapshots')
const LAST_RECORD = 5472
const A_MIDDLE_RECORD = 2900

function verdict(files: Map<string, Uint8Array>): { readonly [name: string]: Json } {
  const list = [...files].map(([path, bytes]): DataDirFile => createDataDirFile(path, bytes))
  const result = inspectDataDirs(list)
  if (!result.ok) throw new Error(result.error)
  return result.value.verdict as { readonly [name: string]: Json }
}

function withChangedFile(
  files: ReadonlyMap<string, Uint8Array>,
  path: string,
  change: (bytes: Uint8Array) => Uint8Array,
): Map<string, Uint8Array> {
  const copy = new Map(files)
  copy.set(path, change((copy.get(path) ?? new Uint8Array(0)).slice()))
  return copy
}

function toDisk(files: ReadonlyMap<string, Uint8Array>): Disk {
  const disk = new Disk()
  for (const [path, bytes] of files) {
    disk.create(path)
    disk.append(path, bytes)
    disk.fsync(path)
  }
  return disk
}

const flip = (offset: number) => (bytes: Uint8Array) => {
  bytes[offset] = (bytes[offset] ?? 0) ^ 0x40
  return bytes
}

describe('a corrupt data directory', () => {
  it('fails to boot on an unknown WAL record type, and reports the type number', () => {
    const files = withChangedFile(SOLO, WAL, (bytes) => {
      // The snapshot record follows the CRC and metadata records. Its second byte is its type.
      expect(bytes[56 + 9]).toBe(5)
      bytes[56 + 9] = 9
      return bytes
    })
    expect(verdict(files).fatal).toBe('failed to read WAL, cannot be repaired: unexpected block type 9')
  })

  it('boots after repairing a torn final WAL record', () => {
    const files = withChangedFile(SOLO, WAL, (bytes) => bytes.slice(0, LAST_RECORD + 12))
    expect(verdict(files)).toMatchObject({ boots: true, repaired: true, fatal: null })
  })

  it('fails to boot with a CRC mismatch when a byte in a WAL record is flipped', () => {
    expect(verdict(withChangedFile(SOLO, WAL, flip(A_MIDDLE_RECORD)))).toMatchObject({
      boots: false,
      repaired: false,
      fatal: 'walpb: crc mismatch',
      after_boot: null,
    })
  })

  it('fails to boot when it has a snapshot but neither a db nor a received .snap.db file', () => {
    const files = new Map(WITH_SNAPSHOTS)
    files.delete('member/snap/db')
    expect(verdict(files)).toMatchObject({
      boots: false,
      fatal:
        "failed to recover v3 backend from snapshot: failed to find database snapshot file (snap: snapshot file doesn't exist)",
    })
  })

  it('boots from the previous snapshot when the newest one is corrupt', () => {
    const healthy = verdict(WITH_SNAPSHOTS)
    const files = withChangedFile(
      WITH_SNAPSHOTS,
      'member/snap/0000000000000002-000000000000004d.snap',
      flip(300),
    )
    expect(verdict(files)).toMatchObject({ boots: true, after_boot: healthy.after_boot })
  })

  it('fails to boot when the WAL starts after the required index', () => {
    const files = new Map(SOLO)
    files.set('member/wal/0000000000000000-0000000000000009.wal', SOLO.get(WAL) ?? new Uint8Array(0))
    files.delete(WAL)
    expect(verdict(files)).toMatchObject({ boots: false, fatal: 'failed to open WAL: wal: file not found' })
  })

  it('gets the same verdict as a server booting from that disk, whichever bytes are changed', () => {
    const rng = Rng.fromSeed(20)
    const seen = new Set<Json>()
    for (let i = 0; i < 250; i++) {
      const source = i % 2 === 0 ? SOLO : WITH_SNAPSHOTS
      const paths = [...source.keys()]
      const path = paths[rng.below(paths.length)] ?? WAL
      const files = withChangedFile(source, path, (bytes) => {
        const end = path.endsWith('.wal') ? 6000 : bytes.length
        for (let k = rng.below(3); k >= 0; k--) bytes[rng.below(end)] = rng.below(256)
        return rng.below(5) === 0 ? bytes.slice(0, rng.below(bytes.length)) : bytes
      })
      const fatal = verdict(files).fatal ?? null
      const started = recoverFromDisk(toDisk(files), getReleaseBehavior('3.4'), DEFAULT_WAL_SEGMENT_BYTES)
      expect(fatal).toBe(started.ok ? null : formatFatalLogLine(started.error, '3.4'))
      seen.add(fatal)
    }
    expect(seen.size).toBeGreaterThan(3)
  })
})

describe('an archive', () => {
  it('that is truncated is rejected with an error message', () => {
    const url = new URL('../../../../../tests/fixtures/datadir/a-single.tar.gz', import.meta.url)
    const bytes = new Uint8Array(readFileSync(url)).slice(0, 30_000)
    const files = extractIfArchive('cut', byteSourceFromArray(bytes))
    expect(files.ok ? 'read' : files.error).toMatch(/archive/)
  })
})
