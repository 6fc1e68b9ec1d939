import { encodeUtf8, toBinaryString } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { Revision } from '../../etcd/mvcc/revision.ts'
import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import type { EntrySummary } from '../../model/events/entry-summary.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import type { Entry } from '../../etcd/pb/raftpb.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  STORAGE_LIMITS,
  type MemoryView,
  type StorageRead,
  type StorageView,
} from '../../model/frames/storage.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { maskObjectFields } from '../../model/events/abridge.ts'
import { findDurableEnd } from './member.ts'
import { formatKey, formatValue } from './storage-text.ts'

/** How long a read stays in the view after its reply has arrived. */
const READ_SHOWN_MICROS: SimMicros = 3_000_000
/** How long a restart is recent. In that time, the member hears from a leader and applies what its db lacked. */
const RECENT_RESTART_MICROS: SimMicros = 3_000_000

/** Returns whether a member has been down on its present files, and whether that is recent. */
export function describeRestart(sim: Simulation, member: SimMember): StorageView['restart'] {
  const starts = member.incarnation - member.priorIncarnations
  if (member.server === null) return starts > 0 ? 'recent' : 'none'
  if (starts <= 1) return 'none'
  return sim.pos.at - member.startedAt < RECENT_RESTART_MICROS ? 'recent' : 'past'
}

/** Builds the view of a member's process, or returns null if it is down. */
export function buildMemoryView(
  sim: Simulation,
  { name, server }: SimMember,
  read: StorageRead | null,
): MemoryView | null {
  if (server === null) return null
  const { node, kv } = server
  const { firstIndex } = node
  const { lastIndex } = node.status()
  const entries: EntrySummary[] = []
  for (let i = Math.max(firstIndex, lastIndex - STORAGE_LIMITS.entries + 1); i <= lastIndex; i++) {
    const entry = node.entry(i)
    if (entry !== undefined) entries.push(summarizeStoredEntry(sim, entry))
  }
  return {
    entries,
    firstIndex,
    firstTerm: node.entry(firstIndex)?.term ?? 0,
    lastIndex,
    durable: findDurableEnd(server),
    applied: server.applied,
    revision: kv.rev,
    snapshotDue: server.snapshots.last + server.options.config.snapshotCount + 1,
    purgeAt: sim.timerDueAt(name, 'purge') ?? null,
    keys: kv.keys,
    read,
  }
}

const SUMMARIES = new WeakMap<Entry, EntrySummary>()

/** Describes an entry, with its key and value shortened and masked as in every `StorageView`. */
export function summarizeStoredEntry(sim: Simulation, entry: Entry): EntrySummary {
  const known = SUMMARIES.get(entry)
  if (known !== undefined) return known
  const full = maskObjectFields(summarizeEntryPayload(entry, (id) => sim.nameOf(id)))
  const key = encodeUtf8(full.key)
  const summary = { ...full, key: formatKey(key), value: formatValue({ key, value: encodeUtf8(full.value) }) }
  // A member's name depends on the moment.
  if (full.subject === '' || full.kind === 'txn') SUMMARIES.set(entry, summary)
  return summary
}

/**
 * Returns the latest request of the user or a remote client, if it was sent to this process and has not been over for
 * long. A remote client's keep-alives do not count. With `picked`, only the request of that number does.
 */
export function findRecentUserRequest(
  sim: Simulation,
  { name, server, startedAt }: SimMember,
  picked?: number,
): SimRequest | null {
  let latest: SimRequest | undefined
  for (const { name: client, requests } of sim.clients) {
    const isRemote = isRemoteClientName(client)
    const last = requests.findLast(({ request, isForeground, what }) =>
      picked === undefined
        ? isForeground || (isRemote && what.verb !== 'lease-keep-alive')
        : request === picked,
    )
    if (last !== undefined && last.request > (latest?.request ?? 0)) latest = last
  }
  if (server === null || latest?.to !== name || latest.sentAt < startedAt) return null
  return latest.doneAt !== null && sim.pos.at > latest.doneAt + READ_SHOWN_MICROS ? null : latest
}

/** Returns the user's latest request, if it is a recent read of one key that this process has answered. */
export function findServedRead(sim: Simulation, member: SimMember, picked?: number): StorageRead | null {
  const { name, server } = member
  const latest = findRecentUserRequest(sim, member, picked)
  if (server === null || latest === null) return null
  const { request, what } = latest
  if (what.verb !== 'get' || what.span !== undefined) return null
  const reply = [...sim.flights.values()].find((one) => one.request === request && one.from === name)?.reply
  const response = reply?.status === 'ok' ? reply.response : latest.response
  if (response?.kind !== 'range') return null
  const revision = what.revision !== undefined && what.revision > 0 ? what.revision : response.header.revision
  if (revision < server.kv.compactRev) return null
  const key = encodeUtf8(what.key)
  return { request, key: formatKey(key), revision, found: findLastChange(server.kv, key, revision) }
}

/** Returns the key's last revision in the key index up to `main`, which may be a tombstone, or null if there is none. */
function findLastChange(kv: KvStore, key: Uint8Array, main: number): Revision | null {
  return listIndexedRevisions(kv, key, main).at(-1) ?? null
}

/** Lists the revisions up to `main` that the key index has for a key, oldest first. */
export function listIndexedRevisions(kv: KvStore, key: Uint8Array, main: number): readonly Revision[] {
  const [first] = kv.keyIndexes(toBinaryString(key))
  const revisions: Revision[] = []
  if (first?.[0] !== toBinaryString(key)) return revisions
  for (const revision of first[1].revisions()) {
    if (revision.main > main) break
    revisions.push(revision)
  }
  return revisions
}
