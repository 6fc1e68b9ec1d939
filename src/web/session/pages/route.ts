import type { StoryUrlRef } from '../../../story/story-ref.ts'

/**
 * The parameters of each top-level page, by name.
 * @public A feature adds its pages with `declare module`.
 */
export interface RouteParams {
  /** `demo` is the demo that plays in it, and the zero-based step at which that opens. */
  playground: { readonly demo?: { readonly source: StoryUrlRef; readonly step: number } }
  learn: object
  teach: object
  /** A scene, lesson, exercise or user-written story. */
  story: {
    readonly source: StoryUrlRef
    /** Zero-based. A step past the end means the last one. */
    readonly step: number
    /** True if the current run is an attempt at this exercise, which continues instead of starting over. */
    readonly resumes: boolean
    /** The name of the student who submitted the attempt. */
    readonly author: string | null
  }
}

export type PageName = keyof RouteParams

/** A top-level page with its parameters. Its `PageSpec` maps it to a URL and a screen. */
export type Route<P extends PageName = PageName> = { [K in P]: { readonly page: K } & RouteParams[K] }[P]

export const PLAYGROUND_ROUTE: Route = { page: 'playground' }
export const LEARN_ROUTE: Route = { page: 'learn' }
