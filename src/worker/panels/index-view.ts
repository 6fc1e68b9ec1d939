import type { KeyGeneration, KeyIndex } from '../../etcd/mvcc/key-index.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { KeyIndexGeneration, TreeIndexView, DbPagesQuery } from '../../model/protocol/view/pages.ts'

/** Limits on the revisions and generations shown per key. The selected key has a higher limit. */
const REVISIONS_SHOWN = 6
const GENERATIONS_SHOWN = 3
const SELECTED_LIMIT = 40
const MAX_ROWS = 400

/** Builds a page of the in-memory MVCC key index. */
export function buildKeyIndexView(kv: KvStore, { prefix, first, rows, key }: DbPagesQuery): TreeIndexView {
  const out: TreeIndexView['rows'][number][] = []
  let keys = 0
  for (const [text, index] of kv.keyIndexes(prefix)) {
    if (!text.startsWith(prefix)) break
    if (keys >= first && out.length < Math.min(MAX_ROWS, rows)) out.push(rowOf(text, index, text === key))
    keys++
  }
  return { keys, first, rows: out }
}

function rowOf(key: string, { closed, open }: KeyIndex, selected: boolean): TreeIndexView['rows'][number] {
  const limit = selected ? SELECTED_LIMIT : GENERATIONS_SHOWN
  const shown = closed.slice(Math.max(0, closed.length - (open === null ? limit : limit - 1)))
  const revisions = selected ? SELECTED_LIMIT : REVISIONS_SHOWN
  const generations = shown.map((generation) => generationOf(generation, true, revisions))
  if (open !== null) generations.push(generationOf(open, false, revisions))
  return { key, generations, more: closed.length - shown.length }
}

function generationOf({ revisions }: KeyGeneration, closed: boolean, limit: number): KeyIndexGeneration {
  const more = Math.max(0, revisions.length - limit)
  return { revisions: revisions.slice(more), more, closed }
}
