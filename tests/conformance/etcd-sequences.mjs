import { request as httpRequest } from 'node:http'
import { isDeepStrictEqual } from 'node:util'

import { Rng } from '../../src/base/rng.ts'
import { encodeUtf8, fromBinaryString } from '../../src/base/bytes.ts'
import { id64, idToBigint } from '../../src/base/id64.ts'
import { KvStore } from '../../src/etcd/mvcc/kv-store.ts'
import { Lessor } from '../../src/etcd/lease/lessor.ts'
import {
  checkDeleteRequest,
  checkPutRequest,
  checkRangeRequest,
  checkTxnRequest,
} from '../../src/etcd/server/rpc/check.ts'
import { applyDelete, applyPut, applyTxn, checkRangeRevision } from '../../src/etcd/server/rpc/kv-apply.ts'
import { leaseErrorMessage, mvccErrorMessage } from '../../src/etcd/server/rpc/errors.ts'
import { executeRange } from '../../src/etcd/server/rpc/range.ts'
import { WatchHub } from '../../src/etcd/server/rpc/watch.ts'
import { revisionOnlyResponseHeader } from '../../src/etcd/pb/rpcpb.ts'
import { getReleaseBehavior } from '../../src/model/releases/releases.ts'
import {
  createDeleteRangeRequest,
  createPutRequest,
  createRangeRequest,
} from '../../src/etcd/pb/etcdserverpb.ts'
import { runRealEtcdTool } from './real-server.mjs'

/**
 * Sends random sequences of put, range, delete, txn, compaction, lease and watch requests to a real etcd (through its
 * JSON gateway) and to the simulated store. Responses, revisions, errors, events and hashes must match at every step.
 */

const KEYS = ['a', 'ab', 'b', 'b\0', 'c', 'd']
const LEASES = [1, 2, 3].map((id) => id64(id))
const REQUESTS = 6
/**
 * Number of sequences between hash comparisons, each of which starts etcdctl. `WATCH_EVERY` is the same for watches.
 */
const HASH_EVERY = 5
const WATCH_EVERY = 10

/**
 * Runs `count` random request sequences against the server at `endpoint`, which must be empty. Throws at the first
 * difference.
 */
export async function fuzzRequestsAgainstRealEtcd(build, endpoint, count, seed) {
  const rng = Rng.fromSeed(seed)
  const etcd = getReleaseBehavior(build.version)
  const ours = { kv: new KvStore(), lessor: new Lessor(2), etcd }
  for (let sequence = 1; sequence <= count; sequence++) {
    for (let i = 0; i < REQUESTS; i++) {
      const outgoing = randomRequest(rng, ours)
      const theirs = await sendToEtcd(endpoint, outgoing)
      assertSame(sequence, outgoing, applyToStore(ours, outgoing), theirs)
    }
    if (sequence % HASH_EVERY === 0)
      assertSame(sequence, { kind: 'hashkv' }, ours.kv.hashByRev(0).hash, await fetchKvHash(build, endpoint))
    if (sequence % WATCH_EVERY === 0) await compareWatch(endpoint, sequence, rng, ours.kv)
  }
}

function assertSame(sequence, outgoing, ours, theirs) {
  if (isDeepStrictEqual(ours, theirs)) return
  const text = (value) =>
    JSON.stringify(value, (_, v) => (v instanceof Uint8Array ? Buffer.from(v).toString() : v))
  throw new Error(`sequence ${sequence}, ${text(outgoing)}: ${text(ours)}, etcd says ${text(theirs)}`)
}

function randomRequest(rng, { kv, lessor }) {
  switch (rng.below(14)) {
    case 0:
    case 1:
    case 2:
      return { kind: 'put', request: randomPut(rng) }
    case 3:
    case 4:
    case 5:
      return { kind: 'range', request: randomRange(rng, kv) }
    case 6:
      return { kind: 'deleteRange', request: randomDelete(rng) }
    case 7:
    case 8:
      return { kind: 'txn', request: avoidTxnPanic(randomTxn(rng, kv, 2)) }
    case 9: {
      const revision = kv.rev - 20 + rng.below(24)
      return rng.chance(1, 4)
        ? { kind: 'compaction', request: { revision } }
        : { kind: 'put', request: randomPut(rng) }
    }
    case 10: {
      const id = rng.pick(LEASES)
      // A short lease would expire during the test, so request one only if the id exists and the grant will fail.
      const isThere = lessor.lookup(id) !== undefined
      const ttl = rng.pick(isThere ? [1000, -1, 0] : [1000 + rng.below(9), 1000, 9_000_000_001])
      return { kind: 'leaseGrant', request: { id, ttl } }
    }
    case 11:
      return { kind: rng.pick(['keepAlive', 'timeToLive', 'leases']), request: { id: rng.pick(LEASES) } }
    case 12:
      // Test the limit of 128 operations per transaction, and one more.
      return rng.chance(1, 8)
        ? { kind: 'txn', request: { compare: [], success: gets(128 + rng.below(2)), failure: [] } }
        : { kind: 'range', request: randomRange(rng, kv) }
    default:
      return rng.chance(1, 2)
        ? { kind: 'leaseRevoke', request: { id: rng.pick(LEASES) } }
        : { kind: 'put', request: randomPut(rng) }
  }
}

