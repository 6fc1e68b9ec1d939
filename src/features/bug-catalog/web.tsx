import type { EtcdRelease } from '../../model/releases/release-name.ts'
import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import type { PageSpec } from '../../web/session/pages.ts'
import { BUG_CATALOG_PAGE } from '../../model/story/source.ts'
import type { WebFeature } from '../../web/session/features.ts'

declare module '../../web/session/route.ts' {
  interface RouteParams {
    /** The catalog of real etcd bugs, optionally for one release. */
    bugs: { readonly release: EtcdRelease | null }
  }
}

const BugCatalogScreen = lazyComponent(
  async () => (await import('./web/BugCatalogScreen.tsx')).BugCatalogScreen,
)

const page: PageSpec<'bugs'> = {
  page: 'bugs',
  section: 'learn',
  run: 'none',
  parse: ({ scene, release }) => (scene === BUG_CATALOG_PAGE ? { page: 'bugs', release } : null),
  print: ({ release }) => ({ scene: BUG_CATALOG_PAGE, release }),
  render: ({ release }) => <BugCatalogScreen release={release} />,
}

export const bugCatalog: WebFeature = { pages: [page] }
