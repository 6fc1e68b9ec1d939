import type { Lang } from '../../base/lang.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { decodeText } from '../recording/text-link.ts'
import type { Prose } from './page.ts'
import { likeness } from './pattern.ts'
import { pageName, sourceOf, type StorySource } from './source.ts'

/** Our own pages in one language: the files of `guide/en` or `guide/zh`, and the order that `index.md` gives them. */
export interface Guide {
  readonly lang: Lang
  /** By the names of their files. */
  readonly cards: ReadonlyMap<string, PageCard>
  /** Each page stands in one. Those that `index.md` does not name make the last. */
  readonly groups: readonly Group[]
}

/** What is known of a page before it is played. */
export interface PageCard {
  readonly name: string
  readonly title: string
  readonly search: readonly string[]
  readonly next: readonly string[]
  readonly text: string
  /** Of a page without a cluster: the stories that it links to. null for a story. */
  readonly links: readonly Link[] | null
  /** What such a page says before its list. */
  readonly about: string
}

export interface Group {
  readonly title: string
  readonly links: readonly Link[]
}

/** An item of a list that begins with a link: `[Why a majority?](two-majorities.md) · 2 min`. */
export interface Link {
  readonly name: string
  /** What stands behind the dot. */
  readonly beside: string
  /** 0 where it names none. */
  readonly minutes: number
  /** The paragraph below it: in a lecture, what leads on to the next story. */
  readonly below: Prose | null
}

/** Of a story in a link. */
const MOST_BYTES = 1_000_000

/** Whether a page is a story, and not one of links. */
export function isPlayed(text: string): boolean {
  return /^```lab\b/m.test(text)
}

/** The stories of a lecture, in their order; none where there is no such lecture. */
export function linksOf({ cards }: Guide, list: string | undefined): readonly Link[] {
  if (list === undefined) return []
  const names = list.split(',').filter((name) => cards.get(name)?.links === null)
  return cards.get(list)?.links ?? names.map((name) => ({ name, beside: '', minutes: 0, below: null }))
}

/** The link to a page in the guide's own list. */
export function listed(
  { groups }: Guide,
  name: string,
): { readonly group: Group; readonly link: Link } | null {
  for (const group of groups) {
    const link = group.links.find((one) => one.name === name)
    if (link !== undefined) return { group, link }
  }
  return null
}

/** A story with its text. */
export interface FoundPage {
  readonly source: StorySource
  readonly text: string
}

/** What an address names; a lecture begins with its first story. Refuses in English, with the nearest name. */
export function findPage(guide: Guide, source: StorySource): Result<FoundPage> {
  if (source.kind === 'story') return linkedText(source)
  const isList = source.id === '' || (guide.cards.get(pageName(source))?.links ?? null) !== null
  if (isList) {
    const list = source.id === '' ? (source.list ?? '') : source.id
    const [first] = linksOf(guide, list)
    if (first === undefined) return refuse(`there is no playlist "${list}"`)
    return findPage(guide, { ...sourceOf(first.name), list })
  }
  const card = guide.cards.get(pageName(source))
  return card === undefined
    ? refuse(unknown(guide, source))
    : ok({ source: sourceIn(card.name, source), text: card.text })
}

/** Anybody's page, out of its link. */
export function linkedText(source: StorySource): Result<FoundPage> {
  const text = decodeText(source.id, MOST_BYTES)
  return text === null
    ? refuse('this link holds no story: it was cut short, or its text is longer than a story may be')
    : ok({ source, text })
}

/** `#scene=lesson-forgetting` is a lesson all the same. */
export function sourceIn(name: string, { list }: StorySource): StorySource {
  return { ...sourceOf(name), ...(list !== undefined && { list }) }
}

function unknown({ cards }: Guide, { kind, id }: StorySource): string {
  const [near] = [...cards.keys()]
    .map(sourceOf)
    .filter((other) => other.kind === kind)
    .map((other) => ({ id: other.id, alike: likeness([id], other.id) }))
    .sort((a, b) => b.alike - a.alike)
  const meant = near !== undefined && near.alike >= 0.4 ? `. Do you mean "${near.id}"?` : ''
  return `there is no ${kind} "${id.slice(0, 40)}"${meant}`
}
