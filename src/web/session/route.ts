import type { ComparisonSettingChange } from '../../model/recording/setting-change.ts'
import { isBugCatalog, type StoryUrlRef } from '../../model/story/source.ts'
import type { EtcdRelease } from '../../model/releases/release-name.ts'

/** The editors that the Teach page lists. */
export const AUTHORING_EDITOR_IDS = ['assignment', 'captions', 'script', 'grades'] as const
export type AuthoringEditorId = (typeof AUTHORING_EDITOR_IDS)[number]

/** The top-level page. `app/routes.tsx` maps each one to its URL keys and its screen. */
export type Route =
  | { readonly page: 'playground' }
  | { readonly page: 'learn' }
  | { readonly page: 'teach' }
  /** Real data dirs and logs. The cluster appears beside them only while it runs from them. */
  | { readonly page: 'inspect' }
  /** The current run beside a replay of it with one setting changed. */
  | { readonly page: 'compare'; readonly change: ComparisonSettingChange }
  | { readonly page: 'editor'; readonly editor: AuthoringEditorId }
  /** A scene, lesson, exercise, drill or user-written story. */
  | {
      readonly page: 'story'
      readonly source: StoryUrlRef
      /** Zero-based. A step past the end means the last one. */
      readonly step: number
      /** True if the current run is an attempt at this exercise, which continues instead of starting over. */
      readonly resumes: boolean
      /** The name of the student who submitted the attempt. */
      readonly author: string | null
    }
  /** A table of Raft logs, and what follows from it. */
  | {
      readonly page: 'logs'
      /** The table as text, which may be malformed. Null for the default table. */
      readonly logs: string | null
      readonly hidesAnswers: boolean
      /** If set, the page instead gives each student a table, derived from this number and the student's name. */
      readonly classSeed: number | null
      /** The teacher who set that exercise. */
      readonly author: string | null
    }
  /** The catalog of real etcd bugs, optionally for one release. */
  | { readonly page: 'bugs'; readonly release: EtcdRelease | null }

export const PLAYGROUND_ROUTE: Route = { page: 'playground' }
export const LEARN_ROUTE: Route = { page: 'learn' }
export const LOG_TABLE_ROUTE: Route = {
  page: 'logs',
  logs: null,
  hidesAnswers: false,
  classSeed: null,
  author: null,
}

/** Returns whether a page is about a run, the user's or a story's. The other pages keep the user's run in the background. */
export function hasOwnRun({ page }: Route): boolean {
  return !['learn', 'teach', 'inspect', 'bugs', 'logs'].includes(page)
}

/** Returns the route that opens a guide page at a zero-based step. */
export function routeToStoryPage(source: StoryUrlRef, step = 0): Route {
  return isBugCatalog(source)
    ? { page: 'bugs', release: null }
    : { page: 'story', source, step, resumes: false, author: null }
}
