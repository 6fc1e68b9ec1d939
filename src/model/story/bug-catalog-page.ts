import { BUG_CATALOG, type CatalogedBug } from '../releases/bug-catalog.ts'
import type { Guide } from './guide.ts'
import type { StoryMarkdownBlock, StoryProse } from './page.ts'
import { parseStoryPage } from './parse-page.ts'
import { BUG_CATALOG_PAGE } from './source.ts'

/** One bug in the catalog: its description from `bugs.md` and the releases that it affects. */
export interface BugCatalogEntry {
  /** Name of the story that reproduces the bug. */
  readonly name: string
  readonly title: string
  /** The affected releases, as display text. */
  readonly releases: string
  readonly description: StoryProse
  /** Advice for affected users. If the bug has a residual variant (`rest`), the first paragraph describes it. */
  readonly advice: readonly StoryMarkdownBlock[]
  readonly entry: CatalogedBug
}

export interface BugCatalogContent {
  readonly rows: readonly BugCatalogEntry[]
  /** The blocks that follow the bug list on the page. */
  readonly footer: readonly StoryMarkdownBlock[]
}

export function parseBugCatalogPage({ cards }: Guide): BugCatalogContent {
  const card = cards.get(BUG_CATALOG_PAGE)
  const page = parseStoryPage(card?.text ?? '')
  const blocks = page.ok ? page.value.blocks : []
  const listIndex = blocks.findIndex(({ kind }) => kind === 'list')
  const list = blocks[listIndex]
  const items = list?.kind === 'list' ? list.items : []
  const rows = (card?.links ?? []).flatMap(({ name, annotation, below }, i) => {
    const entry = BUG_CATALOG[name]
    const title = cards.get(name)?.title ?? name
    const advice = items[i]?.blocks.slice(1) ?? []
    return entry === undefined
      ? []
      : [{ name, title, releases: annotation, description: below ?? [], advice, entry }]
  })
  return { rows, footer: blocks.slice(listIndex + 1) }
}
