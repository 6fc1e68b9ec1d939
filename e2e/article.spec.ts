import { readFileSync } from 'node:fs'
import type { Locator } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { axeViolations } from './axe.ts'
import { expectLive, locateFrame } from './host-page.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

// `embed-controls.spec.ts` plays a clip with motion.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const drawnIn = (figure: Locator) => figure.evaluate((element: EtcdScopeElement) => element.drawn())

test('a figure of the article plays its clip to the end, and only figures near it load', async ({
  page,
  site,
}) => {
  await page.goto(`${site}guide/en/how-etcd-works.html`)
  await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Rotation' }).click()
  await expect(page.getByRole('heading', { name: 'Rotation' })).toBeInViewport()
  const figure = page.locator('#rotation')
  await expectLive(figure)
  const frame = locateFrame(figure)
  // With reduced motion, the clip waits at its first step.
  await frame.locator('[data-story=here]').waitFor()
  const slider = frame.getByRole('slider', { name: 'Progress' })
  for (const caption of ['almost reached its size limit', 'This is rotation']) {
    await slider.press('ArrowRight')
    await expect(frame.locator('[data-story=here]', { hasText: caption })).toBeVisible()
  }
  await slider.press('End')
  await expect(frame.getByRole('button', { name: 'Replay' })).toBeVisible()
  const segments = (await drawnIn(figure)).marks.filter(({ kind }) => kind === 'wal-segment')
  expect(segments.length).toBeGreaterThan(1)
  for (const { text = '' } of segments) await expect(page.getByRole('article')).toContainText(text)
  expect(page.frames().length).toBeLessThanOrEqual(4)
})

test('etcd refuses the member that the article tells you to add', async ({ page, site }) => {
  await page.goto(`${site}guide/en/how-etcd-works.html#try-membership`)
  const figure = page.locator('#try-membership')
  for (const line of ['crash n1', 'crash n2'])
    await figure.evaluate((element: EtcdScopeElement, text) => element.act(text), line)
  await figure.locator('iframe').contentFrame().getByRole('button', { name: 'Add member' }).last().click()
  await expect
    .poll(async () => (await drawnIn(figure)).marks.find(({ kind }) => kind === 'callout')?.text)
    .toContain('unhealthy cluster')
})

test('the article fits a phone, switches language and passes axe', async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 640 })
  await page.goto(`${site}guide/en/how-etcd-works.html`)
  const pageWidth = () => page.evaluate(() => document.documentElement.scrollWidth)
  expect(await pageWidth()).toBe(320)
  expect(await axeViolations(page)).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.getByRole('link', { name: '中文' }).click()
  await expect(page.locator('#election')).toHaveAttribute('title', '第一次选举')
  expect(await pageWidth()).toBe(320)
  expect(await axeViolations(page)).toEqual([])
})

test("the README's snippet shows a demo and a playground", async ({ page }) => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
  const host = await serveEmbedHostPage(`<!doctype html>${/```html\n([^]*?)```/.exec(readme)?.[1] ?? ''}`)
  await page.goto(host.url)
  for (const [i, demo] of ['election', undefined].entries()) {
    const figure = page.locator('etcd-scope').nth(i)
    await figure.scrollIntoViewIfNeeded()
    await expect.poll(async () => (await drawnIn(figure)).marks.map(({ kind }) => kind)).toContain('member')
    expect((await drawnIn(figure)).demo?.id).toBe(demo)
  }
  await host.close()
})
