import type { Lang } from '../../base/lang.ts'
import { isPlayed, type Guide, type Link, type PageCard } from './guide.ts'
import { proseText, type Block, type ListItem } from './page.ts'
import { headOf, readPage } from './read-page.ts'
import { linkedPage } from './source.ts'

const CONTENTS = 'index'

/** `pages`: their texts by their names. Throws `BrokenStory` for a head that cannot be read. */
export function guideOf(lang: Lang, pages: ReadonlyMap<string, string>): Guide {
  const cards = new Map<string, PageCard>()
  for (const [name, text] of pages) if (name !== CONTENTS) cards.set(name, cardOf(name, text))
  const groups: { title: string; links: Link[] }[] = []
  for (const block of blocksOf(pages.get(CONTENTS) ?? '')) {
    if (block.kind === 'heading') groups.push({ title: proseText(block.prose), links: [] })
    else groups.at(-1)?.links.push(...linksIn([block]))
  }
  const listed = new Set(groups.flatMap(({ links }) => links.map(({ name }) => name)))
  const rest = [...cards.keys()].filter((name) => !listed.has(name))
  groups.at(-1)?.links.push(...rest.map((name) => ({ name, beside: '', minutes: 0, below: null })))
  return { lang, cards, groups: groups.filter(({ links }) => links.length > 0) }
}

function cardOf(name: string, text: string): PageCard {
  const { search = [], next = [] } = headOf(text).head
  const [, title = name] = /^# (.+)$/m.exec(text) ?? []
  const blocks = isPlayed(text) ? null : blocksOf(text)
  const links = blocks === null ? null : linksIn(blocks)
  const before =
    blocks?.slice(
      0,
      blocks.findIndex(({ kind }) => kind === 'list'),
    ) ?? []
  const about = before.flatMap((block) => (block.kind === 'say' ? [proseText(block.prose)] : [])).join(' ')
  return { name, title: title.replaceAll('`', ''), search, next, text, links, about }
}

function blocksOf(text: string): readonly Block[] {
  const page = readPage(text)
  return page.ok ? page.value.blocks : []
}

function linksIn(blocks: readonly Block[]): readonly Link[] {
  return blocks.flatMap((block) => (block.kind === 'list' ? block.items.flatMap(linkOf) : []))
}

function linkOf({ prose, blocks }: ListItem): readonly Link[] {
  const name = linkedPage(prose[0]?.href ?? '')
  if (name === null) return []
  const beside = proseText(prose.filter(({ href }) => href === null)).replace(/^\s*·\s*/, '')
  const minutes = Number(/^(\d+) ?(min|分钟)/.exec(beside)?.[1] ?? 0)
  const [below] = blocks
  return [{ name, beside, minutes, below: below?.kind === 'say' ? below.prose : null }]
}
