import { holdHttpRequests } from './hold-requests.ts'
import { chooseFromMenu } from './user-actions.ts'
import { expect, readLeaderName, test } from './site.ts'

const WORKER_SCRIPT = '**/assets/worker-main-*.js'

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
    await page.goto(`${site}#t=2s&play=0&lang=${lang}`, { waitUntil: 'domcontentloaded' })
    await expect(page.locator('#root [role=status]').first()).toBeVisible()
    await page.clock.fastForward('10:00')
    await expect(page.getByText(notice)).toBeVisible()
    await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'loading')
    release()
    await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
    await expect(page.getByText(notice)).toHaveCount(0)
  })

test('a lazy dialog appears as soon as its chunk arrives, without waiting for a timer', async ({
  page,
  site,
}) => {
  await page.clock.install({ time: 0 })
  const release = await holdHttpRequests(page, /OpenFilesDialog/)
  await page.goto(`${site}#t=2s&play=0`)
  await readLeaderName(page)
  await page.clock.pauseAt(3_600_000)
  await chooseFromMenu(page, 'More', 'Open real files…')
  release()
  await expect(page.getByRole('dialog', { name: 'Open real files' })).toBeVisible()
})
