import { holdHttpRequests } from './hold-requests.ts'
import { chooseFromMenu, locateMemberCard } from './user-actions.ts'
import { serveSite } from './servers.ts'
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

for (const [path, needed] of [
  ['#t=2s&play=1', ['/worker/start-', '/en-startup-', /controls-[\w-]+\.js/]],
  ['embed.html#demo=election&play=1', ['/worker/start-', '/en-startup-', '/demos.bin']],
] as const)
  test(`${path} requests its files alongside its script, and then needs only the paint worker`, async ({
    page,
  }) => {
    const requested: string[] = []
    const site = await serveSite({ onRequest: (url) => requested.push(url) })
    const script = /\/(page|embed)-[\w-]+\.js$/
    const release = await holdHttpRequests(page, script)
    await page.goto(site.url + path, { waitUntil: 'commit' })
    for (const part of needed) await expect.poll(() => requested.join()).toMatch(part)
    await page.evaluate('etcdscopeBoot.worker.then(Boolean)')
    expect(requested.join()).not.toContain('.woff2')
    await page.context().route(
      ({ pathname }) => !script.test(pathname) && !pathname.includes('paint-worker'),
      () => undefined,
    )
    release()
    await expect(page.getByTestId('stage').locator('canvas')).toBeVisible({ timeout: 0 })
    await page.close()
    await site.close()
  })

test('a figure carries out Take over while its controls are still loading', async ({ page, site }) => {
  const release = await holdHttpRequests(page, /\/controls-/)
  await page.goto(`${site}embed.html#demo=election&controls=play`, { waitUntil: 'commit' })
  await readLeaderName(page)
  await page.getByRole('button', { name: 'Take over' }).click()
  await expect(page.getByRole('button', { name: 'Start over' })).toBeVisible()
  release()
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
})

test('the API exists while the controls are still loading', async ({ page, site }) => {
  const release = await holdHttpRequests(page, /controls-[\w-]+\.js$/)
  await page.goto(`${site}#t=2s`, { waitUntil: 'domcontentloaded' })
  expect(await page.evaluate('typeof etcdscope.ready')).toBe('function')
  release()
  await readLeaderName(page)
})

test('a lazy view appears as soon as its chunk arrives, without waiting for a timer', async ({
  page,
  site,
}) => {
  await page.clock.install({ time: 0 })
  const release = await holdHttpRequests(page, /SequenceView/)
  await page.goto(`${site}#t=2s&play=0`)
  await readLeaderName(page)
  await page.clock.pauseAt(3_600_000)
  await chooseFromMenu(page, 'More views', 'Sequence')
  release()
  await expect(page.getByRole('application', { name: 'Sequence diagram' })).toBeVisible()
})

test('the controls of the playground open and take keys without any further file', async ({ page, site }) => {
  await page.goto(`${site}#t=2s&play=0`)
  await readLeaderName(page)
  await holdHttpRequests(page, '**/assets/**')

  await page.keyboard.press('1')
  await expect(locateMemberCard(page, 'n1')).toBeVisible()
  await page.keyboard.press('Escape')
  await page.keyboard.press('Enter')
  await expect(page.locator('[data-actions] button').first()).toBeFocused()
  await page.keyboard.press('Escape')

  for (const [menu, name] of [
    ['More', /^Shortcuts and legend/],
    ['More', /^Open real files/],
    ['More actions', /^New cluster/],
  ] as const) {
    await chooseFromMenu(page, menu, name)
    await expect(page.getByRole('dialog', { name })).toBeVisible()
    await page.keyboard.press('Escape')
    // A closed dialog has no role, but keeps the focus and its keys until it is removed.
    await expect(page.locator('dialog')).toHaveCount(0)
  }

  // As shortcuts, these letters would partition and crash the leader.
  await page.keyboard.type('/pink')
  await expect(page.getByRole('textbox', { name: 'Command line' })).toHaveValue('pink')
  await expect(page.getByText('5 of 5 up')).toBeVisible()
})
