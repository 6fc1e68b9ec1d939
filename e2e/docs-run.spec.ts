import { axeViolations } from './axe.ts'
import { docsOf, expect, test } from './site.ts'

const BLOCKS = [
  '$ etcdctl put color red\nOK',
  'etcdctl watch color',
  'etcdctl user add ann',
  'etcdctl put color blue\ncurl localhost:2379/version | jq .',
]
  .map((text) => `<p>Some words.</p><div class="highlight"><pre>${text}</pre></div>`)
  .join('')
const pageOf = (folder: string): string =>
  `<!doctype html><html lang="en"><title>Docs</title><script src="${folder}etcd-run.js" data-release="3.6" defer></script><main><h1>Docs</h1>${BLOCKS}<pre class="no-run">etcdctl del color</pre></main>`

// Nothing is stored beforehand, either.
test.use({ visits: 'first' })

test('the blocks of a page run on one cluster, under a strict policy, and nothing is loaded before or stored after', async ({
  page,
}) => {
  const docs = await docsOf(pageOf('etcdscope/'), {
    'content-security-policy': "default-src 'none'; script-src 'self'; worker-src 'self'",
  })
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url().replace(docs.url, '')))
  await page.goto(docs.url)
  const blocks = page.locator('etcd-run')
  const run = (block: number) => blocks.nth(block).getByRole('button', { name: /^Run etcdctl/ })
  const answer = (block: number) => blocks.nth(block).getByRole('log')
  await expect(blocks).toHaveCount(4)
  await run(1).hover()
  expect(asked).toEqual(['', 'etcdscope/etcd-run.js'])

  await run(1).press('Enter')
  await expect(blocks.nth(1)).toContainText('An earlier block was not run.')
  await expect(run(1)).toBeFocused()
  await run(3).click()
  await expect(answer(1)).toHaveText('PUT color blue')
  await expect(answer(3)).toContainText('{"etcdserver":"3.6.')
  await expect(answer(3)).toContainText('This page has no “jq”.')
  expect(page.workers()).toHaveLength(1)

  await blocks.nth(3).getByRole('button', { name: 'Run them first' }).click()
  for (const asks of ['Password of ann', 'again']) {
    await expect(answer(2)).toContainText(asks)
    await expect(page.getByLabel('Type a password')).toBeFocused()
    await page.keyboard.type('secret\n')
  }
  await expect(answer(2)).toContainText('User ann created')
  await expect(answer(2)).not.toContainText('secret')
  await expect(answer(1)).toHaveText('PUT color blue PUT color red PUT color blue')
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

test('from another origin they run, too, and See how plays the command to its answer', async ({
  page,
  site,
}) => {
  const docs = await docsOf(pageOf(site))
  await page.goto(docs.url)
  await page.getByRole('button', { name: 'Run etcdctl put color red' }).click()
  await expect(page.getByRole('log')).toHaveText('OK')
  expect(await axeViolations(page)).toEqual([])
  await page.getByRole('button', { name: 'See how' }).click()
  const picture = page.locator('etcd-scope')
  await expect(picture).toBeInViewport({ ratio: 0.95 })
  const revision = () =>
    picture.evaluate(async (element: HTMLElementTagNameMap['etcd-scope']) => (await element.state()).revision)
  expect(await revision()).toBe(1)
  await expect.poll(revision, { timeout: 30_000 }).toBe(2)
  await page.getByRole('button', { name: 'Run etcdctl put color blue' }).click()
  await expect(page.locator('etcd-run').last().locator('etcd-scope')).toHaveCount(1)
  await expect(picture).toHaveCount(1)
  await docs.close()
})
