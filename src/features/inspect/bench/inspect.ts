import { closeSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { concatBytes, EMPTY_BYTES, encodeUtf8 } from '../../../base/bytes.ts'
import { crc32c } from '../../../base/crc32c.ts'
import { id64 } from '../../../base/id64.ts'
import { openFileByteSource } from '../../../node/cli/file-source.ts'
import { openDataDirs } from '../worker/analysis/inspect.ts'
import { encodeWalFrame } from '../../../etcd/wal/frame.ts'
import { scanWalSegment } from '../../../etcd/wal/scan.ts'
import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest, createPutRequest } from '../../../model/pb/etcdserverpb.ts'
import { decodeEntry, encodeEntry } from '../../../model/pb/raftpb-codec.ts'
import type { WalRecord } from '../../../model/pb/walpb.ts'
import type { BenchResult } from '../../../../bench/engine.ts'
import { createLargeBoltFile } from './data/large-db.ts'

const WAL_BYTES = 64e6
/** Size of the benchmark db, in pages of 4096 bytes. */
const DB_PAGES = 131_072
const VALUE = encodeUtf8('x'.repeat(1000))

/** Measures how fast the inspector reads a large WAL segment and a large db file. */
export function run(): Promise<BenchResult[]> {
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-bench-'))
  const open: number[] = []
  try {
    return Promise.resolve([...db(), ...wal(dir, open)])
  } finally {
    for (const file of open) closeSync(file)
    rmSync(dir, { recursive: true, force: true })
  }
}

function wal(dir: string, open: number[]): BenchResult[] {
  const path = join(dir, '0000000000000000-0000000000000000.wal')
  let bytes = EMPTY_BYTES
  const written = cpuSeconds(() => (bytes = walBytes()))
  writeFileSync(path, bytes)
  const read = cpuSeconds(() => {
    const { records } = scanWalSegment(bytes, 0, true)
    for (const { record } of records) {
      if (record.type === 'entry' && !decodeEntry(record.data ?? EMPTY_BYTES).ok)
        throw new Error('it decodes')
    }
  })
  const summed = cpuSeconds(() => crc32c(bytes))
  const megabytes = bytes.length / 1e6
  return [
    {
      name: 'inspect 64 MB of WAL, puts of 1 kB',
      value: measureInspect(path, open),
      unit: 'CPU s',
      max: 1.5,
    },
    { name: 'WAL records and entries encoded', value: megabytes / written, unit: 'MB / CPU s' },
    { name: 'WAL records and entries decoded', value: megabytes / read, unit: 'MB / CPU s' },
    { name: 'CRC-32C', value: megabytes / summed, unit: 'MB / CPU s' },
  ]
}

/** Measures the extra memory and the CPU time needed to inspect a db that is too large to load into memory. */
function db(): BenchResult[] {
  const source = createLargeBoltFile(DB_PAGES)
  let readCount = 0
  let max = 0
  const baseline = memory()
  const read = (from: number, to: number): Uint8Array => {
    if (readCount++ % 500 === 0) max = Math.max(max, memory())
    return source.read(from, to)
  }
  const elapsed = cpuSeconds(() => {
    const opened = openDataDirs([{ path: 'member/snap/db', source: { size: source.size, read } }])
    if (!opened.ok || opened.value.members[0]?.db?.ok !== true) throw new Error('the db can be inspected')
  })
  const megabytes = source.size / 1e6
  return [
    {
      name: `inspect a db of ${Math.round(megabytes)} MB: extra memory`,
      value: (max - baseline) / 1e6,
      unit: 'MB',
      max: 256,
    },
    { name: 'the same, for 64 MB of it', value: (elapsed * 64) / megabytes, unit: 'CPU s', max: 1.5 },
  ]
}

/** Returns the bytes used by the heap and by buffers, including uncollected garbage. */
function memory(): number {
  const { heapUsed, external } = process.memoryUsage()
  return heapUsed + external
}

/** Builds a full 64 MB WAL segment of put entries. */
function walBytes(): Uint8Array {
  let crc = 0
  const frames: Uint8Array[] = []
  const add = (type: WalRecord['type'], data: Uint8Array | null): number => {
    crc = crc32c(data ?? new Uint8Array(0), crc)
    const frame = encodeWalFrame({ type, crc, data })
    frames.push(frame)
    return frame.length
  }
  for (let index = 1, bytes = add('crc', null); bytes < WAL_BYTES; index++) {
    const put = createPutRequest(encodeUtf8(`key/${index % 5000}`), VALUE)
    const data = encodeInternalRaftRequest(createInternalRaftRequest(id64(index), { put }))
    bytes += add('entry', encodeEntry({ type: 'EntryNormal', term: 2, index, data }))
  }
  return concatBytes(frames)
}

/** Returns the CPU seconds needed to inspect one file. CPU time is unaffected by other load on the machine. */
function measureInspect(path: string, open: number[]): number {
  const source = openFileByteSource(path, open)
  return cpuSeconds(() => {
    const opened = openDataDirs([{ path, source }])
    if (!opened.ok || opened.value.members.length !== 1) throw new Error('the file can be inspected')
  })
}

function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1e6
}
