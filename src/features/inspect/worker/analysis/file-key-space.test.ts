import fc from 'fast-check'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { encodeUtf8 } from '../../../../base/bytes.ts'
import { ID_NONE, id64 } from '../../../../base/id64.ts'
import {
  createDeleteRangeRequest,
  createInternalRaftRequest,
  type InternalRaftRequest,
  createPutRequest,
  type RequestOp,
} from '../../../../model/pb/etcdserverpb.ts'
import { revisionOnlyResponseHeader } from '../../../../model/pb/rpcpb.ts'
import { applyRequest, type StateMachine } from '../../../../etcd/server/apply-request.ts'
import { ClientApiState } from '../../../../etcd/server/rpc/api-state.ts'
import { readBackend } from '../../../../etcd/server/storage/backend-image.ts'
import { getReleaseBehavior } from '../../../../model/releases/releases.ts'
import { Lessor } from '../../../../etcd/lease/lessor.ts'
import { readDb } from '../../../../etcd/datadir/db-file.ts'
import { FileBackedKeySpace } from './file-key-space.ts'
import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { caseCount } from '../../../../../tests/support/scale.ts'

/** A db from a real etcd: 19 revisions, some deleted keys and one key attached to a lease. */
const DB = sampleDb()

const keys = fc.constantFrom('app/name', 'app/version', 'new', 'sess/1', 'sess/2').map(encodeUtf8)
const leases = fc.constantFrom(ID_NONE, ID_NONE, id64(7), id64(8))
const puts = fc
  .record({
    key: keys,
    value: fc.constantFrom('x', 'yy').map(encodeUtf8),
    lease: leases,
    ignoreValue: fc.boolean(),
  })
  .map(({ key, value, lease, ignoreValue }) => ({ ...createPutRequest(key, value), lease, ignoreValue }))
const deletes = fc
  .tuple(keys, fc.constantFrom('', '\0', 'b', 't').map(encodeUtf8))
  .map(([key, rangeEnd]) => ({ ...createDeleteRangeRequest(key), rangeEnd }))
const ops = fc.array(
  fc.oneof(
    puts.map((request): RequestOp => ({ kind: 'put', request })),
    deletes.map((request): RequestOp => ({ kind: 'deleteRange', request })),
  ),
  { maxLength: 3 },
)
const compares = fc.record({
  key: keys,
  rangeEnd: fc.constantFrom('', '\0').map(encodeUtf8),
  result: fc.constantFrom('EQUAL', 'GREATER', 'NOT_EQUAL'),
  target: fc.nat(3).map((value) => ({ kind: 'VERSION' as const, value })),
})
const requests: fc.Arbitrary<Partial<InternalRaftRequest>> = fc.oneof(
  { weight: 4, arbitrary: puts.map((put) => ({ put })) },
  { weight: 2, arbitrary: deletes.map((deleteRange) => ({ deleteRange })) },
  fc
    .record({ compare: fc.array(compares, { maxLength: 2 }), success: ops, failure: ops })
    .map((txn) => ({ txn })),
  fc.integer({ min: 1, max: 40 }).map((revision) => ({ compaction: { revision, physical: false } })),
  fc.constantFrom(id64(7), id64(8)).map((id) => ({ leaseGrant: { id, ttl: 60 } })),
  fc.constantFrom(id64(7), id64(8)).map((id) => ({ leaseRevoke: { id } })),
)

it('returns the same responses as a running server, and ends with the same keys, leases and hash', () => {
  fc.assert(
    fc.property(fc.array(requests, { maxLength: 30 }), (list) => {
      const [fromServer, fromFile] = [serverState(), fileState()]
      for (const [i, fields] of list.entries()) {
        const request = createInternalRaftRequest(id64(i + 1), fields)
        const responses = [fromServer, fromFile].map((one) =>
          applyRequest(one, request, revisionOnlyResponseHeader, 0),
        )
        expect(responses[1]).toEqual(responses[0])
      }
      expect(fromFile.kv.hashKv()).toBe(fromServer.kv.hashKv())
      expect(fromFile.lessor).toEqual(fromServer.lessor)
      const all = fromServer.kv.range(Uint8Array.of(0), Uint8Array.of(0))
      expect(fromFile.kv.keys).toBe(all.count)
      expect([...fromFile.kv.liveKeyValues()].map(({ key, value }) => [key, value])).toEqual(
        all.kvs.map(({ key, value }) => [key, value]),
      )
    }),
    { numRuns: caseCount(150) },
  )
})

function serverState() {
  const read = readBackend(DB)
  if (!read.ok) throw new Error(read.error)
  const api = new ClientApiState(1000)
  api.restore(read.value)
  const { kv } = read.value
  const { lessor, alarms, auth } = api
  return { kv, lessor, alarms, auth, etcd: getReleaseBehavior('3.4'), isAwaited: true } satisfies StateMachine
}

function fileState() {
  const db = readDb(byteSourceFromArray(DB))
  if (!db.ok) throw new Error(db.error)
  const kv = new FileBackedKeySpace(db.value)
  const lessor = new Lessor(2)
  lessor.restore(db.value.leases, kv.leasedKeys())
  const { alarms, auth } = db.value
  return { kv, lessor, alarms, auth, etcd: getReleaseBehavior('3.4'), isAwaited: true } satisfies StateMachine
}

function sampleDb(): Uint8Array {
  const archive = new URL('../../../../../tests/fixtures/datadir/a-single.tar.gz', import.meta.url)
  const files = extractIfArchive('a', byteSourceFromArray(readFileSync(archive)))
  const db = files.ok ? files.value.find(({ path }) => path.endsWith('/db'))?.source : undefined
  if (db === undefined) throw new Error('the sample has a db')
  return db.read(0, db.size)
}
