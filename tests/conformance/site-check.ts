import type { Page } from '@playwright/test'

/**
 * A feature's test of one of the documentation sites that `sites.test.ts` builds. A feature exports a list of them as
 * `SITE_CHECKS` from its `site-checks.ts`, so that the package and each site are built only once.
 */
export interface SiteCheck {
  /** The name of the site, such as `Docusaurus`. */
  readonly site: string
  readonly title: string
  /** Writes the pages that the test needs into the site's source folder, before the site is built. */
  addPages(siteFolder: string): void
  /** Tests the site that is served at `url`. */
  run(page: Page, url: string): Promise<void>
}
