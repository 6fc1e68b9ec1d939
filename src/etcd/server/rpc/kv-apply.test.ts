import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compareBytes, decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import { id64, ID_NONE } from '../../../base/id64.ts'
import { createRangeRequest, type RangeRequest } from '../../pb/etcdserverpb.ts'
import type { KeyValue } from '../../pb/mvccpb.ts'
import { revisionOnlyResponseHeader, type TxnResponse } from '../../pb/rpcpb.ts'
import type { TxnCompare, TxnOp, ClientTxnRequest } from '../../../model/input/client-request.ts'
import { getReleaseBehavior, type ReleaseName } from '../../../model/releases/releases.ts'
import { Lessor } from '../../lease/lessor.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import { checkTxnRequest } from './check.ts'
import { applyPut, applyTxn } from './kv-apply.ts'
import { executeRange } from './range.ts'
import { toPutRequest, toTxnRequest } from './to-pb.ts'
import { caseCount } from '../../../../tests/support/scale.ts'

const ETCD = getReleaseBehavior('3.4')

const keys = fc.constantFrom('a', 'b', 'c', 'd')
const spans = fc.option(
  fc.oneof(
    fc.record({ kind: fc.constant('to' as const), end: keys }),
    fc.constant({ kind: 'prefix' as const }),
    fc.constant({ kind: 'from-key' as const }),
  ),
  { nil: undefined },
)
const spanned = <T extends object>(record: T, span: unknown): T =>
  span === undefined ? record : { ...record, span }
const ops: fc.Arbitrary<TxnOp> = fc.oneof(
  fc.record({ verb: fc.constant('put' as const), key: keys, value: fc.constantFrom('x', 'y') }),
  fc.tuple(keys, spans).map(([key, span]): TxnOp => spanned({ verb: 'get', key, serializable: false }, span)),
  fc.tuple(keys, spans).map(([key, span]): TxnOp => spanned({ verb: 'del', key }, span)),
)
const compares: fc.Arbitrary<TxnCompare> = fc
  .tuple(
    fc.constantFrom('VERSION', 'CREATE', 'MOD', 'VALUE' as const),
    keys,
    spans,
    fc.constantFrom('EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'),
    fc.constantFrom('0', '1', '2', '3', '5'),
  )
  .map(([target, key, span, result, value]) =>
    spanned({ target, key, result, value: target === 'VALUE' ? 'x' : value }, span),
  )
const branch = (depth: number): fc.Arbitrary<readonly TxnOp[]> =>
  fc.array(
    depth === 0 ? ops : fc.oneof({ weight: 4, arbitrary: ops }, { weight: 1, arbitrary: txns(depth - 1) }),
    {
      maxLength: 3,
    },
  )
const txns = (depth: number): fc.Arbitrary<ClientTxnRequest> =>
  fc.record({
    verb: fc.constant('txn' as const),
    compare: fc.array(compares, { maxLength: 2 }),
    success: branch(depth),
    failure: branch(depth),
  })

interface Row {
  readonly value: string
  readonly created: number
  readonly modified: number
  readonly version: number
}
type KeyMap = ReadonlyMap<string, Row>

const NONE: Row = { value: '', created: 0, modified: 0, version: 0 }

/** Reference model: a plain Map that is copied for each transaction. */
class ReferenceModel {
  state: KeyMap = new Map()
  revision = 1

  run(txn: ClientTxnRequest): unknown {
    const chosen = this.choose(txn)
    const next = new Map(this.state)
    const main = this.revision + 1
    let changed = false
    const execute = (path: Chosen): unknown => [
      path.held,
      path.ops.map((op) => {
        if ('held' in op) return execute(op)
        const hit = [...next.keys()].filter((key) => covers(op, key)).sort()
        if (op.verb === 'get') return hit.map((key) => formatRow(key, next.get(key) ?? NONE))
        if (op.verb === 'del') {
          changed ||= hit.length > 0
          for (const key of hit) next.delete(key)
          return hit.length
        }
        changed = true
        const before = next.get(op.key)
        const created = before?.created ?? main
        next.set(op.key, { value: op.value, created, modified: main, version: (before?.version ?? 0) + 1 })
        return 'OK'
      }),
    ]
    const answer = execute(chosen)
    this.state = next
    if (changed) this.revision = main
    return answer
  }

  private choose({ compare, success, failure }: ClientTxnRequest): Chosen {
    const held = compare.every((one) => this.holds(one))
    const ops = (held ? success : failure).map((op) => (op.verb === 'txn' ? this.choose(op) : op))
    return { held, ops }
  }

