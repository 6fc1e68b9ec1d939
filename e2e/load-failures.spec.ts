import type { Page, Route } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { extname, join, posix } from 'node:path'

import { rotateColumns } from '../tests/support/scale.ts'
import { DIST_DIR, serveEmbedHostPage, serveSite } from './servers.ts'
import { expect, test } from './site.ts'
import { crashLeader, chooseFromMenu } from './user-actions.ts'

const FAILED = /could not be loaded, because a file is missing or the connection failed|加载失败/
const locateNotice = (page: Page) => page.getByRole('alert').filter({ hasText: FAILED })
const readInputs = (page: Page) => page.evaluate<unknown[]>('etcdscope.recording().inputs')
const abort = (route: Route) => route.abort()

/** Two visits that together load every kind of file. `shows` matches once a visit has loaded. The entries are the same for both. */
const VISITS = [
  { name: 'a first visit', hash: '', shows: '[data-tour-step]', failsEntries: true },
  {
    name: 'a recorded story in Chinese',
    hash: '#scene=kubernetes-apply&lang=zh',
    shows: '[data-story=here]',
    failsEntries: false,
  },
]

/** The files that only speed the page up or decorate it. It must work without them, and gives no notice. */
const OPTIONAL_FILES = /^stories\/|^assets\/boot-|\.(woff2|svg)$/

/** Returns the tag with which `index.html` loads a file, if it does. */
function findTag(path: string): string | undefined {
  return readFileSync(join(DIST_DIR, 'index.html'), 'utf8')
    .split('<')
    .find((tag) => tag.includes(path))
}

/** Returns true for a file that `index.html` or `new Worker` loads, and false for a lazy chunk. */
function isEntry(path: string): boolean {
  return findTag(path) !== undefined || path.startsWith('assets/worker-')
}

/** Groups site-relative paths by folder and extension. The page script's imports are a kind, and so is each other entry. */
function groupByKind(paths: Iterable<string>): readonly string[][] {
  const kinds = new Map<string, string[]>()
  for (const path of [...paths].sort()) {
    const entry = findTag(path)?.includes('preload') === true ? 'imports' : path
    const kind = isEntry(path) ? entry : `${posix.dirname(path)}/*${extname(path)}`
    kinds.set(kind, [...(kinds.get(kind) ?? []), path])
  }
  return [...kinds.values()]
}

test.describe('for a new visitor', () => {
  test.use({ visits: 'first' })

  for (const { name, hash, shows, failsEntries } of VISITS)
    test(`each kind of file that ${name} requests gives a notice when it fails, and a retry loads it`, async ({
      page,
    }) => {
      test.slow()
      const requested = new Set<string>()
      const site = await serveSite({ onRequest: (path) => requested.add(path.slice(1)) })
      const visit = async (): Promise<void> => {
        await page.goto('about:blank')
        await page.goto(site.url + hash)
      }
      const expectLoaded = async (): Promise<void> => {
        // The first visit also waits for the server to play the story.
        await expect(page.locator(shows)).toBeVisible({ timeout: 180_000 })
        await expect(page.getByRole('alert')).toHaveCount(0)
      }
      await visit()
      await expectLoaded()
      const needed = [...requested].filter(
        (path) => path !== '' && !OPTIONAL_FILES.test(path) && (failsEntries || !isEntry(path)),
      )
      expect(needed).not.toEqual([])

      for (const path of groupByKind(needed).flatMap((kind, row) => rotateColumns(row, kind)))
        await test.step(path, async () => {
          await page.context().route(site.url + path, abort)
          await visit()
          await expect(locateNotice(page)).toBeInViewport()
          await expect(page.locator('#poster')).toHaveCount(0)
          await page.context().unroute(site.url + path)
          const reloaded = page.waitForEvent('load')
          await locateNotice(page)
            .getByRole('button', { name: /Try again|重试/ })
            .click()
          await reloaded
          await expectLoaded()
        })

      await page.context().route((url) => OPTIONAL_FILES.test(url.pathname.slice(1)), abort)
      await visit()
      await expectLoaded()
      await site.close()
    })

  for (const script of ['page', 'worker-main'])
    test(`a ${script} script that throws replaces the poster with the notice`, async ({
      page,
      site,
      failures,
    }) => {
      await page.route(`**/assets/${script}-*.js`, (route) =>
        route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("broken")' }),
      )
      await page.goto(site)
      await expect(locateNotice(page)).toBeVisible()
      await expect(page.locator('#poster')).toHaveCount(0)
      // Taking the expected error keeps it from failing the test.
      expect(failures.errors.splice(0).filter((error) => error !== 'broken')).toEqual([])
    })
})

