import type { Lang } from '../../base/lang.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { decompressTextFromUrl } from '../../model/recording/text-link.ts'
import type { StoryProse } from '../page/page.ts'
import { phraseSimilarity } from '../conditions/syntax.ts'
import {
  fitsPlaylistLimits,
  isOwnStory,
  LECTURE_PAGE,
  PLAYLIST_LIMITS,
  storyRefToPageName,
  pageNameToStoryRef,
  type StoryUrlRef,
} from '../story-ref.ts'

/** The built-in guide in one language: the pages in `guide/<lang>`, in the order given by `index.md`. */
export interface Guide {
  readonly lang: Lang
  /** The pages, keyed by file name, and the entries of the FAQ. */
  readonly cards: ReadonlyMap<string, GuidePageInfo>
  /** The sections of `index.md`: those of the Learn page, and last that of the Teach page. */
  readonly groups: readonly GuideSection[]
  /** The sections of `faq.md`, which link to its entries. */
  readonly faq: readonly GuideSection[]
}

/** A guide page's metadata and source, available without playing it. */
export interface GuidePageInfo {
  readonly name: string
  readonly title: string
  readonly next: readonly string[]
  readonly text: string
  /** For a playlist page, the stories that it links to. Empty for an article, and null for a story. */
  readonly links: readonly GuideLink[] | null
  /** The sections of a playlist page: its parts, which have links, and its recap, which has tables. */
  readonly sections: readonly GuideSection[]
  /** The introductory text of a playlist page, or the answer of a FAQ entry. */
  readonly about: string
}

export interface GuideSection {
  readonly title: string
  /** The paragraph below the section's heading. Empty if there is none. */
  readonly about: string
  readonly links: readonly GuideLink[]
  /** The section's table as plain text, with the header as its first row. */
  readonly table?: readonly (readonly string[])[]
}

/** A list item that links to a guide page, such as `[What is a split vote?](scenes/split-vote.md) · 2 min`. */
export interface GuideLink {
  readonly name: string
  /** The text after the `·` separator. */
  readonly annotation: string
  /** The estimated duration in minutes, or 0 if none is given. */
  readonly minutes: number
  /** The paragraph below the item. In a lecture, it is the transition to the next story. */
  readonly below: StoryProse | null
}

/** The maximum size of a story embedded in a link. */
const MAX_LINKED_STORY_BYTES = 1_000_000

/** Returns whether a page is a playable story (it has a `lab` block) rather than a playlist. */
export function isStoryPage(text: string): boolean {
  return /^```lab\b/m.test(text)
}

/** Returns a page's title as plain text, without parsing the page. */
export function findTitle(text: string): string | undefined {
  return /^# (.+)$/m.exec(text)?.[1]?.replaceAll('`', '')
}

/** The user-written stories that were decoded last, by name, because a playlist is listed on every render. */
const OWN_STORIES = new Map<string, Pick<GuidePageInfo, 'title' | 'text'> | undefined>()

/** Returns the built-in or user-written story that a name in a playlist stands for, or undefined if it is none. */
export function findPlaylistStory(
  guide: Guide,
  name: string,
): Pick<GuidePageInfo, 'title' | 'text'> | undefined {
  const card = guide.cards.get(name)
  if (!isOwnStory(name)) return card?.links === null ? card : undefined
  if (!OWN_STORIES.has(name)) {
    if (OWN_STORIES.size >= 2 * PLAYLIST_LIMITS.ownStories) OWN_STORIES.clear()
    const page = decodeStoryFromUrl(pageNameToStoryRef(name))
    const text = page.ok ? page.value.text : undefined
    OWN_STORIES.set(name, text === undefined ? text : { title: findTitle(text)?.slice(0, 200) ?? '…', text })
  }
  return OWN_STORIES.get(name)
}

/** Returns the stories of a playlist in order, or none if it does not exist or is over the limits. */
export function getPlaylistLinks(guide: Guide, list: string | undefined): readonly GuideLink[] {
  if (list === undefined || !fitsPlaylistLimits(list)) return []
  const names = list.split(',').filter((name) => findPlaylistStory(guide, name) !== undefined)
  return (
    guide.cards.get(list)?.links ?? names.map((name) => ({ name, annotation: '', minutes: 0, below: null }))
  )
}

/** Returns the names in a custom playlist that are not stories, and that `getPlaylistLinks` therefore leaves out. */
export function listUnknownPlaylistNames(guide: Guide, list: string): readonly string[] {
  return guide.cards.has(list) || !fitsPlaylistLimits(list)
    ? []
    : list.split(',').filter((name) => findPlaylistStory(guide, name) === undefined)
}

