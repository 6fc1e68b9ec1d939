import { holdHttpRequests } from './hold-requests.ts'
import { chooseFromMenu } from './user-actions.ts'
import { expect, readLeaderName, test } from './site.ts'

const WORKER_SCRIPT = '**/assets/worker-*.js'

for (const [lang, notice] of [
  ['en', 'Still loading.'],
  ['zh', '仍在加载。'],
] as const)
  test(`a worker script that takes ten minutes shows a notice and then runs (${lang})`, async ({
    page,
    site,
  }) => {
    await page.clock.install()
    const release = await holdHttpRequests(page, WORKER_SCRIPT)
    const fallbacks: string[] = []
    page.on('request', (request) => request.url().includes('/engine-') && fallbacks.push(request.url()))
    await page.goto(`${site}#t=2s&play=0&lang=${lang}`, { waitUntil: 'domcontentloaded' })
    await expect(page.locator('#root [role=status]').first()).toBeVisible()
    await page.clock.fastForward('10:00')
    await expect(page.getByText(notice)).toBeVisible()
    await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'loading')
    release()
    await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
    await expect(page.getByText(notice)).toHaveCount(0)
    expect(fallbacks).toEqual([])
  })

test('a worker that throws while it starts is replaced by the fallback', async ({ page, site }) => {
  await page.route(WORKER_SCRIPT, async (route) => {
    const script = await (await route.fetch()).text()
    await route.fulfill({ contentType: 'text/javascript', body: `self.MessageChannel = undefined;${script}` })
  })
  await page.goto(`${site}#t=2s&play=0`)
  await readLeaderName(page)
})

test('a lazy dialog appears as soon as its chunk arrives, without waiting for a timer', async ({
  page,
  site,
}) => {
  await page.clock.install({ time: 0 })
  const release = await holdHttpRequests(page, /part-OpenFilesDialog/)
  await page.goto(`${site}#t=2s&play=0`)
  await readLeaderName(page)
  await page.clock.pauseAt(3_600_000)
  await chooseFromMenu(page, 'More', 'Open real files…')
  release()
  await expect(page.getByRole('dialog', { name: 'Open real files' })).toBeVisible()
})

test.describe('on a first visit', () => {
  test.use({ visits: 'first' })

  test('a page script that throws replaces the poster with an error', async ({ page, site, failures }) => {
    await page.route('**/assets/page-*.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("broken")' }),
    )
    await page.goto(site)
    await expect(page.getByRole('alert')).toContainText('The page could not be loaded.')
    await expect(page.locator('#poster')).toHaveCount(0)
    // Taking the expected error keeps it from failing the test.
    expect(failures.errors.splice(0)).toEqual(['broken'])
  })

  for (const script of ['page', 'part-renderer'])
    test(`a ${script} script that fails to load replaces the poster with an error`, async ({
      page,
      site,
      failures,
    }) => {
      await page.route(`**/assets/${script}-*.js`, (route) => route.abort())
      await page.goto(site)
      await expect(page.getByRole('alert')).toContainText('The page could not be loaded.')
      await expect(page.locator('#poster')).toHaveCount(0)
      expect(failures.errors.splice(0)).toEqual(
        script === 'page' ? [] : [expect.stringContaining('could not be loaded')],
      )
    })
})
