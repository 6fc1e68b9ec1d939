import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compareBytes, textOf, utf8 } from '../../../base/bytes.ts'
import { id64, ID_NONE } from '../../../base/id64.ts'
import { rangeRequest, type RangeRequest } from '../../../model/pb/etcdserverpb.ts'
import type { KeyValue } from '../../../model/pb/mvccpb.ts'
import { revisionHeader, type TxnResponse } from '../../../model/pb/rpcpb.ts'
import type { TxnCompare, TxnOp, TxnRequest } from '../../../model/input/client-request.ts'
import { factsOf, type ReleaseName } from '../../../model/releases/releases.ts'
import { Lessor } from '../../lease/lessor.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import { checkTxn } from './check.ts'
import { applyPut, applyTxn } from './kv-apply.ts'
import { rangeResponse } from './range.ts'
import { putOfText, txnOfText } from './to-pb.ts'
import { FUZZ_SCALE } from '../../../../tests/support/seeds.ts'

const ETCD = factsOf('3.4')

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
const txns = (depth: number): fc.Arbitrary<TxnRequest> =>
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
type Whole = ReadonlyMap<string, Row>

const NONE: Row = { value: '', created: 0, modified: 0, version: 0 }

/** The dumb twin: one whole map, copied at each transaction. */
class Twin {
  state: Whole = new Map()
  revision = 1

  run(txn: TxnRequest): unknown {
    const chosen = this.choose(txn)
    const next = new Map(this.state)
    const main = this.revision + 1
    let changed = false
    const carryOut = (path: Chosen): unknown => [
      path.held,
      path.ops.map((op) => {
        if ('held' in op) return carryOut(op)
        const hit = [...next.keys()].filter((key) => covers(op, key)).sort()
        if (op.verb === 'get') return hit.map((key) => shown(key, next.get(key) ?? NONE))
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
    const answer = carryOut(chosen)
    this.state = next
    if (changed) this.revision = main
    return answer
  }

  private choose({ compare, success, failure }: TxnRequest): Chosen {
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
          ? compareBytes(utf8(row.value), utf8(value))
          : { VERSION: row.version, CREATE: row.created, MOD: row.modified, LEASE: 0 }[target] - Number(value)
      return { EQUAL: order === 0, NOT_EQUAL: order !== 0, GREATER: order > 0, LESS: order < 0 }[
        compare.result
      ]
    })
  }
}

interface Chosen {
  readonly held: boolean
  readonly ops: readonly (Chosen | Exclude<TxnOp, TxnRequest>)[]
}

function covers({ key, span }: Pick<TxnCompare, 'key' | 'span'>, other: string): boolean {
  if (span === undefined || span === null) return other === key
  if (span.kind === 'to') return other >= key && other < span.end
  return span.kind === 'prefix' ? other.startsWith(key) : other >= key
}

const shown = (key: string, { value, created, modified, version }: Row): string =>
  `${key}=${value} c${created} m${modified} v${version}`

function told({ succeeded, responses }: TxnResponse): unknown {
  return [
    succeeded,
    responses.map((one) => {
      switch (one.kind) {
        case 'txn':
          return told(one)
        case 'put':
          return 'OK'
        case 'delete-range':
          return one.deleted
        case 'range':
          return one.kvs.map((kv) =>
            shown(textOf(kv.key), {
              value: textOf(kv.value),
              created: kv.createRevision,
              modified: kv.modRevision,
              version: kv.version,
            }),
          )
      }
    }),
  ]
}

/** Whether some path through a branch puts a key twice, or puts and deletes it, by trying every path. */
function writesTwice(branchOps: readonly TxnOp[], putsOnly: boolean): boolean {
  const paths = (list: readonly TxnOp[]): TxnOp[][] =>
    list.reduce<TxnOp[][]>(
      (before, op) => {
        const ways = op.verb === 'txn' ? [...paths(op.success), ...paths(op.failure)] : [[op]]
        return before.flatMap((path) => ways.map((way) => [...path, ...way]))
      },
      [[]],
    )
  return paths(branchOps).some((path) => {
    const puts = path.flatMap((op) => (op.verb === 'put' ? [op.key] : []))
    // etcd does not see that a range to the end of all keys meets anything.
    const dels = path.flatMap((op) =>
      !putsOnly && op.verb === 'del' && op.span?.kind !== 'from-key' ? [op] : [],
    )
    return puts.some((key, i) => puts.indexOf(key) !== i || dels.some((del) => covers(del, key)))
  })
}

describe('a transaction', () => {
  test('does what a twin does that copies the whole map, and takes one revision', () => {
    fc.assert(
      fc.property(fc.array(txns(2), { maxLength: 12 }), (plan) => {
        const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
        const twin = new Twin()
        for (const txn of plan) {
          if (checkTxn(txnOfText(txn), 128) !== null) continue
          const response = applyTxn(applied, txnOfText(txn), revisionHeader)
          if (typeof response === 'string') throw new Error(response)
          expect(told(response)).toEqual(twin.run(txn))
          expect([applied.kv.rev, response.header.revision]).toEqual([twin.revision, twin.revision])
        }
      }),
      { numRuns: 200 * FUZZ_SCALE },
    )
  })

  test('that may write a key twice is refused, and no other', () => {
    fc.assert(
      fc.property(txns(1), (txn) => {
        const refused = checkTxn(txnOfText(txn), 128) !== null
        const nested = [...txn.success, ...txn.failure].some(({ verb }) => verb === 'txn')
        const twice = writesTwice(txn.success, nested) || writesTwice(txn.failure, nested)
        // What one inner transaction puts and a later one deletes, etcd lets through.
        if (twice || !nested) expect(refused).toBe(twice)
      }),
      { numRuns: 500 * FUZZ_SCALE },
    )
  })

  test('takes 128 operations in a branch, not 129', () => {
    const puts = (count: number): TxnRequest => ({
      verb: 'txn',
      compare: [],
      success: Array.from({ length: count }, (_, i) => ({ verb: 'put', key: `k${i}`, value: '' }) as const),
      failure: [],
    })
    expect(checkTxn(txnOfText(puts(128)), 128)).toBeNull()
    expect(checkTxn(txnOfText(puts(129)), 128)).toBe('etcdserver: too many operations in txn request')
  })

  test('that cannot be done whole changes nothing', () => {
    const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
    const txn: TxnRequest = {
      verb: 'txn',
      compare: [],
      success: [
        { verb: 'put', key: 'a', value: '1' },
        { verb: 'put', key: 'b', value: '1', lease: '7' },
      ],
      failure: [],
    }
    expect(applyTxn(applied, txnOfText(txn), revisionHeader)).toBe('etcdserver: requested lease not found')
    expect(applied.kv.rev).toBe(1)
  })

  test('is refused for a put before a read, wherever they stand', () => {
    const applied = { kv: new KvStore(), lessor: new Lessor(2), etcd: ETCD }
    const read: TxnOp = { verb: 'get', key: 'a', serializable: false, revision: 99 }
    const put: TxnOp = { verb: 'put', key: 'b', value: '1', lease: '7' }
    const inner: TxnOp = { verb: 'txn', compare: [], success: [put], failure: [] }
    const refusal = (success: readonly TxnOp[]) =>
      applyTxn(applied, txnOfText({ verb: 'txn', compare: [], success, failure: [] }), revisionHeader)
    expect(refusal([read])).toBe('etcdserver: mvcc: required revision is a future revision')
    expect(refusal([read, inner])).toBe('etcdserver: requested lease not found')
  })
})

test('a put with a lease hangs its key on it, a later one without takes it off', () => {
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
    expect(typeof applyPut(applied, putOfText(put), revisionHeader)).not.toBe('string')
    return lessor.ownerOf('k')
  })
  expect(owners).toEqual([lease, lease, ID_NONE])
  expect(textOf(applied.kv.range(utf8('k')).kvs[0]?.value ?? utf8(''))).toBe('2')
})