const gets = (count) =>
  Array.from({ length: count }, () => ({ kind: 'range', request: createRangeRequest(encodeUtf8('a'), {}) }))

const randomKey = (rng) => encodeUtf8(rng.chance(1, 30) ? '' : rng.pick(KEYS))
const randomRangeEnd = (rng) => encodeUtf8(rng.pick(['', '', '\0', 'b', 'c', 'z']))

function randomPut(rng) {
  const fields = {}
  if (rng.chance(1, 4)) fields.lease = rng.pick(LEASES)
  if (rng.chance(1, 3)) fields.prevKv = true
  if (rng.chance(1, 12)) fields.ignoreValue = true
  if (rng.chance(1, 12)) fields.ignoreLease = true
  return createPutRequest(randomKey(rng), encodeUtf8(rng.chance(1, 8) ? '' : `v${rng.below(5)}`), fields)
}

function randomRange(rng, kv) {
  const revision = () => Math.max(0, kv.rev - 15 + rng.below(18))
  const maybe = (fields) => (rng.chance(1, 4) ? fields() : {})
  return createRangeRequest(randomKey(rng), {
    rangeEnd: randomRangeEnd(rng),
    ...maybe(() => ({ limit: rng.below(4) })),
    ...maybe(() => ({ revision: revision() })),
    ...maybe(() => ({
      sortOrder: rng.pick(['NONE', 'ASCEND', 'DESCEND']),
      sortTarget: rng.pick(['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE']),
    })),
    ...maybe(() => ({ minModRevision: revision(), maxCreateRevision: revision() })),
    ...maybe(() => ({ maxModRevision: revision(), minCreateRevision: revision() })),
    ...maybe(() => ({ keysOnly: true })),
    ...(rng.chance(1, 10) ? { countOnly: true } : {}),
    ...(rng.chance(1, 10) ? { serializable: true } : {}),
  })
}

function randomDelete(rng) {
  return createDeleteRangeRequest(randomKey(rng), randomRangeEnd(rng), rng.chance(1, 2))
}

function randomTxn(rng, kv, depth) {
  const ops = () => Array.from({ length: rng.below(3) }, () => randomOp(rng, kv, depth))
  return {
    compare: Array.from({ length: rng.below(3) }, () => randomCompare(rng, kv)),
    success: ops(),
    failure: ops(),
  }
}

/**
 * Clears `ignoreValue` and `ignoreLease` in a transaction that also deletes. etcd 3.4 panics if such a put's key was
 * deleted earlier in the same transaction.
 */
function avoidTxnPanic(txn) {
  return hasDelete(txn) ? clearIgnoreFlags(txn) : txn
}

function hasDelete({ success, failure }) {
  return [...success, ...failure].some(
    ({ kind, request }) => kind === 'deleteRange' || (kind === 'txn' && hasDelete(request)),
  )
}

function clearIgnoreFlags(txn) {
  const kept = (op) =>
    op.kind === 'put'
      ? { ...op, request: { ...op.request, ignoreValue: false, ignoreLease: false } }
      : op.kind === 'txn'
        ? { ...op, request: clearIgnoreFlags(op.request) }
        : op
  return { ...txn, success: txn.success.map(kept), failure: txn.failure.map(kept) }
}

function randomOp(rng, kv, depth) {
  const kind = rng.pick(depth > 0 ? ['put', 'range', 'deleteRange', 'txn'] : ['put', 'range', 'deleteRange'])
  if (kind === 'put') return { kind, request: randomPut(rng) }
  if (kind === 'range') return { kind, request: randomRange(rng, kv) }
  return kind === 'txn'
    ? { kind, request: randomTxn(rng, kv, depth - 1) }
    : { kind, request: randomDelete(rng) }
}

