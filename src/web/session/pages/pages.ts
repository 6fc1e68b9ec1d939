import type { ReactNode } from 'react'

import { type PageName, type Route, PLAYGROUND_ROUTE } from './route.ts'
import { type Texts, getTranslator } from '../../../i18n/translator.ts'
import type { Result } from '../../../base/result.ts'
import type { UrlError } from '../../../model/errors/user-error.ts'
import { defined } from '../../../base/assert.ts'
import {
  MAX_STUDENT_NAME_LENGTH,
  type StoryUrlRef,
  STORY_KINDS,
  withExerciseVersion,
} from '../../../story/story-ref.ts'
import type { StoryState } from '../story/story-state.ts'
import type { AppState } from '../store/app-state.ts'
import { EMPTY_URL_HASH_PARAMS, type UrlHashParams } from '../url/url-keys.ts'

/** How a top-level page appears in the URL and on screen. */
export interface PageSpec<P extends PageName = PageName> {
  readonly page: P
  /** The page whose link the header highlights, such as `learn`. */
  readonly section: PageName
  /** Gives the page its own link in the header, to `#page=<name>`. */
  readonly headerLabel?: Texts<string>
  /**
   * Whose run is on screen. The URL includes the user's run and a tool's `preview`, and a story's only once the user has changed
   * it. The user's run is set aside while another is on screen.
   */
  readonly run: 'user' | 'preview' | 'story' | 'none'
  /** Validators for the page's own URL keys. `parse` finds the valid values in `pageKeys`. */
  readonly keys?: Readonly<Record<string, (value: string) => Result<unknown, UrlError>>>
  /** Returns the route that a URL names, or null if it names another page. */
  parse(url: UrlHashParams): Route<P> | null
  /** Returns the URL keys that `parse` reads back. */
  print(route: Route<P>): Partial<UrlHashParams>
  /** Renders the whole screen. The default is `RunScreen`. A page without a cluster wraps its content in `ContentPage`. */
  render?(route: Route<P>): ReactNode
  /** Whether the page opens on the task panel (see `TaskPanelContext`). */
  readonly opensTaskPanel?: true
  /** For a page that generates stories: how such a story names this page, and the button that returns to it. */
  readonly storyParent?: Texts<{ readonly title: string; readonly back: string }>
}

/** Returns the name and the URL mapping of a page without parameters, whose URL is `#page=<name>`. */
function namedPage<const P extends PageName>(page: P) {
  return {
    page,
    parse: (url: UrlHashParams) => (url.page === page ? { page } : null),
    print: () => ({ page }),
  }
}

const STORY_PAGE: PageSpec<'story'> = {
  page: 'story',
  section: 'learn',
  run: 'story',
  parse: (url) => {
    const source = storyRefFromUrlHash(url)
    if (source === null || source.kind === 'demo') return null
    // A recording with a step is a changed run of a scene or lesson. Without one, it is an attempt at an exercise.
    const resumes = url.recording !== null && url.step === null
    return {
      page: 'story',
      source,
      step: (url.step ?? 1) - 1,
      resumes,
      author: resumes ? (url.author?.slice(0, MAX_STUDENT_NAME_LENGTH) ?? null) : null,
    }
  },
  print: ({ source, step, author }) => ({
    ...(source.id !== '' && { [source.kind]: source.id }),
    exerciseVersion: source.version ?? null,
    playlist: source.list ?? null,
    step: step > 0 && Number.isFinite(step) ? step + 1 : null,
    author,
  }),
}

const PLAYGROUND_PAGE: PageSpec<'playground'> = {
  page: 'playground',
  section: 'playground',
  headerLabel: (lang) => getTranslator(lang)('shell.playground'),
  run: 'user',
  parse: ({ demo, step }) =>
    demo === null
      ? null
      : { page: 'playground', demo: { source: { kind: 'demo', id: demo }, step: (step ?? 1) - 1 } },
  print: ({ demo }) => ({ demo: demo?.source.id ?? null }),
}

const shellText =
  (key: 'learn' | 'teach'): Texts<string> =>
  (lang) =>
    getTranslator(lang)(`shell.${key}`)

const CORE_PAGES: readonly PageSpec[] = [
  PLAYGROUND_PAGE,
  { ...namedPage('learn'), section: 'learn', headerLabel: shellText('learn'), run: 'none' },
  { ...namedPage('teach'), section: 'teach', headerLabel: shellText('teach'), run: 'none' },
  STORY_PAGE,
]

let pages = CORE_PAGES

/** Sets the pages that exist besides the core's. Only `installFeatures` calls this. */
export function setFeaturePages(added: readonly PageSpec[]): void {
  pages = [...CORE_PAGES, ...added]
}

/** Returns every page, the core's first. */
export function listPages(): readonly PageSpec[] {
  return pages
}

export function getPage(name: PageName): PageSpec {
  return defined(
    pages.find(({ page }) => page === name),
    `the page ${name} is installed`,
  )
}

/** Returns the route that a URL names, or else the playground. A story takes precedence, and then the last page that accepts the URL. */
export function parseRoute(keys: Partial<UrlHashParams>): Route {
  const given = { ...EMPTY_URL_HASH_PARAMS, ...keys }
  const url = storyRefFromUrlHash(given) === null ? given : { ...given, page: null, pageKeys: {} }
  return pages.map((spec) => spec.parse(url)).findLast((route) => route !== null) ?? PLAYGROUND_ROUTE
}

/** Returns the route that opens a guide page at a zero-based step. */
export function routeToStoryPage(source: StoryUrlRef, step = 0): Route {
  if (source.kind === 'demo') return { page: 'playground', demo: { source, step } }
  return { page: 'story', source, step, resumes: false, author: null }
}

/**
 * Returns the route with the story and the step that are on screen. The store has those that were opened, and since then the
 * player may have moved on, or a playlist may have been resolved to its first story.
 */
export function getShownRoute(route: Route, { context: { source, step } }: StoryState): Route {
  return route.page === 'story' && source !== null ? { ...route, source, step } : route
}

export function isDemoRoute(route: Route): boolean {
  return route.page === 'playground' && route.demo !== undefined
}

/** Returns whether a route shows a run of its own instead of the playground's. */
export function bringsOwnRun(route: Route): boolean {
  return isDemoRoute(route) || ['story', 'preview'].includes(getPage(route.page).run)
}

/** Returns whether the page shows a cluster. The other pages keep the user's run in the background. */
export function selectHasCluster({ route }: Pick<AppState, 'route'>): boolean {
  return getPage(route.page).run !== 'none'
}

/** Returns the story that the URL names, or null. */
export function storyRefFromUrlHash(state: UrlHashParams): StoryUrlRef | null {
  const list = state.playlist === null ? {} : { list: state.playlist }
  for (const kind of STORY_KINDS) {
    const id = state[kind]
    if (id !== null) return withExerciseVersion({ kind, id, ...list }, state.exerciseVersion, state.recording)
  }
  return state.playlist === null ? null : { kind: 'scene', id: '', ...list }
}