  private holds(compare: TxnCompare): boolean {
    const hit = [...this.state].filter(([key]) => covers(compare, key)).map(([, row]) => row)
    if (hit.length === 0 && compare.target === 'VALUE') return false
    return (hit.length === 0 ? [NONE] : hit).every((row) => {
      const { target, value } = compare
      const order =
        target === 'VALUE'
          ? compareBytes(encodeUtf8(row.value), encodeUtf8(value))
          : { VERSION: row.version, CREATE: row.created, MOD: row.modified, LEASE: 0 }[target] - Number(value)
      return { EQUAL: order === 0, NOT_EQUAL: order !== 0, GREATER: order > 0, LESS: order < 0 }[
        compare.result
      ]
    })
  }
}

interface Chosen {
  readonly held: boolean
  readonly ops: readonly (Chosen | Exclude<TxnOp, ClientTxnRequest>)[]
}

function covers({ key, span }: Pick<TxnCompare, 'key' | 'span'>, other: string): boolean {
  if (span === undefined || span === null) return other === key
  if (span.kind === 'to') return other >= key && other < span.end
  return span.kind === 'prefix' ? other.startsWith(key) : other >= key
}

const formatRow = (key: string, { value, created, modified, version }: Row): string =>
  `${key}=${value} c${created} m${modified} v${version}`

function summarize({ succeeded, responses }: TxnResponse): unknown {
  return [
    succeeded,
    responses.map((one) => {
      switch (one.kind) {
        case 'txn':
          return summarize(one)
        case 'put':
          return 'OK'
        case 'delete-range':
          return one.deleted
        case 'range':
          return one.kvs.map((kv) =>
            formatRow(decodeUtf8(kv.key), {
              value: decodeUtf8(kv.value),
              created: kv.createRevision,
              modified: kv.modRevision,
              version: kv.version,
            }),
          )
      }
    }),
  ]
}

/** Checks by brute force whether any execution path of a branch puts a key twice, or both puts and deletes it. */
function writesTwice(branchOps: readonly TxnOp[], putsOnly: boolean): boolean {
  const paths = (list: readonly TxnOp[]): TxnOp[][] =>
    list.reduce<TxnOp[][]>(
      (before, op) => {
        const branches = op.verb === 'txn' ? [...paths(op.success), ...paths(op.failure)] : [[op]]
        return before.flatMap((path) => branches.map((branchPath) => [...path, ...branchPath]))
      },
      [[]],
    )
  return paths(branchOps).some((path) => {
    const puts = path.flatMap((op) => (op.verb === 'put' ? [op.key] : []))
    // etcd does not detect overlaps with an open-ended delete range.
    const dels = path.flatMap((op) =>
      !putsOnly && op.verb === 'del' && op.span?.kind !== 'from-key' ? [op] : [],
    )
    return puts.some((key, i) => puts.indexOf(key) !== i || dels.some((del) => covers(del, key)))
  })
}

describe('a transaction', () => {
  test('matches the reference model and uses at most one revision', async () => {
    await fc.assert(
      fc.property(fc.array(txns(2), { maxLength: 12 }), (plan) => {
        const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
        const model = new ReferenceModel()
        for (const txn of plan) {
          if (checkTxnRequest(toTxnRequest(txn), 128) !== null) continue
          const response = applyTxn(applied, toTxnRequest(txn), revisionOnlyResponseHeader)
          if (typeof response === 'string') throw new Error(response)
          expect(summarize(response)).toEqual(model.run(txn))
          expect([applied.kv.rev, response.header.revision]).toEqual([model.revision, model.revision])
        }
      }),
      { numRuns: caseCount(200) },
    )
  })

  test('is rejected exactly when it may write a key twice', async () => {
    await fc.assert(
      fc.property(txns(1), (txn) => {
        const rejected = checkTxnRequest(toTxnRequest(txn), 128) !== null
        const nested = [...txn.success, ...txn.failure].some(({ verb }) => verb === 'txn')
        const twice = writesTwice(txn.success, nested) || writesTwice(txn.failure, nested)
        // etcd allows one nested transaction to put a key that a later one deletes.
        if (twice || !nested) expect(rejected).toBe(twice)
      }),
      { numRuns: caseCount(500) },
    )
  })

  test('may have 128 operations in a branch, but not 129', () => {
    const puts = (count: number): ClientTxnRequest => ({
      verb: 'txn',
      compare: [],
      success: Array.from({ length: count }, (_, i) => ({ verb: 'put', key: `k${i}`, value: '' }) as const),
      failure: [],
    })
    expect(checkTxnRequest(toTxnRequest(puts(128)), 128)).toBeNull()
    expect(checkTxnRequest(toTxnRequest(puts(129)), 128)).toBe(
      'etcdserver: too many operations in txn request',
    )
  })

  test('changes nothing if any operation fails', () => {
    const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
    const txn: ClientTxnRequest = {
      verb: 'txn',
      compare: [],
      success: [
        { verb: 'put', key: 'a', value: '1' },
        { verb: 'put', key: 'b', value: '1', lease: '7' },
      ],
      failure: [],
    }
    expect(applyTxn(applied, toTxnRequest(txn), revisionOnlyResponseHeader)).toBe(
      'etcdserver: requested lease not found',
    )
    expect(applied.kv.rev).toBe(1)
  })

  test('reports a put error before a read error, regardless of their order', () => {
    const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
    const read: TxnOp = { verb: 'get', key: 'a', serializable: false, revision: 99 }
    const put: TxnOp = { verb: 'put', key: 'b', value: '1', lease: '7' }
    const inner: TxnOp = { verb: 'txn', compare: [], success: [put], failure: [] }
    const errorFor = (success: readonly TxnOp[]) =>
      applyTxn(
        applied,
        toTxnRequest({ verb: 'txn', compare: [], success, failure: [] }),
        revisionOnlyResponseHeader,
      )
    expect(errorFor([read])).toBe('etcdserver: mvcc: required revision is a future revision')
    expect(errorFor([read, inner])).toBe('etcdserver: requested lease not found')
  })
})