function randomCompare(rng, kv) {
  const kind = rng.pick(['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'])
  const value =
    kind === 'VALUE'
      ? encodeUtf8(`v${rng.below(5)}`)
      : kind === 'LEASE'
        ? id64(rng.below(3))
        : kind === 'VERSION'
          ? rng.below(4)
          : kv.rev - rng.below(9)
  const result = rng.pick(['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'])
  return { result, key: randomKey(rng), rangeEnd: randomRangeEnd(rng), target: { kind, value } }
}

/** Applies a request to the simulated store, and returns the response in the format of `sendToEtcd`. */
function applyToStore({ kv, lessor, etcd }, { kind, request }) {
  const of = (response) => (typeof response === 'string' ? { error: response } : plain(response))
  switch (kind) {
    case 'put':
      return of(checkPutRequest(request) ?? applyPut({ kv, lessor }, request, revisionOnlyResponseHeader))
    case 'range':
      return of(
        checkRangeRequest(request) ??
          checkRangeRevision(kv, request) ??
          executeRange(kv, request, revisionOnlyResponseHeader, etcd),
      )
    case 'deleteRange':
      return of(
        checkDeleteRequest(request) ?? applyDelete({ kv, lessor }, request, revisionOnlyResponseHeader),
      )
    case 'txn':
      return of(
        checkTxnRequest(request, 128) ?? applyTxn({ kv, lessor, etcd }, request, revisionOnlyResponseHeader),
      )
    case 'compaction': {
      const error = kv.compact(request.revision, etcd)
      return error === null ? { revision: kv.rev } : { error: mvccErrorMessage(error) }
    }
    case 'leaseGrant': {
      /** @type {ReturnType<InstanceType<typeof Lessor>['grant']>} */
      const lease = lessor.grant(request.id, request.ttl, 0)
      return typeof lease === 'string' ? { error: leaseErrorMessage(lease) } : { ttl: lease.ttl }
    }
    case 'keepAlive':
      return { ttl: lessor.renew(request.id, 0) ?? 0 }
    case 'timeToLive': {
      const lease = lessor.lookup(request.id)
      return lease === undefined
        ? { granted: 0, keys: [] }
        : { granted: lease.ttl, keys: [...lease.keys].map((key) => base64(fromBinaryString(key))).sort() }
    }
    case 'leases':
      return { leases: lessor.all.map(({ id }) => leaseText(id)).sort() }
    default: {
      const keys = lessor.revoke(request.id)
      if (keys === null) return { error: leaseErrorMessage('ErrLeaseNotFound') }
      kv.write((txn) => keys.forEach((key) => txn.deleteRange(fromBinaryString(key), null)))
      return { revision: kv.rev }
    }
  }
}

const base64 = (bytes) => Buffer.from(bytes).toString('base64')
const leaseText = (id) => idToBigint(id).toString()

function plainKv({ key, value, createRevision, modRevision, version, lease }) {
  return [base64(key), base64(value), createRevision, modRevision, version, leaseText(lease)]
}

function plain(response) {
  const { revision } = response.header
  switch (response.kind) {
    case 'put':
      return { revision, prev: response.prevKv === null ? null : plainKv(response.prevKv) }
    case 'range':
      return { revision, kvs: response.kvs.map(plainKv), more: response.more, count: response.count }
    case 'delete-range':
      return { revision, deleted: response.deleted, prevs: response.prevKvs.map(plainKv) }
    default:
      return { revision, succeeded: response.succeeded, responses: response.responses.map(plain) }
  }
}

const PATHS = {
  put: '/v3/kv/put',
  range: '/v3/kv/range',
  deleteRange: '/v3/kv/deleterange',
  txn: '/v3/kv/txn',
  compaction: '/v3/kv/compaction',
  leaseGrant: '/v3/lease/grant',
  leaseRevoke: '/v3/lease/revoke',
  keepAlive: '/v3/lease/keepalive',
  timeToLive: '/v3/lease/timetolive',
  leases: '/v3/lease/leases',
}

