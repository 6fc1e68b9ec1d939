import { decodeUtf8 } from '../../base/bytes.ts'
import { idToHex } from '../../base/id64.ts'
import { mvccErrorMessage } from '../../etcd/server/rpc/errors.ts'
import type { Lease } from '../../etcd/lease/lessor.ts'
import type { KeyIndex } from '../../etcd/mvcc/key-index.ts'
import type { MvccError } from '../../etcd/mvcc/key-space.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { SimRequest } from '../../sim/cluster/client.ts'
import type { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type {
  KeysPanelResponse,
  KeysPanelQuery,
  KeySpaceView,
  LeaseView,
  WatcherView,
} from '../../model/protocol/view/keys.ts'
import type { WatchRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/input/input.ts'
import { buildKeyHistoryLane, type RevisionColumnRange } from './key-lane.ts'
import type { RevisionToEntryLookup } from './revision-origins.ts'

/** An empty store is at revision 1, so the first change creates revision 2. */
const FIRST_REVISION = 2
const CHANGES_SHOWN = 6
const LEASES_SHOWN = 24
const LEASE_KEYS_SHOWN = 8
/** Maximum columns and rows per response. */
const MAX_COLUMNS = 400
const MAX_ROWS = 400

/** Builds one page of a member's key space. Visits only the keys up to that page and the changes within it. */
export function buildKeysPanelResponse(
  sim: Simulation,
  member: SimMember,
  query: KeysPanelQuery,
  origins: RevisionToEntryLookup,
): KeysPanelResponse {
  const { server, clock } = member
  if (server === null) return { space: null }
  const { kv, api } = server
  const columns = columnsOf(query, kv.rev)
  const at = query.read <= 0 ? kv.rev : query.read
  const readError = checkReadRevision(kv, at)
  const lane = (key: string, index: KeyIndex) =>
    buildKeyHistoryLane(kv, key, index, columns, readError === null ? at : 0, origins)
  const { keys, first, rows, rank, index } = windowOf(kv, query)
  const { all } = api.lessor
  const space: KeySpaceView = {
    revision: kv.rev,
    compactRevision: kv.compactRev,
    keys,
    first,
    rows: rows.map(([key, lives]) => lane(key, lives)),
    columns: { ...columns, terms: termsOf(columns, kv.rev, origins) },
    read: { revision: at, error: readError === null ? null : mvccErrorMessage(readError) },
    selected: query.key === null || index === null ? null : { rank, lane: lane(query.key, index) },
    leases: all.slice(0, LEASES_SHOWN).map((lease) => leaseView(lease, clock)),
    moreLeases: Math.max(0, all.length - LEASES_SHOWN),
    countsLeases: api.lessor.isPrimary,
    watchers: watchersOf(sim),
  }
  return { space }
}

/** Returns the leases and watchers that each running member reports, by name. */
export function buildLeasesAndWatchers(
  sim: Simulation,
): Record<Name, Pick<KeySpaceView, 'leases' | 'watchers'>> {
  const watchers = watchersOf(sim)
  return Object.fromEntries(
    sim.members.flatMap(({ name, server, clock }) => {
      const leases = server?.api.lessor.all.slice(0, LEASES_SHOWN).map((lease) => leaseView(lease, clock))
      return leases === undefined ? [] : [[name, { leases, watchers }]]
    }),
  )
}

function checkReadRevision(kv: KvStore, at: number): MvccError | null {
  if (at > kv.rev) return 'ErrFutureRev'
  return at < kv.compactRev ? 'ErrCompacted' : null
}

function columnsOf({ columns, per, from }: KeysPanelQuery, newest: number): RevisionColumnRange {
  const count = Math.min(MAX_COLUMNS, Math.max(1, columns))
  const all = Math.max(1, newest - FIRST_REVISION + 1)
  const each = per > 0 ? per : Math.ceil(all / count)
  const last = Math.max(FIRST_REVISION, newest - each * count + 1)
  const wanted = from === null ? aligned(last, each) : Math.min(from, Math.max(FIRST_REVISION, newest))
  return { from: Math.max(FIRST_REVISION, wanted), per: each, count }
}

/** Aligns folded columns to fixed revisions, so that markers do not shift while the view follows the newest revision. */
function aligned(from: number, per: number): number {
  if (per === 1 || from === FIRST_REVISION) return from
  return Math.ceil((from - FIRST_REVISION) / per) * per + FIRST_REVISION
}

function termsOf(
  { from, per, count }: RevisionColumnRange,
  newest: number,
  origins: RevisionToEntryLookup,
): readonly number[] {
  return Array.from({ length: count }, (_, i) => {
    const begin = from + i * per
    return begin > newest ? 0 : origins.entryFor(Math.min(newest, begin + per - 1)).term
  })
}

interface KeyWindow {
  readonly keys: number
  readonly first: number
  readonly rows: readonly (readonly [string, KeyIndex])[]
  /** Position of the selected key in the list, or -1 if it is not there. */
  readonly rank: number
  readonly index: KeyIndex | null
}

function windowOf(kv: KvStore, { prefix, first, rows, key }: KeysPanelQuery): KeyWindow {
  const limit = Math.min(MAX_ROWS, Math.max(0, rows))
  const out: (readonly [string, KeyIndex])[] = []
  let keys = 0
  let rank = -1
  let index: KeyIndex | null = null
  for (const item of kv.keyIndexes(prefix)) {
    if (!item[0].startsWith(prefix)) break
    if (item[0] === key) {
      rank = keys
      index = item[1]
    }
    if (keys >= first && out.length < limit) out.push(item)
    keys++
    // Without a prefix the total is known, so stop once the page is full and the selected key is found.
    if (prefix === '' && out.length === limit && (key === null || rank >= 0)) {
      keys = kv.keys
      break
    }
  }
  return { keys, first, rows: out, rank, index }
}

function leaseView({ id, ttl, expiry, keys }: Lease, clock: MachineClock): LeaseView {
  const sorted = [...keys].sort()
  return {
    id: idToHex(id),
    ttl,
    expiry: expiry === null ? null : clock.toSimTime(expiry),
    keys: sorted.slice(0, LEASE_KEYS_SHOWN),
    keyCount: sorted.length,
  }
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
      .map(({ type, kv }) => `${type} ${decodeUtf8(kv.key)} ${decodeUtf8(kv.value.subarray(0, 64))}`.trim()),
    state,
    compactRevision: response?.kind === 'watch' ? response.compactRevision : 0,
    text,
  }
}
