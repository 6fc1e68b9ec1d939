import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'

import { byteSourceFromArray } from '../../src/base/byte-source.ts'
import { encodeUtf8 } from '../../src/base/bytes.ts'
import { id64 } from '../../src/base/id64.ts'
import { extractIfArchive } from '../../src/etcd/datadir/archive.ts'
import { walSegmentUsedBytes } from '../../src/etcd/datadir/member-dirs.ts'
import { Disk } from '../../src/etcd/disk/disk.ts'
import { Membership } from '../../src/etcd/server/membership/membership.ts'
import { commitBackendChanges, createInitialBoltDb } from '../../src/etcd/server/storage/backend-changes.ts'
import { BackendImage } from '../../src/etcd/server/storage/backend-image.ts'
import { EMPTY_COMMITTED_BACKEND_STATE } from '../../src/etcd/server/storage/backend.ts'
import { KvStore } from '../../src/etcd/mvcc/kv-store.ts'
import { listWalSegments } from '../../src/etcd/wal/segments.ts'
import { Wal } from '../../src/etcd/wal/wal.ts'
import { encodeWalMetadata } from '../../src/etcd/pb/walpb.ts'
import { rotateColumns } from '../support/scale.ts'
import { runEtcdscopeCli } from './cli.ts'
import { readDataDirWithBothParsers, runPythonDataDirReader } from './independent-readers.mjs'
import { lowerProcessPriority, installBinaryOrSkip } from './install.ts'
import { CONFORMANCE_ETCD_RELEASES, systemBinary } from './programs.ts'

lowerProcessPriority()
beforeEach((context) => installBinaryOrSkip(context, systemBinary('python3')))
const scratch = mkdtempSync(join(tmpdir(), 'etcdscope-readers-'))
afterAll(() => rmSync(scratch, { recursive: true, force: true }))

/** Extracts a sample into a temporary directory, writing the WAL's preallocated zeros as sparse holes. */
function extractSample(sample: string): string {
  const archive = readFileSync(new URL(`../fixtures/datadir/${sample}.tar.gz`, import.meta.url))
  const files = extractIfArchive(sample, byteSourceFromArray(archive))
  if (!files.ok) throw new Error(files.error)
  const root = mkdtempSync(join(scratch, 'sample-'))
  for (const { path, source } of files.value) {
    const target = join(root, path)
    mkdirSync(dirname(target), { recursive: true })
    writeFileSync(target, source.read(0, path.endsWith('.wal') ? walSegmentUsedBytes(source) : source.size))
    truncateSync(target, source.size)
  }
  return root
}

/** Asserts that the Python readers and our parsers agree on these members under `root`. */
function expectAgreement(root: string, members: readonly string[]): void {
  for (const member of members) {
    const { theirs, ours } = readDataDirWithBothParsers(join(root, member))
    expect(ours).toEqual(theirs)
  }
}

test.each([
  ['a-single', ['solo']],
  ['b-three', ['m1', 'm2', 'm3']],
  ['c-snapshots', ['snappy']],
  ['c2-two-segments', ['segments']],
])('the readers and our parsers agree on the sample %s', (sample, members) => {
  expectAgreement(extractSample(sample), members)
})

test('the readers and our parsers agree on a torn tail and on a flipped byte', () => {
  for (const damage of ['torn', 'flipped']) {
    const root = extractSample('a-single')
    const path = join(root, 'solo/member/wal/0000000000000000-0000000000000000.wal')
    const wal = readFileSync(path)
    if (damage === 'torn') writeFileSync(path, wal.subarray(0, 5484))
    else {
      wal[2900] = (wal[2900] ?? 0) ^ 0x40
      writeFileSync(path, wal)
    }
    expectAgreement(root, ['solo'])
  }
})

const SMALL_LIMITS = ['snapshotCount=10', 'snapshotCatchUpEntries=5', 'walSegmentBytes=1500', 'maxWals=2']

const EXPORTS = [
  [
    'a cluster through an election, a truncation, a snapshot that was received, and changes of its members',
    `wait until leader
${puts(20)}transfer n1
wait 1s
partition n1 | n2 n3
etcdctl --endpoints=n1 put lost 1 &
wait 6s
heal
wait until healthy
crash n2
${puts(40)}restart n2
wait until healthy
wait 6s
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
start n4
wait until healthy
${puts(12)}etcdctl member remove $n3
wait 35s
${puts(5)}crash n1
`,
  ],
  [
    'one with leases, transactions, deletes, a compaction and an alarm',
    `wait until leader
etcdctl lease grant 600
printf 'ver("a") = "0"\\n\\nput a 1\\nput b 2\\n\\nput never x\\n' | etcdctl txn
${puts(20)}etcdctl del k3
etcdctl compaction 12
wait 2s
etcdctl put 键 "值 with spaces"
etcdctl put big ${'x'.repeat(30_000)}
etcdctl defrag
stop n1
`,
  ],
] as const

