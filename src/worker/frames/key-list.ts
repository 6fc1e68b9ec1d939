import { decodeUtf8 } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { MAX_LISTED_KEYS, type KeyListView } from '../../model/frames/world.ts'
import { maskStoredValue } from '../../model/stored-objects.ts'
import { MAX_FRAME_TEXT } from '../../model/events/abridge.ts'
import { isBackgroundKey } from '../../model/application.ts'

/** Maximum number of characters of a key or value to display. */
const MAX_TEXT_LENGTH = 32
/** Number of revisions to search back. If a few keys are overwritten repeatedly, the list is shorter. */
const MAX_LOOKBACK = 256

interface ListedKey {
  readonly key: string
  readonly value: string
  readonly revision: number
}

interface RecentKeys {
  readonly revision: number
  readonly words: readonly ListedKey[]
  readonly more: number
}

/** Cache per store, which is queried at every step but rarely changes. */
const cache = new WeakMap<KvStore, RecentKeys>()

/**
 * Builds a member's key list from what its process has applied. Keys that the previous process had (`previous`) but
 * this one has not reapplied yet are dimmed.
 */
export function buildKeyListView(kv: KvStore | null, previous: KvStore | null): KeyListView {
  if (kv === null) return { items: [], more: 0 }
  // An empty previous list must not hide the new keys of a member whose revision went backward.
  const isBehind = previous !== null && previous.rev > kv.rev && recentKeys(previous).words.length > 0
  const { words, more } = recentKeys(isBehind ? previous : kv)
  return {
    items: words.map(({ key, value, revision }) => ({ key, value, unconfirmed: revision > kv.rev })),
    more,
  }
}

function recentKeys(kv: KvStore): RecentKeys {
  const before = cache.get(kv)
  if (before?.revision === kv.rev) return before
  const words: ListedKey[] = []
  const living = kv.count()
  for (
    let main = kv.rev;
    main > Math.max(1, kv.rev - MAX_LOOKBACK) && words.length < Math.min(MAX_LISTED_KEYS, living);
    main--
  )
    words.unshift(...writtenAt(kv, main))
  const shown = words.slice(-MAX_LISTED_KEYS)
  const now = { revision: kv.rev, words: shown, more: living - shown.length }
  cache.set(kv, now)
  return now
}

/** Returns the keys that a revision wrote and that have not been overwritten or deleted since, except background keys. */
function writtenAt(kv: KvStore, main: number): readonly ListedKey[] {
  const words: ListedKey[] = []
  for (let sub = 0; ; sub++) {
    const row = kv.rowAt({ main, sub })
    if (row === undefined) return words
    if (row.kind !== 'put') continue
    const name = decodeUtf8(row.kv.key.subarray(0, MAX_FRAME_TEXT))
    const now = isBackgroundKey(name) ? undefined : kv.range(row.kv.key).kvs[0]
    if (now?.modRevision !== main) continue
    // The page labels an object by the end of its key.
    const masked = maskStoredValue(now.key, now.value)
    words.push({
      key: masked === null ? truncate(now.key) : name,
      value: masked ?? truncate(now.value),
      revision: main,
    })
  }
}

function truncate(bytes: Uint8Array): string {
  return decodeUtf8(bytes.subarray(0, 4 * MAX_TEXT_LENGTH)).slice(0, MAX_TEXT_LENGTH)
}
