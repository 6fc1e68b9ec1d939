import { SHELVED, type Shelved } from '../../../model/releases/shelf.ts'
import type { Guide } from '../../../model/story/guide.ts'
import type { Block, Prose } from '../../../model/story/page.ts'
import { readPage } from '../../../model/story/read-page.ts'
import { SHELF } from '../../../model/story/source.ts'

/** One bug: what the page `bugs.md` says of it, and who has it. */
export interface ShelfRow {
  /** Of its story. */
  readonly name: string
  readonly title: string
  /** Its releases, in words. */
  readonly releases: string
  readonly sentence: Prose
  /** What somebody does who has it. Of a bug with a `rest`, the first paragraph tells what that is. */
  readonly advice: readonly Block[]
  readonly shelved: Shelved
}

export interface ShelfPage {
  readonly rows: readonly ShelfRow[]
  /** What stands behind the list. */
  readonly below: readonly Block[]
}

export function shelfPage({ cards }: Guide): ShelfPage {
  const card = cards.get(SHELF)
  const page = readPage(card?.text ?? '')
  const blocks = page.ok ? page.value.blocks : []
  const place = blocks.findIndex(({ kind }) => kind === 'list')
  const list = blocks[place]
  const items = list?.kind === 'list' ? list.items : []
  const rows = (card?.links ?? []).flatMap(({ name, beside, below }, i) => {
    const shelved = SHELVED[name]
    const title = cards.get(name)?.title ?? name
    const advice = items[i]?.blocks.slice(1) ?? []
    return shelved === undefined
      ? []
      : [{ name, title, releases: beside, sentence: below ?? [], advice, shelved }]
  })
  return { rows, below: blocks.slice(place + 1) }
}
