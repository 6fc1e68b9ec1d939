import { axeViolations } from '../../../../e2e/axe.ts'
import { serveEmbedHostPage } from '../../../../e2e/servers.ts'
import { expect, test } from '../../../../e2e/site.ts'

const BLOCKS = [
  '$ etcdctl put color red\nOK',
  'etcdctl watch color',
  'etcdctl user add ann',
  'etcdctl put color blue\ncurl localhost:2379/version | jq .',
]
  .map((text) => `<p>Some words.</p><div class="highlight"><pre>${text}</pre></div>`)
  .join('')
const buildHostPage = (folder: string): string =>
  `<!doctype html><html lang="en"><title>Docs</title><script src="${folder}etcd-run.js" data-release="3.6" defer></script><main><h1>Docs</h1>${BLOCKS}<pre class="no-run">etcdctl del color</pre></main>`

// Start with empty browser storage.
test.use({ visits: 'first' })

test('a page’s code blocks share one cluster under a strict CSP, load nothing until run, and store nothing', async ({
  page,
}) => {
  const docs = await serveEmbedHostPage(buildHostPage('etcdscope/'), {
    'content-security-policy': "default-src 'none'; script-src 'self'; worker-src 'self'",
  })
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url().replace(docs.url, '')))
  await page.goto(docs.url)
  const blocks = page.locator('etcd-run')
  const run = (block: number) => blocks.nth(block).getByRole('button', { name: /^Run etcdctl/ })
  const output = (block: number) => blocks.nth(block).getByRole('log')
  await expect(blocks).toHaveCount(4)
  await run(1).hover()
  expect(requested).toEqual(['', 'etcdscope/etcd-run.js'])

  await run(1).press('Enter')
  await expect(blocks.nth(1)).toContainText('An earlier block was not run.')
  await expect(run(1)).toBeFocused()
  await run(3).click()
  await expect(output(1)).toHaveText('PUT color blue')
  await expect(output(3)).toContainText('{"etcdserver":"3.6.')
  await expect(output(3)).toContainText('This page has no “jq”.')
  expect(page.workers()).toHaveLength(1)

  await blocks.nth(3).getByRole('button', { name: 'Run them first' }).click()
  for (const promptText of ['Password of ann', 'again']) {
    await expect(output(2)).toContainText(promptText)
    await expect(page.getByLabel('Type a password')).toBeFocused()
    await page.keyboard.type('secret\n')
  }
  await expect(output(2)).toContainText('User ann created')
  await expect(output(2)).not.toContainText('secret')
  await expect(output(1)).toHaveText('PUT color blue PUT color red PUT color blue')
  await blocks.nth(1).getByRole('button', { name: 'Stop' }).click()
  await expect(run(1)).toBeFocused()

  await blocks.nth(0).getByRole('button', { name: 'Start over' }).click()
  await expect(page.getByRole('log')).toHaveCount(0)
  await run(2).click()
  await expect(blocks.nth(2)).toContainText('2 earlier blocks were not run.')
  expect(
    await page.evaluate(
      async () => localStorage.length + (await navigator.serviceWorker.getRegistrations()).length,
    ),
  ).toBe(0)
  await docs.close()
})

test('code blocks also run cross-origin, and See how plays the command until it completes', async ({
  page,
  site,
}) => {
  const docs = await serveEmbedHostPage(buildHostPage(site))
  await page.goto(docs.url)
  await page.getByRole('button', { name: 'Run etcdctl put color red' }).click()
  await expect(page.getByRole('log')).toHaveText('OK')
  expect(await axeViolations(page)).toEqual([])
  await page.getByRole('button', { name: 'See how' }).click()
  const embed = page.locator('etcd-scope')
  await expect(embed).toBeInViewport({ ratio: 0.95 })
  const revision = () =>
    embed.evaluate(async (element: HTMLElementTagNameMap['etcd-scope']) => (await element.state()).revision)
  expect(await revision()).toBe(1)
  await expect.poll(revision, { timeout: 30_000 }).toBe(2)
  await page.getByRole('button', { name: 'Run etcdctl put color blue' }).click()
  await expect(page.locator('etcd-run').last().locator('etcd-scope')).toHaveCount(1)
  await expect(embed).toHaveCount(1)
  await docs.close()
})

test('user-supplied markup cannot make etcd-run.js load a foreign script', async ({
  page,
  allowNotFound,
}) => {
  allowNotFound(/uploads\/a$/)
  const docs = await serveEmbedHostPage(
    '<img name="currentScript" src="/uploads/a"><script src="etcdscope/etcd-run.js"></script><pre>etcdctl put a 1</pre>',
  )
  const scripts: string[] = []
  page.on('request', (request) => request.resourceType() === 'script' && scripts.push(request.url()))
  await page.goto(docs.url)
  await page.getByRole('button', { name: /^Run/ }).click()
  await expect.poll(() => scripts.join()).toMatch(/run\/panels/)
  expect(scripts.filter((url) => url.includes('uploads'))).toEqual([])
  await docs.close()
})
