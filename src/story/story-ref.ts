import type { Lang } from '../base/lang.ts'
import { getExerciseVersion, inferExerciseVersion } from '../migrations/exercise-version.ts'
import type { Recording } from '../model/recording/recording.ts'

/** The file name prefix of built-in pages, for each URL key. */
const PREFIXES = { lesson: 'lesson-', exercise: 'exercise-', demo: 'demo-', scene: '' } as const

export type StoryKind = keyof typeof PREFIXES | 'story'

/** The URL keys that name a story. If several are present, the first in this list wins. */
export const STORY_KINDS: readonly StoryKind[] = ['scene', 'lesson', 'story', 'exercise', 'demo']

/**
 * A reference to a story in a URL, such as `#scene=figure-8` or `#lesson=votes`. For the kind `story`, the page is
 * user-written and `id` is its text, encoded by `compressTextForUrl`. Whether a built-in page exists is known only once the
 * guide has loaded.
 */
export interface StoryUrlRef {
  readonly kind: StoryKind
  readonly id: string
  /**
   * The playlist that the story belongs to: a playlist page's name, or comma-separated story names. An empty `id` means
   * its first story.
   */
  readonly list?: string
  /** The version of a built-in exercise, only if it is not the one in today's guide. */
  readonly version?: number
}

/**
 * Adds to a reference the version of the exercise that its link means.
 * @param stated The value of the link's key `version`.
 * @param attempt The link's recording. A link with neither means today's exercise.
 */
export function withExerciseVersion(
  source: StoryUrlRef,
  stated: number | null,
  attempt: Recording | null,
): StoryUrlRef {
  if (source.kind !== 'exercise') return source
  const version = stated ?? (attempt && inferExerciseVersion(source.id, attempt.config))
  return version === null || version === getExerciseVersion(source.id) ? source : { ...source, version }
}

/** Returns the version of a built-in exercise, or null for another story. An assignment's link holds its whole text. */
export function getStoryVersion({ kind, id, version }: StoryUrlRef): number | null {
  return kind === 'exercise' ? (version ?? getExerciseVersion(id)) : null
}

/** The name of the article "How etcd works", which has stories of its own as figures. */
export const ARTICLE_PAGE = 'how-etcd-works'

/** Returns whether a story is made for one figure of that article. Such stories are listed nowhere else. */
export function isArticleFigure(name: string): boolean {
  return pageNameToStoryRef(name).id.startsWith('article-')
}

/** Returns whether a story is one of the playground's *Show me* list. The Learn page does not list those. */
export function isDemo(name: string): boolean {
  return pageNameToStoryRef(name).kind === 'demo'
}

/** The name of the only built-in playlist. */
export const LECTURE_PAGE = 'raft-lecture'

/** The name of the FAQ. Each of its entries is a story of its own, named with `FAQ_ENTRY_PREFIX`. */
export const FAQ_PAGE = 'faq'
export const FAQ_ENTRY_PREFIX = `${FAQ_PAGE}-`

export function isFaqEntry(name: string): boolean {
  return name.startsWith(FAQ_ENTRY_PREFIX)
}

/** Returns whether a guide page is prose that exists only as a static page. */
export function isArticle(name: string): boolean {
  return [ARTICLE_PAGE, FAQ_PAGE, 'bugs', 'raft-paper', 'raftscope'].includes(name)
}

/** Returns the path of an article's page, relative to the site's root. */
export function articlePath(name: string, lang: Lang): string {
  return `guide/${lang}/${name}.html`
}

/** In a playlist, a user-written story's name is this prefix and its encoded text. No built-in name has a dot. */
const OWN_STORY_PREFIX = 'story.'

/** Returns whether a name in a playlist is a user-written story. */
export function isOwnStory(name: string): boolean {
  return name.startsWith(OWN_STORY_PREFIX)
}

/** The limits of a custom playlist: its user-written stories, and the characters that it takes in a link. */
export const PLAYLIST_LIMITS = { ownStories: 10, length: 30_000 }

export function fitsPlaylistLimits(list: string): boolean {
  const { ownStories, length } = PLAYLIST_LIMITS
  return list.length <= length && list.split(',').filter(isOwnStory).length <= ownStories
}

/** Returns a story's name in a playlist. For a built-in one, that is its file name without the folder and `.md`. */
export function storyRefToPageName({ kind, id }: StoryUrlRef): string {
  return (kind === 'story' ? OWN_STORY_PREFIX : PREFIXES[kind]) + id
}

/** Returns the URL reference for a name from `storyRefToPageName`. */
export function pageNameToStoryRef(name: string): StoryUrlRef {
  if (isOwnStory(name)) return { kind: 'story', id: name.slice(OWN_STORY_PREFIX.length) }
  const kinds = Object.keys(PREFIXES) as readonly (keyof typeof PREFIXES)[]
  const kind = kinds.find((one) => name.startsWith(PREFIXES[one])) ?? 'scene'
  return { kind, id: name.slice(PREFIXES[kind].length) }
}

/** Returns the name of the guide page that a link such as `../scenes/learner.md` points to, or null for an external link. */
export function guidePageNameFromHref(href: string): string | null {
  return /^(?:(?:\.\.?|[\w-]+)\/)*([\w-]+)\.md(#.*)?$/.exec(href)?.[1] ?? null
}

/** Returns a unique key for a story. It includes the kind, because a scene and an exercise can share an ID. */
export function storyKey({ kind, id }: StoryUrlRef): string {
  return `${kind}:${id}`
}

export const MAX_AUTHOR_NAME_LENGTH = 60

/** Returns the front matter line that names a page's author, or no line for a blank name. */
export function formatAuthorName(name: string): readonly string[] {
  const clean = cleanName(name)
  return clean === '' ? [] : [`by: ${clean}`]
}

/** Returns the name that a page gives for its author, or null. Anyone can claim any name. */
export function parseAuthorName(page: string): string | null {
  const [, head = ''] = /^---\r?\n([^]*?)\n---/.exec(page) ?? []
  return cleanName(/^by:(.*)$/m.exec(head)?.[1] ?? '') || null
}

function cleanName(name: string): string {
  return name
    .trim()
    .slice(0, MAX_AUTHOR_NAME_LENGTH)
    .replaceAll(/[\s\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ')
    .trim()
}

/** The maximum length of a student's name. */
export const MAX_STUDENT_NAME_LENGTH = 80
