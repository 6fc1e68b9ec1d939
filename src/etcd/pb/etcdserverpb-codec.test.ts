import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { EMPTY_BYTES, encodeUtf8 } from '../../base/bytes.ts'
import { id64, parseId64 } from '../../base/id64.ts'
import {
  decodeInternalRaftRequest,
  decodeEntryPayload,
  decodeV2Request,
  encodeInternalRaftRequest,
  encodeV2Request,
} from './etcdserverpb-codec.ts'
import { AUTH_RPC_PROTO_FIELDS, type AuthRpcName, createAuthRequest } from './authpb.ts'
import { PERMISSION_TYPES } from '../../model/input/client-request.ts'
import {
  type Compare,
  createDeleteRangeRequest,
  type InternalRaftRequest,
  createInternalRaftRequest,
  createPutRequest,
  createV2PutRequest,
  createRangeRequest,
  type RequestOp,
} from './etcdserverpb.ts'

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')
const spaceless = (text: string): string => text.replaceAll(' ', '')
const id = fc.bigInt({ min: 1n, max: 2n ** 64n - 1n }).map((value) => id64(value))
const text = fc.uint8Array({ maxLength: 40 })
const revision = fc.integer({ min: -2, max: 2 ** 50 })

test('a put encodes to the same bytes as in a real etcd 3.4', () => {
  const request = createInternalRaftRequest(parseId64('8f5aa2053b604605')!, {
    put: createPutRequest(encodeUtf8('foo'), encodeUtf8('bar')),
  })
  const real = '22 0a 0a 03 666f6f 12 03 626172 a2 06 0b 08 85 8c 81 db d3 c0 a8 ad 8f 01'
  expect(hex(encodeInternalRaftRequest(request))).toBe(spaceless(real))
})

test('a v2 request encodes all of its fields, as real etcd does', () => {
  const request = createV2PutRequest(id64(1), '/0/version', '3.4.0')
  const tail = '28 00 32 00 38 00 48 00 50 00 58 00 60 00 68 00 70 00 78 00 80 01 00'
  expect(hex(encodeV2Request(request)).endsWith(spaceless(tail))).toBe(true)
  expect(decodeV2Request(encodeV2Request(request))).toEqual({ ok: true, value: request })
})

test('a comparison with 0 encodes the zero explicitly', () => {
  const compare: Compare = {
    result: 'EQUAL',
    key: encodeUtf8('k'),
    rangeEnd: EMPTY_BYTES,
    target: { kind: 'MOD', value: 0 },
  }
  const bytes = encodeInternalRaftRequest(
    createInternalRaftRequest(id64(1), { txn: { compare: [compare], success: [], failure: [] } }),
  )
  expect(hex(bytes)).toContain('10021a016b3000')
})

test.each(['GET', 'PUT', 'POST', 'DELETE', 'QGET', 'SYNC'])(
  'a v2 %s is not mistaken for a v3 request',
  (method) => {
    const request = { ...createV2PutRequest(id64(7), '/0/version', '3.4.0'), method }
    expect(decodeEntryPayload(encodeV2Request(request))).toEqual({ ok: true, value: { kind: 'v2', request } })
  },
)

test('null or empty data decodes as a leader’s no-op entry', () => {
  expect(decodeEntryPayload(null)).toEqual({ ok: true, value: { kind: 'empty' } })
  expect(decodeEntryPayload(EMPTY_BYTES)).toEqual({ ok: true, value: { kind: 'empty' } })
  expect(decodeEntryPayload(encodeUtf8('\u0007')).ok).toBe(false)
})

test('every request round-trips through encode and decode', async () => {
  await fc.assert(
    fc.property(fc.oneof(...simple, ops(2).map(txnOf)), id, (request, requestId) => {
      const written = createInternalRaftRequest(requestId, request)
      const bytes = encodeInternalRaftRequest(written)
      expect(decodeInternalRaftRequest(bytes)).toEqual({ ok: true, value: written })
      expect(decodeEntryPayload(bytes)).toEqual({ ok: true, value: { kind: 'v3', request: written } })
    }),
  )
})

type Request = Partial<InternalRaftRequest>