async function sendToEtcd(endpoint, { kind, request }) {
  const reply = await post(endpoint, PATHS[kind], toJson(kind, request))
  // Newer releases report errors only in `message`.
  const error = reply.error ?? reply.message
  if (error !== undefined) return { error }
  if (kind === 'compaction' || kind === 'leaseRevoke') return { revision: Number(reply.header.revision) }
  switch (kind) {
    case 'leaseGrant':
      return { ttl: Number(reply.TTL) }
    case 'keepAlive':
      return { ttl: Number(reply.result.TTL ?? 0) }
    case 'timeToLive':
      return { granted: Number(reply.grantedTTL ?? 0), keys: [...(reply.keys ?? [])].sort() }
    case 'leases':
      return { leases: (reply.leases ?? []).map(({ ID }) => ID).sort() }
    default:
      return fromJson(kind, reply)
  }
}

function toJson(kind, request) {
  switch (kind) {
    case 'compaction':
      // A physical compaction responds only after the rows are deleted, so a later hash or watch cannot race with it.
      return { revision: String(request.revision), physical: true }
    case 'leaseGrant':
      return { ID: leaseText(request.id), TTL: String(request.ttl) }
    case 'leaseRevoke':
    case 'keepAlive':
      return { ID: leaseText(request.id) }
    case 'timeToLive':
      return { ID: leaseText(request.id), keys: true }
    case 'leases':
      return {}
    case 'put': {
      const { key, value, lease, prevKv, ignoreValue, ignoreLease } = request
      const flags = { prev_kv: prevKv, ignore_value: ignoreValue, ignore_lease: ignoreLease }
      return { key: base64(key), value: base64(value), lease: leaseText(lease), ...flags }
    }
    case 'deleteRange':
      return { key: base64(request.key), range_end: base64(request.rangeEnd), prev_kv: request.prevKv }
    case 'range':
      return {
        key: base64(request.key),
        range_end: base64(request.rangeEnd),
        limit: String(request.limit),
        revision: String(request.revision),
        sort_order: request.sortOrder,
        sort_target: request.sortTarget,
        keys_only: request.keysOnly,
        count_only: request.countOnly,
        serializable: request.serializable,
        min_mod_revision: String(request.minModRevision),
        max_mod_revision: String(request.maxModRevision),
        min_create_revision: String(request.minCreateRevision),
        max_create_revision: String(request.maxCreateRevision),
      }
    default:
      return {
        compare: request.compare.map(compareJson),
        success: request.success.map(opJson),
        failure: request.failure.map(opJson),
      }
  }
}

const OPS = {
  put: 'request_put',
  range: 'request_range',
  deleteRange: 'request_delete_range',
  txn: 'request_txn',
}
const opJson = ({ kind, request }) => ({ [OPS[kind]]: toJson(kind, request) })

function compareJson({ result, key, rangeEnd, target }) {
  const { kind, value } = target
  const field = {
    VERSION: 'version',
    CREATE: 'create_revision',
    MOD: 'mod_revision',
    VALUE: 'value',
    LEASE: 'lease',
  }[kind]
  const shown = kind === 'VALUE' ? base64(value) : kind === 'LEASE' ? leaseText(value) : String(value)
  return { result, target: kind, key: base64(key), range_end: base64(rangeEnd), [field]: shown }
}

function fromJson(kind, reply) {
  const revision = Number(reply.header?.revision ?? 0)
  const kvs = (list) => (list ?? []).map(kvFromJson)
  switch (kind) {
    case 'put':
      return { revision, prev: reply.prev_kv === undefined ? null : kvFromJson(reply.prev_kv) }
    case 'range':
      return { revision, kvs: kvs(reply.kvs), more: reply.more === true, count: Number(reply.count ?? 0) }
    case 'deleteRange':
      return { revision, deleted: Number(reply.deleted ?? 0), prevs: kvs(reply.prev_kvs) }
    default:
      return {
        revision,
        succeeded: reply.succeeded === true,
        responses: (reply.responses ?? []).map(opFromJson),
      }
  }
}

function opFromJson(op) {
  if (op.response_put !== undefined) return fromJson('put', op.response_put)
  if (op.response_range !== undefined) return fromJson('range', op.response_range)
  if (op.response_delete_range !== undefined) return fromJson('deleteRange', op.response_delete_range)
  return fromJson('txn', op.response_txn)
}

function kvFromJson({ key = '', value = '', create_revision, mod_revision, version, lease = '0' }) {
  return [key, value, Number(create_revision ?? 0), Number(mod_revision ?? 0), Number(version ?? 0), lease]
}

/**
 * Asserts that a watch from a random past revision yields the same events, compaction error or rejection on both sides.
 */