test('a put with a lease attaches the key, and a later put without one detaches it', () => {
  const lessor = new Lessor(2)
  const lease = id64(0xbeef)
  lessor.grant(lease, 5, 0)
  const applied = { kv: new KvStore(), lessor }
  const puts = [
    { verb: 'put', key: 'k', value: '1', lease: 'beef' },
    { verb: 'put', key: 'k', value: '2', ignoreLease: true },
    { verb: 'put', key: 'k', value: '', ignoreValue: true },
  ] as const
  const owners = puts.map((put) => {
    expect(typeof applyPut(applied, toPutRequest(put), revisionOnlyResponseHeader)).not.toBe('string')
    return lessor.leaseOfKey('k')
  })
  expect(owners).toEqual([lease, lease, ID_NONE])
  expect(decodeUtf8(applied.kv.range(encodeUtf8('k')).kvs[0]?.value ?? encodeUtf8(''))).toBe('2')
})

describe('a range request', () => {
  const store = new KvStore()
  for (const text of ['b2', 'a9', 'c1', 'b0', 'd5']) {
    store.put(encodeUtf8(text.slice(0, 1)), encodeUtf8(text.slice(1)))
  }
  const everything = Uint8Array.of(0)
  const runRange = (fields: Partial<RangeRequest>, etcd = ETCD, of = store) =>
    executeRange(
      of,
      createRangeRequest(everything, { rangeEnd: everything, ...fields }),
      revisionOnlyResponseHeader,
      etcd,
    )
  const names = (kvs: readonly KeyValue[]): string => kvs.map(({ key }) => decodeUtf8(key)).join('')

  test.each<[Partial<RangeRequest>, string, boolean]>([
    [{}, 'abcd', false],
    [{ limit: 2 }, 'ab', true],
    [{ limit: 4 }, 'abcd', false],
    [{ sortTarget: 'VALUE' }, 'bcda', false],
    [{ sortTarget: 'VERSION', limit: 1 }, 'a', true],
    [{ sortTarget: 'VALUE', sortOrder: 'DESCEND', limit: 1 }, 'a', true],
    [{ sortTarget: 'VERSION', sortOrder: 'DESCEND' }, 'bacd', false],
    [{ sortTarget: 'MOD', sortOrder: 'DESCEND' }, 'dbca', false],
    [{ sortTarget: 'CREATE', sortOrder: 'ASCEND' }, 'bacd', false],
    [{ minModRevision: 4, maxModRevision: 5 }, 'bc', false],
    [{ minCreateRevision: 3, maxCreateRevision: 4 }, 'ac', false],
    [{ revision: 3 }, 'ab', false],
    [{ countOnly: true }, '', false],
  ])('with %j returns %s', (fields, expected, more) => {
    const { kvs, more: hasMore, count } = runRange(fields)
    expect([names(kvs), hasMore]).toEqual([expected, more])
    expect(count).toBe(fields.revision === 3 ? 2 : 4)
  })

  test('with keysOnly includes leases, except in 3.7 unless it sorts by value', () => {
    const leased = new KvStore()
    leased.put(encodeUtf8('a'), encodeUtf8('1'), id64(7))
    const leases = (fields: Partial<RangeRequest>, release: ReleaseName): unknown =>
      runRange({ keysOnly: true, ...fields }, getReleaseBehavior(release), leased).kvs.map(
        ({ lease }) => lease,
      )
    expect(leases({}, '3.6')).toEqual([id64(7)])
    expect(leases({}, '3.7')).toEqual([ID_NONE])
    expect(leases({ sortTarget: 'VALUE' }, '3.7')).toEqual([id64(7)])
  })

  test('with keysOnly returns no values', () => {
    expect(runRange({ keysOnly: true }).kvs.map(({ value }) => value.length)).toEqual([0, 0, 0, 0])
  })
})
