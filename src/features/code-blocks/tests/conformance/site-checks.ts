import { expect } from '@playwright/test'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import type { SiteCheck } from '../../../../../tests/conformance/site-check.ts'
import { buildDocsMarkdown, runDocsPage } from '../../e2e/docs-pages.ts'
import { DOCS_PAGE_FIXTURES } from '../docs-pages.ts'

interface SitePages {
  readonly site: string
  /** The pages of etcd's documentation to add. */
  readonly pages: readonly string[]
  /** The source folder of the pages, relative to the site. */
  readonly folder: string
  /** The text before and after a page's name in its URL. */
  readonly prefix?: string
  readonly suffix?: string
  /** The minimum number of blocks that must print the captured output. */
  readonly minMatching?: number
}

const ONE_PAGE = ['dev-guide/interacting_v3']
const SITES: readonly SitePages[] = [
  { site: 'Docusaurus', pages: ONE_PAGE, folder: 'docs' },
  { site: 'VitePress', pages: ONE_PAGE, folder: '', suffix: '.html' },
  {
    site: 'Docsy',
    pages: Object.keys(DOCS_PAGE_FIXTURES),
    folder: 'content/docs',
    prefix: 'docs/',
    minMatching: 94,
  },
  { site: 'MkDocs', pages: ONE_PAGE, folder: 'docs' },
]

/** `ETCD_WEBSITE` may name a checkout of etcd's website, whose pages then replace the recorded blocks. */
export const SITE_CHECKS = SITES.map(
  ({ site, pages, folder, prefix = '', suffix = '/', minMatching = 1 }): SiteCheck => ({
    site,
    title: "runs the code blocks of etcd's documentation",
    addPages(siteFolder) {
      mkdirSync(join(siteFolder, folder), { recursive: true })
      for (const name of pages)
        writeFileSync(
          join(siteFolder, folder, `${pageFileName(name)}.md`),
          buildDocsMarkdown(name, process.env.ETCD_WEBSITE),
        )
    },
    async run(page, url) {
      let asCaptured = 0
      for (const name of pages) {
        await page.goto(`${url}${prefix}${pageFileName(name)}${suffix}`)
        const results = await runDocsPage(page, name)
        expect(
          results.filter(({ difference }) => difference !== ''),
          name,
        ).toEqual([])
        asCaptured += results.filter(({ outcome }) => outcome === 'as captured').length
      }
      expect(asCaptured).toBeGreaterThanOrEqual(minMatching)
    },
  }),
)

function pageFileName(page: string): string {
  return page.replaceAll('/', '-')
}
