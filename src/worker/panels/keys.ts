import { decodeUtf8 } from '../../base/bytes.ts'
import { idToHex } from '../../base/id64.ts'
import { mvccErrorMessage } from '../../etcd/server/rpc/errors.ts'
import type { Lease } from '../../etcd/lease/lessor.ts'
import type { KeyGeneration, KeyIndex } from '../../etcd/mvcc/key-index.ts'
import type { MvccError } from '../../etcd/mvcc/key-space.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { KeyValue } from '../../etcd/pb/mvccpb.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type {
  KeysPanelResponse,
  KeysPanelQuery,
  KeyRow,
  KeySpaceView,
  KeyValueView,
  LeasesAndWatchers,
  LeaseView,
  WatcherView,
} from '../../model/panels/keys.ts'
import type { WatchRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { maskObjectOutput, maskStoredValue } from '../../model/stored-objects.ts'
import { describeObjectRow, findStoreCodec } from '../frames/storage-revisions.ts'
import type { RevisionToEntryLookup } from './revision-origins.ts'
import { isBackgroundRequest, isBackgroundKey } from '../../model/application.ts'

const CHANGES_SHOWN = 6
const LEASES_SHOWN = 24
const LEASE_KEYS_SHOWN = 8
const KEYS_SHOWN = 100
const VALUE_BYTES_SHOWN = 256
const RAW_BYTES_SHOWN = 16_384

/** Reads the first keys of a member's key space at a revision. */
export function buildKeysPanelResponse(
  sim: Simulation,
  member: SimMember,
  query: KeysPanelQuery,
  origins: RevisionToEntryLookup,
): KeysPanelResponse {
  const { server, clock } = member
  if (server === null) return { space: null }
  const { kv, api } = server
  const at = query.read <= 0 ? kv.rev : query.read
  const readError = checkReadRevision(kv, at)
  const toRow = ([key, index]: IndexedKey, isRaw = false): KeyRow => {
    const version = readError === null ? index.get(at) : null
    const row = version === null ? null : kv.rowAt(version.modified)
    const read = row?.kind === 'put' ? toKeyValueView(kv, row.kv, origins, isRaw) : null
    return { key, read, deletedAt: readError === null ? findLastTombstone(index, at) : null }
  }
  const application = findStoreCodec(kv)?.name
  const { count, first, background } =
    application !== undefined ? listObjects(kv, query) : { ...listKeys(kv, query.prefix), background: 0 }
  const [selected] = query.key === null ? [] : kv.keyIndexes(query.key)
  // An application's own watches, and the leases of its background keys, belong to the background.
  const isFolded = background > 0 && query.showsBackground !== true
  const all = api.lessor.all.filter(({ keys: [key = ''] }) => !isFolded || !isBackgroundKey(key))
  const space: KeySpaceView = {
    revision: kv.rev,
    keys: count,
    background,
    application,
    rows: first.map((one) => toRow(one)),
    read: { revision: at, error: readError === null ? null : mvccErrorMessage(readError) },
    selected: selected?.[0] === query.key ? toRow(selected, query.isRaw) : null,
    leases: listLeases(all, clock),
    moreLeases: Math.max(0, all.length - LEASES_SHOWN),
    watchers: watchersOf(sim).filter(({ what }) => !isFolded || !isBackgroundRequest(what)),
  }
  return { space }
}

export function buildLeasesAndWatchers(sim: Simulation): LeasesAndWatchers {
  const leases = sim.members.flatMap(({ name, server, clock }) =>
    server === null ? [] : [[name, listLeases(server.api.lessor.all, clock)] as const],
  )
  return { leases: Object.fromEntries(leases), watchers: watchersOf(sim) }
}

function checkReadRevision(kv: KvStore, at: number): MvccError | null {
  if (at > kv.rev) return 'ErrFutureRev'
  return at < kv.compactRev ? 'ErrCompacted' : null
}

type IndexedKey = readonly [key: string, index: KeyIndex]

/** Counts the keys with a prefix, and returns the first of them. */
function listKeys(
  kv: KvStore,
  prefix: string,
): { readonly count: number; readonly first: readonly IndexedKey[] } {
  const first: IndexedKey[] = []
  let count = 0
  for (const item of kv.keyIndexes(prefix)) {
    if (!item[0].startsWith(prefix)) break
    if (count++ < KEYS_SHOWN) first.push(item)
    // Without a prefix the total is known.
    else if (prefix === '') return { count: kv.keys, first }
  }
  return { count, first }
}

/** Like `listKeys`, but counts the background of an application's store separately, and omits it unless asked. */
function listObjects(kv: KvStore, { prefix, showsBackground = false }: KeysPanelQuery) {
  const first: IndexedKey[] = []
  let [count, background] = [0, 0]
  for (const item of kv.keyIndexes(prefix)) {
    if (!item[0].startsWith(prefix)) break
    const isBackground = isBackgroundKey(item[0])
    if (isBackground) background++
    if ((showsBackground || !isBackground) && count++ < KEYS_SHOWN) first.push(item)
  }
  return { count, first, background }
}

function findLastTombstone({ closed }: KeyIndex, at: number): number | null {
  const endOf = ({ revisions }: KeyGeneration): number => revisions.at(revisions.length - 1).main
  const ended = closed.partitionPoint((generation) => endOf(generation) <= at)
  return ended === 0 ? null : endOf(closed.at(ended - 1))
}

function toKeyValueView(
  store: KvStore,
  kv: KeyValue,
  origins: RevisionToEntryLookup,
  isRaw: boolean,
): KeyValueView {
  const { index, term } = origins.entryFor(kv.modRevision)
  const isMasked = maskStoredValue(kv.key, kv.value) !== null
  return {
    value: kv.value.slice(0, isMasked ? (isRaw ? RAW_BYTES_SHOWN : 0) : VALUE_BYTES_SHOWN),
    ...(isMasked && { isMasked, object: describeObjectRow(store, kv.modRevision, { kind: 'put', kv }) }),
    valueBytes: kv.value.length,
    create: kv.createRevision,
    mod: kv.modRevision,
    version: kv.version,
    lease: idToHex(kv.lease),
    entry: { index, term },
  }
}

function listLeases(leases: readonly Lease[], clock: MachineClock): readonly LeaseView[] {
  return leases.slice(0, LEASES_SHOWN).map(({ id, ttl, expiry, keys }) => ({
    id: idToHex(id),
    ttl,
    expiry: expiry === null ? null : clock.toSimTime(expiry),
    keys: [...keys].sort().slice(0, LEASE_KEYS_SHOWN),
    keyCount: keys.size,
  }))
}

type Watch = SimRequest & { readonly what: WatchRequest }

/** Lists all clients' open and recently ended watches, each with its progress on the member that serves it. */
function watchersOf(sim: Simulation): readonly WatcherView[] {
  return sim.clients.flatMap(({ name, requests }) =>
    requests.filter(isWatch).map((one) => toWatcherView(sim, name, one)),
  )
}

function isWatch(request: SimRequest): request is Watch {
  return request.what.verb === 'watch'
}

function toWatcherView(sim: Simulation, client: Name, opened: Watch): WatcherView {
  const { request, to, what, received, state, text, response } = opened
  const server = sim.members.find(({ name }) => name === to)?.server
  const watcher = server?.api.watches.watchers.find((one) => one.request === request)
  return {
    request,
    client,
    member: to,
    what,
    next: watcher?.minRevision ?? null,
    synced: watcher?.synced ?? false,
    responseCount: received.count,
    changes: received.last
      .flatMap((one) => (one.kind === 'watch' ? one.events : []))
      .slice(-CHANGES_SHOWN)
      .map(({ type, kv }) =>
        `${type} ${decodeUtf8(kv.key)} ${maskStoredValue(kv.key, kv.value) ?? decodeUtf8(kv.value.subarray(0, 64))}`.trim(),
      ),
    state,
    compactRevision: response?.kind === 'watch' ? response.compactRevision : 0,
    text: maskObjectOutput(text),
  }
}