test('the page continues without a chunk, and a retry keeps what the user did', async ({ page, site }) => {
  await page.goto(`${site}#t=2s&play=0`)
  await crashLeader(page)
  await page.evaluate('etcdscope.pause()')
  const inputs = await readInputs(page)
  await page.context().route('**/assets/**', abort)

  const result = await page.evaluate("etcdscope.act('etcdctl version')")
  expect(result).toMatchObject({ stderr: expect.stringContaining('could not be loaded') })
  await locateNotice(page).getByRole('button', { name: 'Dismiss' }).click()
  await expect(locateNotice(page)).toHaveCount(0)

  await chooseFromMenu(page, 'More views', 'Sequence')
  await expect(locateNotice(page)).toBeVisible()
  await page.context().unroute('**/assets/**')
  await locateNotice(page).getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('application', { name: 'Sequence diagram' })).toBeVisible()
  expect(await readInputs(page)).toEqual(inputs)
})

test('opening a member without its chunk gives the notice, and the cluster stays on the stage', async ({
  page,
  site,
}) => {
  await page.context().route('**/assets/inside-view-*.js', abort)
  await page.goto(`${site}#t=2s&play=0`)
  await page.getByRole('tab', { name: 'Inside' }).click()
  await expect(locateNotice(page)).toBeVisible()
  await expect(page.getByRole('button', { name: /^n\d, leader/ })).toBeVisible()
  await page.context().unroute('**/assets/inside-view-*.js')
  await page.goto('about:blank')
  await page.goto(`${site}#t=2s&play=0`)
  await page.getByRole('tab', { name: 'Inside' }).click()
  await expect(page.getByRole('toolbar', { name: /^Inside n\d/ })).toBeAttached()
})

test('opening a feature without the lazy texts gives the notice, and the cluster stays on the stage', async ({
  page,
  site,
}) => {
  await page.context().route('**/assets/lang/en-lazy-*.js', abort)
  await page.goto(`${site}#create=grades&t=2s&play=0`)
  await expect(locateNotice(page)).toBeVisible()
  await expect(page.getByRole('button', { name: /^n1, / })).toBeVisible()
  await page.context().unroute('**/assets/lang/en-lazy-*.js')
  await locateNotice(page).getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByLabel(/^Paste the links/)).toBeVisible()
})

test('a running embed shows the notice, and once it has been changed, retries its run in a new tab', async ({
  page,
  site,
}) => {
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><script src="${site}etcd-scope.js"></script><etcd-scope href="#v=1&t=2s"></etcd-scope>`,
  )
  const frame = page.frameLocator('etcd-scope >> iframe')
  const call = (code: string) => page.evaluate(`document.querySelector('etcd-scope').${code}`)
  await page.goto(docs.url)
  await call("act('crash n1')")

  await page.context().route('**/lang/*', abort)
  await call("show({ lang: 'zh' })")
  await expect(frame.getByRole('alert')).toContainText(FAILED)
  await page.context().unroute('**/lang/*')
  const opened = page.context().waitForEvent('page')
  await frame.getByRole('button', { name: 'Try again' }).click()
  const tab = await opened
  await expect(tab.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  expect(await readInputs(tab)).toEqual(await call('recording().then(({ inputs }) => inputs)'))
  await docs.close()
})