describe('a range', () => {
  const store = new KvStore()
  for (const text of ['b2', 'a9', 'c1', 'b0', 'd5']) {
    store.put(utf8(text.slice(0, 1)), utf8(text.slice(1)))
  }
  const everything = Uint8Array.of(0)
  const ask = (fields: Partial<RangeRequest>, etcd = ETCD, of = store) =>
    rangeResponse(of, rangeRequest(everything, { rangeEnd: everything, ...fields }), revisionHeader, etcd)
  const names = (kvs: readonly KeyValue[]): string => kvs.map(({ key }) => textOf(key)).join('')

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
  ])('%j gives %s', (fields, wanted, more) => {
    const { kvs, more: hasMore, count } = ask(fields)
    expect([names(kvs), hasMore]).toEqual([wanted, more])
    expect(count).toBe(fields.revision === 3 ? 2 : 4)
  })

  test('of keys only has their leases too, but in 3.7 only where it has read their values to sort them', () => {
    const leased = new KvStore()
    leased.put(utf8('a'), utf8('1'), id64(7))
    const leases = (fields: Partial<RangeRequest>, release: ReleaseName): unknown =>
      ask({ keysOnly: true, ...fields }, factsOf(release), leased).kvs.map(({ lease }) => lease)
    expect(leases({}, '3.6')).toEqual([id64(7)])
    expect(leases({}, '3.7')).toEqual([ID_NONE])
    expect(leases({ sortTarget: 'VALUE' }, '3.7')).toEqual([id64(7)])
  })

  test('of keys only has no values', () => {
    expect(ask({ keysOnly: true }).kvs.map(({ value }) => value.length)).toEqual([0, 0, 0, 0])
  })
})
