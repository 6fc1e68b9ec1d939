import { readFileSync } from 'node:fs'
import type { Locator } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { axeViolations } from './axe.ts'
import { watchForText } from './brief-state.ts'
import { expectLive, locateFrame, readFigureState } from './host-page.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'
import { waitForStep } from './story-steps.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const drawnIn = (figure: Locator) => figure.evaluate((element: EtcdScopeElement) => element.drawn())

const ARTICLE = 'guide/en/how-etcd-works.html'

test('the opening figure is on the first screen of a laptop and a phone, and a click solves its task', async ({
  page,
  site,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.goto(site + ARTICLE)
  const figure = page.locator('#opening')
  await expect(figure).toBeInViewport({ ratio: 1 })
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await expectLive(figure)
  const frame = locateFrame(figure)
  await frame.getByRole('button', { name: 'Pause' }).waitFor()
  await frame.getByRole('button', { name: /Crash n1/ }).click()
  await expect(frame.locator('[data-exercise=solved]')).toContainText('still has', { timeout: 0 })
})

test('the contents lead to a figure whose slider changes its ending, and only figures near it load', async ({
  page,
  site,
}) => {
  await page.goto(site + ARTICLE)
  await page
    .getByRole('navigation', { name: 'Contents' })
    .getByRole('link', { name: 'Rotation and snapshots' })
    .click()
  await expect(page.getByRole('heading', { name: 'Rotation and snapshots' })).toBeInViewport()
  const figure = page.locator('#snapshot')
  await expectLive(figure)
  const frame = locateFrame(figure)
  const countSegments = async () => {
    const { marks } = await drawnIn(figure)
    return marks.filter(({ kind, text }) => kind === 'wal-segment' && text?.endsWith('.wal')).length
  }
  // With reduced motion, the story waits at its first step.
  await frame.locator('[data-story=here]').waitFor()
  await frame.getByRole('slider', { name: 'Progress' }).press('End')
  await expect(frame.locator('[data-story]')).toContainText('a purge runs')
  await expect.poll(countSegments).toBe(1)
  await frame.getByRole('slider', { name: /^Segment size/ }).press('Home')
  await expect.poll(countSegments).toBe(2)
  expect(await page.locator('etcd-scope iframe').count()).toBeLessThanOrEqual(5)
})

test('etcd refuses to add the replacement first, as the article says', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.goto(`${site}${ARTICLE}#replace-member`)
  const figure = page.locator('#replace-member')
  await expectLive(figure)
  const waitForError = await watchForText(
    locateFrame(figure).locator('body'),
    'failed: etcdserver: unhealthy cluster A member is unreachable. With n4, the quorum would be 3',
  )
  await locateFrame(figure).getByRole('button', { name: 'Add n4' }).click()
  await waitForError()
})

test('the playground links to the article, and a lesson closes to its place in the article', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#play=0`)
  await page.getByRole('link', { name: 'Read how it works' }).click()
  const link = page.getByRole('link', { name: 'heartbeats and timeouts' })
  await link.click()
  await expect(page.getByRole('banner')).toContainText('Lesson 2 of 12')
  await waitForStep(page)
  // The lesson before it makes another history entry.
  await page.keyboard.press('PageUp')
  await expect(page.getByRole('banner')).toContainText('Lesson 1 of 12')
  await page.getByRole('banner').getByRole('button', { name: 'Close the story' }).click()
  await expect(link).toBeInViewport()
})

test('the article fits a phone, switches language and passes axe', async ({ page, site }) => {
  const waitForTask = async () => {
    await expectLive(page.locator('#opening'))
    await locateFrame(page.locator('#opening')).locator('[data-exercise=attempting]').waitFor()
  }
  await page.setViewportSize({ width: 320, height: 640 })
  await page.goto(site + ARTICLE)
  await waitForTask()
  const pageWidth = () => page.evaluate(() => document.documentElement.scrollWidth)
  expect(await pageWidth()).toBe(320)
  expect(await axeViolations(page)).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.getByRole('link', { name: '中文' }).click()
  await expect(page.locator('#election')).toHaveAttribute('title', '一次选举')
  await waitForTask()
  expect(await pageWidth()).toBe(320)
  expect(await axeViolations(page)).toEqual([])
})

test("the README's snippet shows a demo, a playground and the tutorial's story", async ({ page }) => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
  const tutorial = readFileSync(new URL('../docs/stories.md', import.meta.url), 'utf8')
  await page.route(/outage\.md$/, (route) =>
    route.fulfill({ body: /````markdown\n(.*?)````/s.exec(tutorial)?.[1] ?? '' }),
  )
  const host = await serveEmbedHostPage(`<!doctype html>${/```html\n([^]*?)```/.exec(readme)?.[1] ?? ''}`)
  await page.goto(host.url)
  for (const [i, demo] of ['election', undefined, undefined].entries()) {
    const figure = page.locator('etcd-scope').nth(i)
    await figure.scrollIntoViewIfNeeded()
    await expect.poll(async () => (await drawnIn(figure)).marks.map(({ kind }) => kind)).toContain('member')
    expect((await drawnIn(figure)).demo?.id).toBe(demo)
  }
  await host.close()
})

test('each button in the text starts from the cluster that its sentence describes', async ({
  page,
  site,
}) => {
  await page.goto(site + ARTICLE)
  const figure = page.locator('#election')
  const listDown = async () =>
    (await readFigureState(figure)).members.filter(({ alive }) => !alive).map(({ name }) => name)
  await page.getByRole('button', { name: 'crash the leader' }).first().click()
  await expect.poll(listDown).toHaveLength(1)
  const [leader] = await listDown()
  await page.getByRole('button', { name: 'crash a follower' }).click()
  await expect.poll(listDown).toEqual([expect.not.stringMatching(leader!)])
})
