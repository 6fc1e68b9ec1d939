import { expect, test } from 'vitest'
import { readDataDirFixture, readExpectedDataDir } from '../support/datadir.ts'
import { decodeUtf8 } from '../../src/base/bytes.ts'
import type { Result } from '../../src/base/result.ts'
import { decodeEntryPayload } from '../../src/etcd/pb/etcdserverpb-codec.ts'
import type { Compare, InternalRaftRequest, RequestOp } from '../../src/etcd/pb/etcdserverpb.ts'
import { decodeEntry } from '../../src/etcd/pb/raftpb-codec.ts'
import { scanWalSegment } from '../../src/etcd/wal/scan.ts'
import type { WriteTxn } from '../../src/etcd/mvcc/key-space.ts'
import { KvStore } from '../../src/etcd/mvcc/kv-store.ts'

/** Replaying real WALs must produce the same keys and hash that etcd 3.4.23 had. */
test.each(['a-single', 'b-three', 'c-snapshots', 'c2-two-segments'])(
  'replaying the WAL of %s yields the keys and hash that the real server had',
  (name) => {
    for (const [member, requests] of readRequests(name)) {
      const { db } = readExpectedDataDir(name).dirs[member]!
      const store = new KvStore()
      for (const request of requests) apply(store, request)
      expect(store.rev).toBe(db.current_revision)
      const { kvs } = store.range(Uint8Array.of(0), Uint8Array.of(0))
      expect(
        kvs.map(({ key, value, createRevision, modRevision, version }) => ({
          key: formatBytes(key),
          value: formatBytes(value),
          create_revision: createRevision,
          mod_revision: modRevision,
          version,
        })),
      ).toEqual(
        db.keys.map(({ key, value, create_revision, mod_revision, version }) => ({
          key,
          value,
          create_revision,
          mod_revision,
          version,
        })),
      )
      expect(store.hashKv()).toBe(db.hashkv)
    }
  },
)

/**
 * Returns each member's v3 requests in log order. In these fixtures every entry is committed and none is overwritten.
 */
function readRequests(name: string): Map<string, InternalRaftRequest[]> {
  const members = new Map<string, InternalRaftRequest[]>()
  const files = [...readDataDirFixture(name)]
    .filter(([path]) => path.endsWith('.wal'))
    .sort(([a], [b]) => (a < b ? -1 : 1))
  for (const [path, bytes] of files) {
    const member = path.slice(0, path.indexOf('/'))
    const requests = members.get(member) ?? []
    members.set(member, requests)
    for (const { record } of scanWalSegment(bytes, 0, true).records) {
      if (record.type !== 'entry') continue
      const entry = value(decodeEntry(record.data!))
      if (entry.type !== 'EntryNormal') continue
      const payload = value(decodeEntryPayload(entry.data))
      if (payload.kind === 'v3') requests.push(payload.request)
    }
  }
  return members
}

function apply(store: KvStore, { put, deleteRange, txn, compaction }: InternalRaftRequest): void {
  if (compaction !== undefined) expect(store.compact(compaction.revision)).toBeNull()
  store.write((write) => {
    if (put !== undefined) run(write, { kind: 'put', request: put })
    if (deleteRange !== undefined) run(write, { kind: 'deleteRange', request: deleteRange })
    if (txn === undefined) return
    const holds = txn.compare.every((compare) => evaluateCompare(write, compare))
    for (const op of holds ? txn.success : txn.failure) run(write, op)
  })
}

function run(write: WriteTxn, op: RequestOp): void {
  if (op.kind === 'put') write.put(op.request.key, op.request.value, op.request.lease)
  if (op.kind === 'deleteRange') write.deleteRange(op.request.key, op.request.rangeEnd)
}

/** Evaluates a txn comparison. Supports only what the fixtures use: a single key, with EQUAL or GREATER. */
function evaluateCompare(write: WriteTxn, { key, target, result }: Compare): boolean {
  const [kv] = write.range(key, null).kvs
  if (target.kind === 'VALUE') return kv !== undefined && decodeUtf8(kv.value) === decodeUtf8(target.value)
  const numbers = { VERSION: kv?.version, CREATE: kv?.createRevision, MOD: kv?.modRevision, LEASE: kv?.lease }
  const found = numbers[target.kind] ?? 0
  return result === 'GREATER' ? found > target.value : found === target.value
}

/** Formats bytes as the expected JSON does: as text, or as hex if there are control characters. */
function formatBytes(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes)
  const printable = Array.from(text).every(
    (character) => character >= ' ' && character !== '\u007f' && character !== '\ufffd',
  )
  return printable ? text : `0x${Buffer.from(bytes).toString('hex')}`
}

function value<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error)
  return result.value
}
