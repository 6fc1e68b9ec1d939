import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import { revisionOnlyResponseHeader, type WatchEvent } from '../../pb/rpcpb.ts'
import type { WatchRequest } from '../../../model/input/client-request.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import { WatchHub, type WatchNotification } from './watch.ts'
import { caseCount } from '../../../../tests/support/scale.ts'

type Op = readonly [kind: 'put' | 'del', key: string]
const ops = fc.tuple(fc.constantFrom('put', 'del'), fc.constantFrom('a', 'ab', 'b')) as fc.Arbitrary<Op>

function request(fields: Partial<WatchRequest>): WatchRequest {
  return { verb: 'watch', key: 'a', revision: 0, prevKv: true, filters: [], progressNotify: false, ...fields }
}

const formatEvent = ({ type, kv, prevKv }: WatchEvent): string =>
  `${kv.modRevision} ${type} ${decodeUtf8(kv.key)} was ${prevKv === null ? '-' : decodeUtf8(prevKv.value)}`

/**
 * Computes the events that a watch on the prefix `a` must receive from revision `first` on, using one full map per
 * revision.
 */
function expected(history: readonly (readonly Op[])[], first: number): string[] {
  const out: string[] = []
  let map = new Map<string, string>()
  let revision = 1
  for (const [n, txn] of history.entries()) {
    const next = new Map(map)
    const events: string[] = []
    for (const [kind, key] of txn) {
      if (kind === 'del' && !next.has(key)) continue
      events.push(`${revision + 1} ${kind === 'put' ? 'PUT' : 'DELETE'} ${key} was ${map.get(key) ?? '-'}`)
      if (kind === 'put') next.set(key, `v${n}`)
      else next.delete(key)
    }
    if (events.length > 0) revision++
    map = next
    if (revision >= first) out.push(...events.filter((line) => line.split(' ')[2]?.startsWith('a') === true))
  }
  return out
}

test('a watch receives every change from its start revision exactly once and in order, whenever it is created', async () => {
  const histories = fc.array(
    fc.uniqueArray(ops, { selector: ([, key]) => key, minLength: 1, maxLength: 3 }),
    {
      maxLength: 14,
    },
  )
  await fc.assert(
    fc.property(histories, fc.nat(13), fc.nat(16), fc.nat(3), (history, joinsAt, start, turns) => {
      const kv = new KvStore()
      const hub = new WatchHub()
      const notifications: WatchNotification[] = []
      let first = Infinity
      for (const [n, txn] of history.entries()) {
        if (n === joinsAt) {
          first = start === 0 ? kv.rev + 1 : start
          hub.add(
            1,
            request({ span: { kind: 'prefix' }, revision: start }),
            kv,
            revisionOnlyResponseHeader,
            0,
          )
        }
        const before = kv.rev
        kv.write((write) => {
          for (const [kind, key] of txn) {
            if (kind === 'put') write.put(encodeUtf8(key), encodeUtf8(`v${n}`))
            else write.deleteRange(encodeUtf8(key), null)
          }
        })
        if (kv.rev > before) notifications.push(...hub.notify(kv, revisionOnlyResponseHeader))
        if (n % (turns + 1) === turns) notifications.push(...hub.catchUp(kv, revisionOnlyResponseHeader))
      }
      notifications.push(...hub.catchUp(kv, revisionOnlyResponseHeader))
      const received = notifications.flatMap(({ response }) => response.events.map(formatEvent))
      expect(received).toEqual(first === Infinity ? [] : expected(history, first))
      const revisions = notifications.map(({ response }) =>
        response.events.map(({ kv: { modRevision } }) => modRevision),
      )
      for (const [i, list] of revisions.entries()) {
        expect(Math.max(0, ...(revisions[i - 1] ?? []))).toBeLessThan(Math.min(Infinity, ...list))
      }
    }),
    { numRuns: caseCount(300) },
  )
})

test('a watch below the compaction revision is canceled with that revision, but one at it is not', () => {
  const kv = new KvStore()
  for (let n = 0; n < 5; n++) kv.put(encodeUtf8('a'), encodeUtf8(String(n)))
  kv.compact(4)
  const hub = new WatchHub()
  hub.add(1, request({ revision: 3 }), kv, revisionOnlyResponseHeader, 0)
  hub.add(2, request({ revision: 4 }), kv, revisionOnlyResponseHeader, 0)
  const [compacted, fine] = hub.catchUp(kv, revisionOnlyResponseHeader)
  expect(compacted).toMatchObject({
    request: 1,
    last: true,
    response: { canceled: true, compactRevision: 4 },
  })
  expect(fine?.response.events.map(formatEvent)).toEqual(['4 PUT a was -', '5 PUT a was 2', '6 PUT a was 3'])
  expect(hub.watchers.map(({ request: one }) => one)).toEqual([2])
})