async function compareWatch(endpoint, sequence, rng, kv) {
  const hub = new WatchHub()
  const what = randomWatch(rng, kv)
  const updates = [hub.add(1, what, kv, revisionOnlyResponseHeader, 0)]
  if (!updates[0].last) updates.push(...hub.catchUp(kv, revisionOnlyResponseHeader))
  /** @type {(updates: import('../../src/etcd/server/rpc/watch.ts').WatchNotification) => unknown[]} */
  const plain = ({ response, last }) => {
    if (last) return [{ compacted: response.compactRevision, reason: response.cancelReason }]
    return response.events.map(({ type, kv: one, prevKv }) => [
      type,
      plainKv(one),
      prevKv === null ? null : plainKv(prevKv),
    ])
  }
  const ours = updates.flatMap(plain)
  assertSame(sequence, { kind: 'watch', what }, ours, await watchOnce(endpoint, what, ours.length))
}

/** @returns {import('../../src/model/input/client-request.ts').WatchRequest} */
function randomWatch(rng, kv) {
  const end = rng.pick([null, '\0', 'b', 'c', 'z'])
  return {
    verb: 'watch',
    key: rng.pick(['\0', ...KEYS]),
    ...(end === null ? {} : { span: end === '\0' ? { kind: 'from-key' } : { kind: 'to', end } }),
    revision: Math.max(1, kv.rev - rng.below(30)),
    prevKv: rng.chance(1, 2),
    filters: /** @type {const} */ (['NOPUT', 'NODELETE']).filter(() => rng.chance(1, 4)),
    progressNotify: false,
  }
}

/**
 * Opens a watch and reads responses until it has at least `count` events. If `count` is 0, listens for 250 ms, twice
 * the time that etcd needs to send the history.
 * @param {import('../../src/model/input/client-request.ts').WatchRequest} request
 */
async function watchOnce(endpoint, request, count) {
  const { key, span, revision, prevKv, filters } = request
  const controller = new AbortController()
  const end = span === undefined ? '' : span.kind === 'to' ? span.end : '\0'
  const create = {
    key: base64(encodeUtf8(key)),
    range_end: base64(encodeUtf8(end)),
    start_revision: String(revision),
    prev_kv: prevKv,
    filters,
  }
  const reply = await fetch(`${endpoint}/v3/watch`, {
    method: 'POST',
    body: JSON.stringify({ create_request: create }),
    signal: controller.signal,
  })
  const events = []
  const timer = count === 0 ? setTimeout(() => controller.abort(), 250) : undefined
  let text = ''
  try {
    for await (const chunk of reply.body ?? []) {
      text += Buffer.from(chunk).toString()
      for (const line of text.split('\n').slice(0, -1)) {
        const { result } = JSON.parse(line)
        if (result.canceled) {
          return [{ compacted: Number(result.compact_revision ?? 0), reason: result.cancel_reason ?? '' }]
        }
        for (const { type = 'PUT', kv, prev_kv } of result.events ?? []) {
          events.push([type, kvFromJson(kv), prev_kv === undefined ? null : kvFromJson(prev_kv)])
        }
        if (count > 0 && events.length >= count) return events
      }
      text = text.slice(text.lastIndexOf('\n') + 1)
    }
  } catch (error) {
    if (error.name !== 'AbortError') throw error
  } finally {
    clearTimeout(timer)
    controller.abort()
  }
  return events
}

/** Returns the KV hash by running etcdctl, because the gateway exposes only the hash of the whole db file. */
async function fetchKvHash(build, endpoint) {
  const { stdout } = await runRealEtcdTool(build, [
    'etcdctl',
    '--endpoints',
    endpoint,
    'endpoint',
    'hashkv',
    '-w',
    'json',
  ])
  return JSON.parse(stdout)[0].HashKV.hash
}

/** Posts JSON on a new connection. The server may close an idle one, and a put cannot safely be retried. */
function post(endpoint, path, body) {
  return new Promise((resolve, fail) => {
    const outgoing = httpRequest(endpoint + path, { method: 'POST', agent: false }, (reply) => {
      let text = ''
      reply.setEncoding('utf8')
      reply.on('data', (chunk) => (text += chunk))
      reply.on('end', () => resolve(JSON.parse(text)))
      reply.on('error', fail)
    })
    outgoing.on('error', fail)
    outgoing.end(JSON.stringify(body))
  })
}
