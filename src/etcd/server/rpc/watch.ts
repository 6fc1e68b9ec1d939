import { ID_NONE } from '../../../base/id64.ts'
import { compareBytes, EMPTY_BYTES, encodeUtf8, toBinaryString } from '../../../base/bytes.ts'
import { keyValueSize, type KeyValue } from '../../pb/mvccpb.ts'
import type { ResponseHeader, WatchEvent, WatchResponse } from '../../pb/rpcpb.ts'
import { type WatchRequest, rangeEndForKeyOption } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import { toKeyRange, type KeyRange } from '../../mvcc/tree-index.ts'
import type { KvStore } from '../../mvcc/kv-store.ts'
import type { MvccRevisionRow } from '../../mvcc/revision.ts'

/** The server-side state of one watch. `minRevision` is the next revision to deliver to it. */
export interface Watcher {
  readonly request: number
  readonly range: KeyRange
  readonly stream: WatchRequest['stream']
  /** The revision that the watch asked to start from, or 0. */
  readonly startRevision: number
  readonly minRevision: number
  /** False while the watcher still has history to catch up on. */
  readonly synced: boolean
  readonly prevKv: boolean
  readonly requireLeader: boolean
  readonly filters: WatchRequest['filters']
  /**
   * Maximum bytes per response if the watch allows fragments (etcd's `sendFragments`). DIFF(etcd): the header and
   * the few bytes that frame each event are not counted.
   */
  readonly maxResponseBytes: number
  /**
   * When the next progress notification is due, and whether an event was sent since the last one. Null if the watch did
   * not request them.
   */
  readonly progress: { readonly at: SimMicros; readonly sentEvent: boolean } | null
}

/** A response to send on a watch stream. `last` is true if it ends the stream. */
export interface WatchNotification {
  readonly request: number
  readonly response: WatchResponse
  readonly last: boolean
}

/** Interval between progress notifications. DIFF(etcd): etcd adds up to 10% jitter to spread them out. */
const PROGRESS_INTERVAL_MICROS: SimMicros = 600_000_000
/** Maximum revisions sent to an unsynced watcher per batch (etcd's `watchBatchMaxRevs`). */
const BATCH_REVISIONS = 1000

const EMPTY_RANGE = 'mvcc: watcher range is empty'

type HeaderFactory = (revision: number) => ResponseHeader

/**
 * The watchers on a member, like etcd's `watchableStore`. Synced watchers are notified after each transaction, and
 * unsynced ones catch up in batches. Events of one revision stay together, and none is sent twice.
 * DIFF(etcd): clients read instantly, so no stream blocks and there are no victims. Each pass syncs all watchers
 * instead of 512.
 */
export class WatchHub {
  watchers: readonly Watcher[] = []

  clone(): WatchHub {
    const copy = new WatchHub()
    copy.watchers = this.watchers
    return copy
  }

  get hasUnsynced(): boolean {
    return this.watchers.some(({ synced }) => !synced)
  }

  /** Returns the watchers of a stream. DIFF(etcd): those of all simulated clients count as one stream. */
  onStream(stream: WatchRequest['stream']): readonly Watcher[] {
    return this.watchers.filter((watcher) => watcher.stream === stream)
  }

  add(
    request: number,
    watchReq: WatchRequest,
    kv: KvStore,
    header: HeaderFactory,
    now: SimMicros,
  ): WatchNotification {
    const { revision } = watchReq
    const synced = revision === 0 || revision > kv.rev
    const end = rangeEndForKeyOption(watchReq.key, watchReq.span)
    const created = { ...emptyWatchResponse(header(kv.rev)), created: true }
    if (watchReq.span?.kind === 'to' && end.length > 0 && compareBytes(encodeUtf8(watchReq.key), end) >= 0) {
      return { request, response: { ...created, canceled: true, cancelReason: EMPTY_RANGE }, last: true }
    }
    const watcher: Watcher = {
      request,
      range: toKeyRange(watchReq.key === '' ? Uint8Array.of(0) : encodeUtf8(watchReq.key), end),
      stream: watchReq.stream,
      startRevision: revision,
      minRevision: synced ? Math.max(revision, kv.rev + 1) : revision,
      synced,
      prevKv: watchReq.prevKv,
      requireLeader: watchReq.requireLeader === true,
      filters: watchReq.filters,
      maxResponseBytes: watchReq.fragment === true ? 2_097_152 : 1e15,
      progress: watchReq.progressNotify ? { at: now + PROGRESS_INTERVAL_MICROS, sentEvent: false } : null,
    }
    this.watchers = [...this.watchers, watcher]
    return { request, response: created, last: false }
  }

  cancel(request: number): void {
    this.watchers = this.watchers.filter((watcher) => watcher.request !== request)
  }

  /**
   * Returns the notifications for the synced watchers about the new revision `kv.rev`. With `advancesMinRevision`, each
   * watcher records the delivery.
   */
  notify(kv: KvStore, header: HeaderFactory, advancesMinRevision = true): readonly WatchNotification[] {
    const due = this.watchers.filter(({ synced, minRevision }) => synced && minRevision <= kv.rev)
    if (due.length === 0) return []
    const notifications: WatchNotification[] = []
    this.watchers = this.watchers.map((watcher) => {
      if (!due.includes(watcher)) return watcher
      const delivery = collectEvents({ ...watcher, minRevision: kv.rev }, kv, header, Infinity)
      notifications.push(...delivery.notifications)
      return {
        ...afterDelivery(watcher, delivery),
        ...(!advancesMinRevision && { minRevision: watcher.minRevision }),
      }
    })
    return notifications
  }