test('filters drop puts or deletes, a future start revision waits, and a canceled watch receives nothing', () => {
  const kv = new KvStore()
  const hub = new WatchHub()
  hub.add(1, request({ filters: ['NOPUT'] }), kv, revisionOnlyResponseHeader, 0)
  hub.add(2, request({ filters: ['NODELETE'] }), kv, revisionOnlyResponseHeader, 0)
  hub.add(3, request({ revision: 3 }), kv, revisionOnlyResponseHeader, 0)
  hub.add(4, request({}), kv, revisionOnlyResponseHeader, 0)
  hub.cancel(4)
  const received: string[] = []
  const collect = (notifications: readonly WatchNotification[]): void => {
    for (const { request: one, response } of notifications)
      received.push(...response.events.map((event) => `${one}: ${formatEvent(event)}`))
  }
  kv.put(encodeUtf8('a'), encodeUtf8('x'))
  collect(hub.notify(kv, revisionOnlyResponseHeader))
  kv.deleteRange(encodeUtf8('a'))
  collect(hub.notify(kv, revisionOnlyResponseHeader))
  expect(received).toEqual(['2: 2 PUT a was -', '1: 3 DELETE a was x', '3: 3 DELETE a was x'])
})

test('an unsynced watch catches up 1000 revisions at a time, never splitting a revision', () => {
  const kv = new KvStore()
  for (let n = 0; n < 2500; n++) {
    kv.write((txn) => {
      txn.put(encodeUtf8('a'), encodeUtf8(String(n)))
      txn.put(encodeUtf8('b'), encodeUtf8(String(n)))
    })
  }
  const hub = new WatchHub()
  hub.add(
    1,
    request({ span: { kind: 'from-key' }, revision: 2, prevKv: false }),
    kv,
    revisionOnlyResponseHeader,
    0,
  )
  const turns: number[][] = []
  while (hub.hasUnsynced) {
    const events = hub.catchUp(kv, revisionOnlyResponseHeader).flatMap(({ response }) => response.events)
    turns.push([events.length, events[0]?.kv.modRevision ?? 0, events.at(-1)?.kv.modRevision ?? 0])
  }
  expect(turns).toEqual([
    [2000, 2, 1001],
    [2000, 1002, 2001],
    [1000, 2002, 2501],
  ])
})

test('a watch with progressNotify is notified every ten minutes unless it received an event', () => {
  const kv = new KvStore()
  const hub = new WatchHub()
  hub.add(1, request({ progressNotify: true }), kv, revisionOnlyResponseHeader, 0)
  hub.add(2, request({}), kv, revisionOnlyResponseHeader, 0)
  const minute = 60_000_000
  const notifiedAt = (at: number): readonly number[] =>
    hub.progress(at * minute, kv, revisionOnlyResponseHeader).map(({ request: one }) => one)
  expect(hub.nextProgress).toBe(10 * minute)
  expect([notifiedAt(9), notifiedAt(10)]).toEqual([[], [1]])
  kv.put(encodeUtf8('a'), encodeUtf8('x'))
  hub.notify(kv, revisionOnlyResponseHeader)
  expect([notifiedAt(20), notifiedAt(30)]).toEqual([[], [1]])
  hub.cancel(1)
  expect(hub.nextProgress).toBe(null)
})

test('a watch on an empty range is rejected, and one with a negative revision receives new events', () => {
  const kv = new KvStore()
  kv.put(encodeUtf8('a'), encodeUtf8('1'))
  const hub = new WatchHub()
  const empty = hub.add(1, request({ span: { kind: 'to', end: 'a' } }), kv, revisionOnlyResponseHeader, 0)
  expect(empty).toMatchObject({ last: true, response: { cancelReason: 'mvcc: watcher range is empty' } })
  hub.add(2, request({ revision: -1 }), kv, revisionOnlyResponseHeader, 0)
  expect(hub.catchUp(kv, revisionOnlyResponseHeader)).toEqual([])
  kv.put(encodeUtf8('a'), encodeUtf8('2'))
  const [notifications] = hub.notify(kv, revisionOnlyResponseHeader)
  expect(notifications).toMatchObject({ request: 2, response: { events: [{ kv: { modRevision: 3 } }] } })
})

test('a response over 2 MB is split, even within a revision, only if the watch allows fragments', () => {
  const received = (fragment: boolean): readonly WatchNotification[] => {
    const kv = new KvStore()
    const hub = new WatchHub()
    const wanted = request({ span: { kind: 'prefix' }, ...(fragment && { fragment: true }) })
    hub.add(1, wanted, kv, revisionOnlyResponseHeader, 0)
    kv.write((txn) => {
      for (const n of [1, 2, 3]) txn.put(encodeUtf8(`a${n}`), new Uint8Array(900_000))
    })
    return hub.notify(kv, revisionOnlyResponseHeader)
  }
  const shape = (notifications: readonly WatchNotification[]): unknown =>
    notifications.map(({ response }) =>
      response.kind === 'watch' ? [response.events.length, response.fragment ?? false] : null,
    )
  expect(shape(received(false))).toEqual([[3, false]])
  expect(shape(received(true))).toEqual([
    [2, true],
    [1, false],
  ])
})

test('previous values count toward the size of a fragment', () => {
  const kv = new KvStore()
  const hub = new WatchHub()
  const putAll = (bytes: number): unknown =>
    kv.write((txn) => {
      for (const n of [1, 2, 3]) txn.put(encodeUtf8(`a${n}`), new Uint8Array(bytes))
    })
  putAll(900_000)
  hub.add(
    1,
    request({ span: { kind: 'prefix' }, fragment: true, prevKv: true }),
    kv,
    revisionOnlyResponseHeader,
    0,
  )
  putAll(1)
  expect(hub.notify(kv, revisionOnlyResponseHeader).map(({ response }) => response.events.length)).toEqual([
    2, 1,
  ])
})
