import { textOf } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { LISTED, type ListView } from '../../model/protocol/view/world.ts'

/** So many characters of a key or a value a picture can use at most. */
const LONGEST = 32
/** So many revisions back a word is looked for: where the same few keys are written again and again, the list is shorter. */
const FAR = 256

interface Written {
  readonly key: string
  readonly value: string
  readonly revision: number
}

interface Held {
  readonly revision: number
  readonly words: readonly Written[]
  readonly more: number
}

/** A store is asked at every step, and changes at few of them. */
const known = new WeakMap<KvStore, Held>()

/** What is on a member's list: what its process has applied, and pale what the one before `had` and this one has not yet. */
export function listOf(kv: KvStore | null, had: KvStore | null): ListView {
  if (kv === null) return { words: [], more: 0 }
  // An empty list from before must not hide what a member takes whose revision has fallen back.
  const isBehind = had !== null && had.rev > kv.rev && held(had).words.length > 0
  const { words, more } = held(isBehind ? had : kv)
  return { words: words.map(({ key, value, revision }) => ({ key, value, pale: revision > kv.rev })), more }
}

function held(kv: KvStore): Held {
  const before = known.get(kv)
  if (before?.revision === kv.rev) return before
  const words: Written[] = []
  const living = kv.count()
  for (let main = kv.rev; main > Math.max(1, kv.rev - FAR) && words.length < Math.min(LISTED, living); main--)
    words.unshift(...writtenAt(kv, main))
  const shown = words.slice(-LISTED)
  const now = { revision: kv.rev, words: shown, more: living - shown.length }
  known.set(kv, now)
  return now
}

/** What was written by one revision and has not been written or deleted since. */
function writtenAt(kv: KvStore, main: number): readonly Written[] {
  const words: Written[] = []
  for (let sub = 0; ; sub++) {
    const row = kv.rowAt({ main, sub })
    if (row === undefined) return words
    const now = row.kind === 'put' ? kv.range(row.kv.key).kvs[0] : undefined
    if (now?.modRevision === main && row.kind === 'put')
      words.push({ key: short(now.key), value: short(now.value), revision: main })
  }
}

function short(bytes: Uint8Array): string {
  return textOf(bytes.subarray(0, 4 * LONGEST)).slice(0, LONGEST)
}