  /**
   * Marks all watchers as unsynced after the store was replaced by a newer one, so that they get the events they
   * missed.
   */
  markAllUnsynced(): void {
    this.watchers = this.watchers.map((watcher) => ({ ...watcher, synced: false }))
  }

  /** The time of the next progress notification, or null if no watch wants them. */
  get nextProgress(): SimMicros | null {
    const times = this.watchers.flatMap(({ progress }) => (progress === null ? [] : [progress.at]))
    return times.length === 0 ? null : Math.min(...times)
  }

  /** Returns progress notifications for the synced watchers that are due and received no event since their last one. */
  progress(now: SimMicros, kv: KvStore, header: HeaderFactory): readonly WatchNotification[] {
    const notifications: WatchNotification[] = []
    this.watchers = this.watchers.map((watcher) => {
      const { progress, synced, request } = watcher
      if (progress === null || progress.at > now) return watcher
      const isIdle = synced && !progress.sentEvent
      if (isIdle) notifications.push({ request, response: emptyWatchResponse(header(kv.rev)), last: false })
      return { ...watcher, progress: { at: progress.at + PROGRESS_INTERVAL_MICROS, sentEvent: false } }
    })
    return notifications
  }

  /**
   * Returns the missed events for unsynced watchers, up to 1000 revisions each, or cancels those behind the compaction
   * revision. With `keepsFutureRevision`, a watch on a future revision keeps waiting for it.
   */
  catchUp(kv: KvStore, header: HeaderFactory, keepsFutureRevision = true): readonly WatchNotification[] {
    const notifications: WatchNotification[] = []
    const watchers: Watcher[] = []
    for (const watcher of this.watchers) {
      if (watcher.synced) watchers.push(watcher)
      else if (watcher.minRevision < kv.compactRev)
        notifications.push(compactedNotification(watcher, kv, header))
      // A negative or future start revision has no history to send, so the watcher is synced.
      else if (watcher.minRevision < 0 || watcher.minRevision > kv.rev)
        watchers.push({
          ...watcher,
          synced: true,
          minRevision: Math.max(keepsFutureRevision ? watcher.minRevision : 0, kv.rev + 1),
        })
      else {
        const delivery = collectEvents(watcher, kv, header, BATCH_REVISIONS)
        notifications.push(...delivery.notifications)
        watchers.push({ ...afterDelivery(watcher, delivery), synced: delivery.next > kv.rev })
      }
    }
    this.watchers = watchers
    return notifications
  }
}

export function emptyWatchResponse(header: ResponseHeader): WatchResponse {
  return {
    kind: 'watch',
    header,
    created: false,
    canceled: false,
    compactRevision: 0,
    cancelReason: '',
    events: [],
  }
}

function compactedNotification(watcher: Watcher, kv: KvStore, header: HeaderFactory): WatchNotification {
  const response = { ...emptyWatchResponse(header(0)), canceled: true, compactRevision: kv.compactRev }
  return { request: watcher.request, response, last: true }
}

/** The notifications for one watcher, and the revision to continue from. */
interface Delivery {
  readonly notifications: readonly WatchNotification[]
  readonly next: number
}

function afterDelivery(watcher: Watcher, { notifications, next }: Delivery): Watcher {
  const { progress } = watcher
  const sentEvent =
    progress !== null && notifications.length > 0 ? { ...progress, sentEvent: true } : progress
  return { ...watcher, minRevision: next, progress: sentEvent }
}

/**
 * Collects a watcher's matching events from at most `revisions` complete revisions. Yields no notification if nothing
 * matches.
 */
function collectEvents(watcher: Watcher, kv: KvStore, header: HeaderFactory, revisions: number): Delivery {
  const fragments: WatchEvent[][] = []
  let size = Infinity
  let seen = 0
  let next = kv.rev + 1
  let last = 0
  for (const [revision, row] of kv.changes(watcher.minRevision)) {
    const key = toBinaryString(row.kind === 'put' ? row.kv.key : row.key)
    const { start, end } = watcher.range
    if (key < start || (end !== null && key >= end)) continue
    const type = row.kind === 'put' ? 'PUT' : 'DELETE'
    if (watcher.filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE')) continue
    if (revision.main !== last && ++seen > revisions) {
      next = revision.main
      break
    }
    last = revision.main
    const before = watcher.prevKv ? previousKeyValue(kv, row, revision.main) : null
    const now = row.kind === 'put' ? row.kv : tombstoneKeyValue(row.key, revision.main)
    const bytes = keyValueSize(now) + (before === null ? 0 : keyValueSize(before))
    if ((size += bytes) >= watcher.maxResponseBytes) {
      fragments.push([])
      size = bytes
    }
    fragments.at(-1)?.push({ type, kv: now, prevKv: before })
  }
  const base = emptyWatchResponse(header(kv.rev))
  const notifications = fragments.map((events, i): WatchNotification => ({
    request: watcher.request,
    response: { ...base, events, ...(fragments[i + 1] && { fragment: true }) },
    last: false,
  }))
  return { notifications, next }
}

/** Returns a key's value at the previous revision, or null if the key is new or that revision is compacted. */
function previousKeyValue(kv: KvStore, row: MvccRevisionRow, main: number): KeyValue | null {
  if (row.kind === 'put' && row.kv.createRevision === row.kv.modRevision) return null
  if (main - 1 < kv.compactRev) return null
  return kv.range(row.kind === 'put' ? row.kv.key : row.key, null, main - 1).kvs[0] ?? null
}

function tombstoneKeyValue(key: Uint8Array, modRevision: number): KeyValue {
  return { key, value: EMPTY_BYTES, createRevision: 0, modRevision, version: 0, lease: ID_NONE }
}