test.each(
  CONFORMANCE_ETCD_RELEASES.flatMap((release, row) =>
    rotateColumns(row, EXPORTS).map(([name, script]) => [release, name, script] as const),
  ),
)('the readers and our parsers agree on an export of etcd %s: %s', async (release, _, script) => {
  const root = mkdtempSync(join(scratch, 'export-'))
  const file = join(scratch, 'script')
  writeFileSync(file, script)
  const sets = [`release=${release}`, ...SMALL_LIMITS].flatMap((set) => ['--set', set])
  const out = await runEtcdscopeCli('export', '--script', file, ...sets, '--out', root, '--json')
  const { members } = JSON.parse(out) as { members: { name: string }[] }
  expect(members.length).toBeGreaterThanOrEqual(3)
  expectAgreement(
    root,
    members.map(({ name }) => name),
  )
})

test('waldump.py reads a log of several segments that the engine wrote', () => {
  const disk = new Disk()
  const wal = Wal.create(disk, encodeWalMetadata({ nodeId: id64(0xa1), clusterId: id64(0xc0ffee) }), 1000)
  for (let index = 1; index <= 40; index++) {
    wal.save({ term: 2, vote: id64(0xa1), commit: index }, [
      { type: 'EntryNormal', term: 2, index, data: encodeUtf8('') },
    ])
    wal.sync()
  }
  wal.saveSnapshot(40, 2)
  wal.sync()
  const dir = mkdtempSync(join(scratch, 'wal-'))
  for (const { path } of disk.list()) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), disk.read(path))
  }
  const { problem, files } = runPythonDataDirReader('waldump.py', dir) as {
    problem: unknown
    files: { records: { type: string; data: { Index?: number } | null }[] }[]
  }
  expect(problem).toBeNull()
  const records = files.flatMap((file) => file.records)
  const indexes = records.flatMap(({ type, data }) => (type === 'entry' ? [data?.Index] : []))
  expect(files.length).toBe(listWalSegments(disk).length)
  expect(files.length).toBeGreaterThan(1)
  expect(indexes).toEqual(Array.from({ length: 40 }, (_, i) => i + 1))
  expect(records.findLast(({ type }) => type === 'state')?.data).toEqual({ term: 2, vote: 'a1', commit: 40 })
  expect(records.at(-1)).toMatchObject({ type: 'snapshot', data: { index: 40, term: 2 } })
})

test('boltdump.py reads a compacted backend of several pages that the engine wrote', () => {
  const kv = new KvStore()
  for (let i = 0; i < 500; i++) kv.put(encodeUtf8(`k${i % 9}`), encodeUtf8(`v${i}`))
  kv.compact(300)
  const cluster = {
    membership: Membership.of([], []),
    clusterVersion: '3.4.0',
    storageVersion: null,
    downgrade: null,
  }
  const stored = {
    ...EMPTY_COMMITTED_BACKEND_STATE,
    ...cluster,
    kv: kv.clone(),
    consistentIndex: 7,
    raft: null,
  }
  const path = join(scratch, 'db')
  writeFileSync(
    path,
    new BackendImage(
      commitBackendChanges(createInitialBoltDb(), EMPTY_COMMITTED_BACKEND_STATE, stored),
      7,
    ).bytes(),
  )
  const { metas, buckets } = runPythonDataDirReader('boltdump.py', path) as {
    metas: unknown[]
    buckets: { name: string; rows: unknown[] }[]
  }
  const keys = buckets.find(({ name }) => name === 'key')
  expect(metas[0]).toMatchObject({ page: 0, ok: true })
  expect(keys).toMatchObject({ inline: false, count: [...kv.changes(0)].length })
  expect(keys?.rows.at(-1)).toMatchObject({ key: 'k4', create_revision: 6, mod_revision: 501 })
})

function puts(count: number): string {
  return Array.from({ length: count }, (_, i) => `etcdctl put k${i % 8} v${i}\n`).join('')
}
