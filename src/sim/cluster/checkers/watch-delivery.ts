import type { WatchResponse } from '../../../etcd/pb/rpcpb.ts'
import { decodeUtf8, encodeUtf8, fromBinaryString, toBinaryString } from '../../../base/bytes.ts'
import { type WatchRequest, rangeEndForKeyOption } from '../../../model/input/client-request.ts'
import { toKeyRange, type KeyRange } from '../../../etcd/mvcc/tree-index.ts'
import type { MvccRevisionRow } from '../../../etcd/mvcc/revision.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  findStreamResponse,
  appliedKeyChanges,
} from './checker.ts'
import type { Damage } from '../../../model/invariants.ts'

const NAME = 'watch-delivery'
const EVENT_KINDS = ['applied', 'client-sent', 'client-done', 'client-retry', 'stream-response'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Watch invariant, checked on each watch response: no event is delivered twice and none is skipped. It does not check
 * events that are still to come, or changes that no member could provide when they were recorded.
 */
export const watchDeliveryChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map(), 0),
}

/**
 * State of one watch. `next` is the first undelivered revision and `resumes` is where it resumes after a reconnect; 0
 * if not known yet.
 */
interface WatchState {
  readonly next: number
  readonly resumes: number
  readonly received: number
  /** If the last response was a fragment, the keys delivered so far of revision `next - 1`, which may have more. */
  readonly fragmentKeys: readonly string[]
  readonly range: KeyRange
  readonly filters: WatchRequest['filters']
}

/** A key that a revision put or deleted. */
interface ChangedKey {
  readonly key: string
  readonly type: 'PUT' | 'DELETE'
}

type Changes = Map<number, readonly ChangedKey[]>

const KEPT_REVISIONS = 20_000

function checker(
  watches: Map<number, WatchState>,
  changes: Changes,
  newest: number,
): InvariantChecker<ObservedKind> {
  let last = newest
  return {
    observe(events, sim) {
      for (const event of events) {
        const change = appliedKeyChanges(event, sim, last)
        if (event.kind === 'applied') last = Math.max(last, event.revision)
        if (change === null) continue
        changes.set(last, change.map(toChangedKey))
        changes.delete(last - KEPT_REVISIONS)
      }
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'client-sent' && event.what.verb === 'watch')
          watches.set(event.request, initialWatchState(event.what))
        const watch = 'request' in event ? watches.get(event.request) : undefined
        if (watch === undefined || !('request' in event)) continue
        const { request } = event
        if (event.kind === 'client-done') watches.delete(request)
        if (event.kind === 'client-retry')
          watches.set(request, { ...watch, next: Math.min(watch.next, watch.resumes) })
        if (event.kind !== 'stream-response') continue
        const received = watch.received + 1
        const response = findStreamResponse(sim, request, received)
        if (response?.kind !== 'watch') {
          watches.set(request, { ...watch, received, next: 0 })
          continue
        }
        const damage = watch.next === 0 ? null : findDamage(event.client, response, watch, changes)
        watches.set(request, { ...advanceWatch(response, watch), received })
        if (damage !== null) found.push(createViolation(NAME, event, { members: [], damage }))
      }
      return found
    },
    clone: () => checker(new Map(watches), new Map(changes), last),
  }
}

function initialWatchState({ key, span, revision, filters }: WatchRequest): WatchState {
  const next = Math.max(0, revision)
  const range = toKeyRange(key === '' ? Uint8Array.of(0) : encodeUtf8(key), rangeEndForKeyOption(key, span))
  return { next, resumes: next, received: 0, fragmentKeys: [], range, filters }
}

function toChangedKey(row: MvccRevisionRow): ChangedKey {
  return row.kind === 'put'
    ? { key: toBinaryString(row.kv.key), type: 'PUT' }
    : { key: toBinaryString(row.key), type: 'DELETE' }
}

/** Returns what is wrong with a watch response, or null. */
function findDamage(
  client: string,
  { events }: WatchResponse,
  watch: WatchState,
  changes: Changes,
): Damage | null {
  let { next } = watch
  /** Keys seen so far for revision `next - 1`. A revision can change several keys. */
  const keys = new Set(watch.fragmentKeys)
  for (const { kv } of events) {
    const at = kv.modRevision
    const key = toBinaryString(kv.key)
    const sameRevision = at === next - 1 && keys.size > 0 && !keys.has(key)
    if (at < next && !sameRevision) return { kind: 'watch-repeats', client, revision: at, reached: next - 1 }
    if (!sameRevision) keys.clear()
    keys.add(key)
    for (; next < at; next++) {
      const missed = changes.get(next)?.find((one) => matchesWatch(watch, one))
      if (missed !== undefined)
        return {
          kind: 'watch-skips',
          client,
          key: decodeUtf8(fromBinaryString(missed.key)),
          missed: next,
        }
    }
    next = at + 1
  }
  return null
}

function matchesWatch({ range: { start, end }, filters }: WatchState, { key, type }: ChangedKey): boolean {
  return (
    key >= start && (end === null || key < end) && !filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE')
  )
}

function advanceWatch({ events, created, header, fragment }: WatchResponse, watch: WatchState): WatchState {
  const last = events.at(-1)?.kv.modRevision
  if (last !== undefined) {
    const earlier = last + 1 === watch.next ? watch.fragmentKeys : []
    const ofLast = fragment === true ? events.filter(({ kv }) => kv.modRevision === last) : null
    const fragmentKeys =
      ofLast === null ? [] : [...earlier, ...ofLast.map(({ kv }) => toBinaryString(kv.key))]
    return { ...watch, next: last + 1, resumes: last + 1, fragmentKeys }
  }
  const next = created && watch.next === 0 ? header.revision + 1 : watch.next
  // etcd's client resumes at the header revision of an empty response, even if it has already received that revision.
  return { ...watch, next, resumes: created && watch.resumes !== 0 ? watch.resumes : header.revision }
}