const puts = fc
  .tuple(
    text,
    text,
    fc.record({ lease: id, prevKv: fc.boolean(), ignoreValue: fc.boolean(), ignoreLease: fc.boolean() }),
  )
  .map(([key, value, fields]) => createPutRequest(key, value, fields))
const deletes = fc
  .tuple(text, text, fc.boolean())
  .map(([key, end, prevKv]) => createDeleteRangeRequest(key, end, prevKv))
const ranges = fc
  .tuple(text, text, revision, fc.constantFrom('NONE', 'ASCEND', 'DESCEND'), fc.boolean())
  .map(([key, rangeEnd, revision, sortOrder, keysOnly]) =>
    createRangeRequest(key, {
      rangeEnd,
      revision,
      sortOrder,
      keysOnly,
      sortTarget: 'MOD',
      maxModRevision: 9,
    }),
  )
const compares = fc.record<Compare>({
  result: fc.constantFrom('EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'),
  key: text,
  rangeEnd: text,
  target: fc.oneof(
    fc.record({ kind: fc.constantFrom('VERSION', 'CREATE', 'MOD'), value: revision }),
    fc.record({ kind: fc.constant('VALUE'), value: text }),
    fc.record({ kind: fc.constant('LEASE'), value: id }),
  ),
})
const simple: fc.Arbitrary<Request>[] = [
  puts.map((put) => ({ put })),
  deletes.map((deleteRange) => ({ deleteRange })),
  ranges.map((range) => ({ range })),
  fc.record({ compaction: fc.record({ revision, physical: fc.boolean() }) }),
  fc.record({ leaseGrant: fc.record({ ttl: revision, id }) }),
  fc.record({ leaseRevoke: fc.record({ id }) }),
  fc.record({
    leaseCheckpoint: fc.record({ checkpoints: fc.array(fc.record({ id, remainingTtl: revision })) }),
  }),
  fc.record({
    alarm: fc.record({
      action: fc.constantFrom('GET', 'ACTIVATE', 'DEACTIVATE'),
      memberId: id,
      alarm: fc.constantFrom('NONE', 'NOSPACE', 'CORRUPT'),
    }),
  }),
  fc.record({ other: fc.record({ field: fc.integer({ min: 9000, max: 9900 }), bytes: text }) }),
  fc.constantFrom(...AUTH_RPC_PROTO_FIELDS).chain(([call, [, parts]]) => authRequests(call, parts)),
]

/** Generates auth requests with only the fields that `call` uses. */
function authRequests(call: AuthRpcName, parts: readonly string[]): fc.Arbitrary<Request> {
  const word = fc.string({ maxLength: 9, unit: 'grapheme' })
  const perm = fc.record({ permType: fc.constantFrom(...PERMISSION_TYPES), key: text, rangeEnd: text })
  const all = { name: word, role: word, password: word, hashedPassword: word, simpleToken: word }
  const held = Object.fromEntries(Object.entries(all).filter(([part]) => parts.includes(part)))
  return fc
    .record({ ...held, noPassword: fc.boolean(), perm })
    .map(({ noPassword, perm: { permType, ...range }, ...rest }) => ({
      auth: createAuthRequest(call, {
        ...rest,
        ...(parts.includes('noPassword') && { noPassword }),
        ...(parts.includes('perm') && { perm: { permType, ...range } }),
        ...(parts.includes('key') && { perm: { permType: 'READ', ...range } }),
      }),
    }))
}

function ops(depth: number): fc.Arbitrary<RequestOp[]> {
  const plain: fc.Arbitrary<RequestOp>[] = [
    puts.map((request) => ({ kind: 'put', request })),
    deletes.map((request) => ({ kind: 'deleteRange', request })),
    ranges.map((request) => ({ kind: 'range', request })),
  ]
  const nested = depth > 0 ? [fc.tuple(compares, ops(depth - 1)).map(nest)] : []
  return fc.array(fc.oneof(...plain, ...nested), { maxLength: 3 })
}

function nest([compare, success]: [Compare, RequestOp[]]): RequestOp {
  return { kind: 'txn', request: { compare: [compare], success, failure: [] } }
}

function txnOf(failure: RequestOp[]): Request {
  return { txn: { compare: [], success: [], failure } }
}