function isLesson({ name }: GuideLink): boolean {
  return pageNameToStoryRef(name).kind === 'lesson'
}

/** Returns whether a link of `index.md` is one of its chapter's numbered stories. Only those have a duration. */
export function isNumbered({ minutes }: GuideLink): boolean {
  return minutes > 0
}

/** Returns whether a section is a chapter of the course, which means that it starts with a numbered story. */
export function isChapter({ links: [first] }: GuideSection): boolean {
  return first !== undefined && isNumbered(first)
}

/** Returns the lessons of all chapters, in course order. */
export function listLessons({ groups }: Guide): readonly GuideLink[] {
  return groups.flatMap(({ links }) => links.filter(isLesson))
}

/**
 * Returns the names of the pages that are only for teachers, and that Learn leaves out: those of the Teach page, and the
 * lecture's scenes that no chapter lists, because a lesson covers them.
 */
export function listTeacherPages(guide: Guide): readonly string[] {
  const listed = guide.groups.slice(0, -1).flatMap(({ links }) => links.map(({ name }) => name))
  return [...(guide.groups.at(-1)?.links ?? []), ...getPlaylistLinks(guide, LECTURE_PAGE)]
    .map(({ name }) => name)
    .filter((name) => !listed.includes(name))
}

/** Returns the sections of Learn, and one for the lecture's own scenes. Together they have every story to choose from. */
export function listStorySections(guide: Guide): readonly GuideSection[] {
  const own = listTeacherPages(guide)
  const links = getPlaylistLinks(guide, LECTURE_PAGE).filter(({ name }) => own.includes(name))
  return [
    ...guide.groups.slice(0, -1),
    { title: guide.cards.get(LECTURE_PAGE)?.title ?? '', about: '', links },
  ]
}

/** Returns a page's one-based position in the course, or null if it is not a lesson. */
export function getLessonNumber(guide: Guide, name: string): number | null {
  const index = listLessons(guide).findIndex((link) => link.name === name)
  return index < 0 ? null : index + 1
}

/** A story's source text, with the reference that identifies it. */
export interface StoryMarkdownSource {
  readonly source: StoryUrlRef
  readonly text: string
}

/**
 * Looks up the story that a URL names; a playlist resolves to its first story. The error is in English and suggests the
 * closest name.
 */
export function findStoryMarkdown(guide: Guide, source: StoryUrlRef): Result<StoryMarkdownSource> {
  if (source.kind === 'story') return decodeStoryFromUrl(source)
  const isList = source.id === '' || (guide.cards.get(storyRefToPageName(source))?.links ?? null) !== null
  if (isList) {
    const list = source.id === '' ? (source.list ?? '') : source.id
    const [first] = getPlaylistLinks(guide, list)
    if (first === undefined) return err(`there is no playlist "${list.slice(0, 80)}"`)
    return findStoryMarkdown(guide, { ...pageNameToStoryRef(first.name), list })
  }
  const card = guide.cards.get(storyRefToPageName(source))
  return card === undefined
    ? err(unknownPageMessage(guide, source))
    : ok({ source: canonicalStoryRef(card.name, source), text: card.text })
}

/** Decodes a user-written story page embedded in a link. */
export function decodeStoryFromUrl(source: StoryUrlRef): Result<StoryMarkdownSource> {
  const text = decompressTextFromUrl(source.id, MAX_LINKED_STORY_BYTES)
  return text === null
    ? err('this link contains no story: it is truncated, or its text is too long')
    : ok({ source, text })
}

/**
 * Returns the canonical source for a page name, keeping the playlist. For example, `#scene=lesson-compaction` resolves
 * to a lesson.
 */
export function canonicalStoryRef(name: string, { list }: StoryUrlRef): StoryUrlRef {
  return { ...pageNameToStoryRef(name), ...(list !== undefined && { list }) }
}

function unknownPageMessage({ cards }: Guide, { kind, id }: StoryUrlRef): string {
  const [near] = [...cards.keys()]
    .map(pageNameToStoryRef)
    .filter((other) => other.kind === kind)
    .map((other) => ({ id: other.id, score: phraseSimilarity([id], other.id) }))
    .sort((a, b) => b.score - a.score)
  const suggestion = near !== undefined && near.score >= 0.4 ? `. Did you mean "${near.id}"?` : ''
  return `there is no ${kind} "${id.slice(0, 40)}"${suggestion}`
}
