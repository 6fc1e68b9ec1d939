/** What the name of one of our pages begins with, by the key that an address has for it. */
const PREFIXES = { lesson: 'lesson-', exercise: 'exercise-', drill: 'night-', scene: '' } as const

export type StoryKind = keyof typeof PREFIXES | 'story'

/** The keys of an address that name a story; of several the first counts. */
export const STORY_KINDS: readonly StoryKind[] = ['scene', 'lesson', 'story', 'exercise', 'drill']

/**
 * A story as an address names it: `#scene=figure-8`, `#lesson=the-leader-dies`, `#drill=3`. Of the kind `story` it is anybody's page,
 * and its id is its text as `encodeText` writes it. Whether we have a page of that name is known when the guide has come.
 */
export interface StorySource {
  readonly kind: StoryKind
  readonly id: string
  /** The lecture that it is a part of: the name of a page of links, or names of stories with commas. An empty `id` means its first. */
  readonly list?: string
}

/** The page of links that is not played: it tells which release of etcd has which bug. */
export const SHELF = 'bugs'

export function isShelf({ kind, id }: StorySource): boolean {
  return kind === 'scene' && id === SHELF
}

/** Its file in `guide/en`, without `.md`. Empty for anybody's page. */
export function pageName({ kind, id }: StorySource): string {
  return kind === 'story' ? '' : PREFIXES[kind] + id
}

/** The address of one of our pages. */
export function sourceOf(name: string): StorySource {
  const kinds = Object.keys(PREFIXES) as readonly (keyof typeof PREFIXES)[]
  const kind = kinds.find((one) => name.startsWith(PREFIXES[one])) ?? 'scene'
  return { kind, id: name.slice(PREFIXES[kind].length) }
}

/** The page that a link in a story leads to, `later-term.md`; null where it leads out of the guide. */
export function linkedPage(href: string): string | null {
  return /^([\w-]+)\.md(#.*)?$/.exec(href)?.[1] ?? null
}

/** Tells one story from every other: a scene and an exercise may have the same id. */
export function storyName({ kind, id }: StorySource): string {
  return `${kind}:${id}`
}
