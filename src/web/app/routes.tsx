import type { ReactNode } from 'react'

import { BUG_CATALOG_PAGE } from '../../model/story/source.ts'
import { storyRefFromUrlHash } from '../api/url-state.ts'
import { PLAYGROUND_ROUTE, type Route } from '../session/route.ts'
import type { UrlHashParams } from '../session/store/share-state.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { RunScreen } from './RunScreen.tsx'

const CompareScreen = lazyComponent(async () => (await import('./CompareScreen.tsx')).CompareRunsScreen)
const BugCatalogScreen = lazyComponent(async () => (await import('./BugCatalogScreen.tsx')).BugCatalogScreen)
const LogTableScreen = lazyComponent(async () => (await import('./LogTableScreen.tsx')).LogTableScreen)

interface RouteSpec<R extends Route> {
  /** Returns the route that a URL names, or null if it names another page. */
  parse(url: UrlHashParams): R | null
  /** Returns the URL keys that `parse` reads back. */
  print(route: R): Partial<UrlHashParams>
  render(route: R): ReactNode
  /** Whose run is on screen. The URL includes the user's run, and a story's only once the user has changed it. */
  readonly run: 'user' | 'story' | 'none'
}

/** Every top-level page. The first one that parses a URL wins. A page without keys of its own uses `page=<name>`. */
const ROUTES: { readonly [P in Route['page']]: RouteSpec<Extract<Route, { page: P }>> } = {
  bugs: {
    parse: ({ scene, release }) => (scene === BUG_CATALOG_PAGE ? { page: 'bugs', release } : null),
    print: ({ release }) => ({ scene: BUG_CATALOG_PAGE, release }),
    render: ({ release }) => <BugCatalogScreen release={release} />,
    run: 'none',
  },
  story: {
    parse: (url) => {
      const source = storyRefFromUrlHash(url)
      if (source === null) return null
      // A recording with a step is a changed run of a scene or lesson. Without one, it is an attempt at an exercise.
      const resumes = url.recording !== null && url.step === null
      return { page: 'story', source, step: (url.step ?? 1) - 1, resumes, author: url.author }
    },
    print: ({ source, step, author }) => ({
      ...(source.id !== '' && { [source.kind]: source.id }),
      playlist: source.list ?? null,
      step: step > 0 && Number.isFinite(step) ? step + 1 : null,
      author,
    }),
    render: () => <RunScreen />,
    run: 'story',
  },
  compare: {
    parse: ({ compared }) => (compared === null ? null : { page: 'compare', change: compared }),
    print: ({ change }) => ({ compared: change }),
    render: ({ change }) => (
      <RunScreen>
        <CompareScreen change={change} />
      </RunScreen>
    ),
    run: 'user',
  },
  editor: {
    parse: ({ editor }) => (editor === null ? null : { page: 'editor', editor }),
    print: ({ editor }) => ({ editor }),
    render: () => <RunScreen />,
    run: 'user',
  },
  logs: {
    parse: ({ page, logs, answers, classSeed, author }) =>
      page === 'logs' || logs !== null
        ? { page: 'logs', logs, hidesAnswers: answers === false, classSeed, author }
        : null,
    print: ({ hidesAnswers, ...keys }) => ({ ...keys, answers: hidesAnswers ? false : null }),
    render: (route) => <LogTableScreen route={route} />,
    run: 'none',
  },
  learn: namedPage('learn'),
  teach: namedPage('teach'),
  inspect: namedPage('inspect'),
  playground: {
    parse: ({ page }) => (page === 'playground' ? { page } : null),
    print: () => ({}),
    render: () => <RunScreen />,
    run: 'user',
  },
}

/** Returns the spec of a page whose URL is only `page=<name>`. */
function namedPage<P extends 'learn' | 'teach' | 'inspect'>(page: P) {
  return {
    parse: (url: UrlHashParams) => (url.page === page ? { page } : null),
    print: () => ({ page }),
    render: () => <RunScreen />,
    run: 'none',
  } as const
}

/** Returns the route that a URL names. The default is the playground. */
export function parseRoute(url: UrlHashParams): Route {
  for (const spec of Object.values(ROUTES)) {
    const route = spec.parse(url)
    if (route !== null) return route
  }
  return PLAYGROUND_ROUTE
}

export function routeSpec(route: Route): RouteSpec<Route> {
  return ROUTES[route.page]
}
