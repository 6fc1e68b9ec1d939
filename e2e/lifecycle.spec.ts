/** When a figure loads, plays, sleeps and is unloaded. `src/embed/scheduler.test.ts` has the rules for who gets a frame. */
import type { Locator, Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { expectLive, locateFrame, openHostPage, readFigureState } from './host-page.ts'
import { expect, test } from './site.ts'

const PLAYGROUND = '<etcd-scope playground></etcd-scope>'

const isPlaying = async (figure: Locator): Promise<boolean> => (await readFigureState(figure)).playing

/** Returns a function that reads the most frames that the page has had at once. */
function countFrames(page: Page): () => number {
  let most = 0
  page.on('frameattached', () => (most = Math.max(most, page.frames().length - 1)))
  return () => most
}

test('a figure loads when it comes near, plays in view, and sleeps out of view, where it still answers calls', async ({
  page,
  site,
}) => {
  await openHostPage(page, site, `<input autofocus><hr>${PLAYGROUND}<hr>`)
  const figure = page.locator('etcd-scope')
  await expect(figure.getByRole('button', { name: 'Play' })).toBeAttached()
  await expect(figure.locator('iframe')).toHaveCount(0)
  await figure.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - innerHeight + 50))
  await expectLive(figure)
  expect(await isPlaying(figure)).toBe(false)

  await figure.scrollIntoViewIfNeeded()
  await expect.poll(() => isPlaying(figure)).toBe(true)
  await expect(page.locator('input')).toBeFocused()

  await page.evaluate(() => scrollTo(0, 0))
  await expect.poll(() => isPlaying(figure)).toBe(false)
  const { stdout } = await figure.evaluate((element: EtcdScopeElement) =>
    element.act('etcdctl put a 1', { watch: true }),
  )
  expect(stdout).toContain('OK')
  await figure.scrollIntoViewIfNeeded()
  await expect.poll(() => isPlaying(figure)).toBe(true)
})

test('a figure in the viewport plays only while it can be seen', async ({ page, site }) => {
  await openHostPage(page, site, `<details open style="opacity:0">${PLAYGROUND}</details>`)
  const [figure, slide] = [page.locator('etcd-scope'), page.locator('details')]
  const setStyle = (css: string) =>
    slide.evaluate((element, text) => element.setAttribute('style', text), css)
  await expectLive(figure)
  expect(await isPlaying(figure)).toBe(false)
  for (const css of ['opacity:0', 'visibility:hidden', 'display:none', null]) {
    await setStyle('')
    await expect.poll(() => isPlaying(figure)).toBe(true)
    await (css === null ? slide.evaluate((element) => element.removeAttribute('open')) : setStyle(css))
    await expect.poll(() => isPlaying(figure)).toBe(false)
  }
})

test('after a click in a figure, the page gets Page Down, and the focus once the figure is hidden', async ({
  page,
  site,
}) => {
  await openHostPage(page, site, PLAYGROUND)
  const figure = page.locator('etcd-scope')
  await expectLive(figure)
  await figure.evaluate(({ style }) =>
    addEventListener('keydown', ({ key }) => (style.opacity = key === 'PageDown' ? '0' : '1')),
  )
  await locateFrame(figure).getByRole('slider', { name: 'Progress' }).click()
  await page.keyboard.press('PageDown')
  await expect(figure).toHaveCSS('opacity', '0')
  await expect(figure.locator('iframe')).not.toBeFocused()
  await page.keyboard.press('ArrowLeft')
  await expect(figure).toHaveCSS('opacity', '1')
})

test('an unloaded figure keeps its picture, and resumes where it was, with the reader’s actions', async ({
  page,
  site,
}) => {
  const mostFrames = countFrames(page)
  const story = '<etcd-scope scene="two-leaders"></etcd-scope>'
  await openHostPage(page, site, [PLAYGROUND, story, PLAYGROUND, PLAYGROUND, PLAYGROUND].join('<hr>'))
  const figures = await page.locator('etcd-scope').all()
  const [changed, watched] = figures as [Locator, Locator]
  await locateFrame(changed).getByRole('button', { name: 'Pause' }).waitFor()
  // A step pauses at an exact position. Between two events, `at` depends on how the playhead got there.
  await changed.evaluate((element: EtcdScopeElement) => element.act('crash n1').then(() => element.step()))
  const before = await readFigureState(changed)
  await watched.evaluate((element: EtcdScopeElement) => element.load({ lesson: 'heartbeats' }))
  for (const figure of figures.slice(1)) {
    await figure.scrollIntoViewIfNeeded()
    await expect(locateFrame(figure).getByRole('button', { name: 'Pause' })).toBeVisible()
  }
  for (const figure of [changed, watched]) {
    await expect(figure.locator('iframe')).toHaveCount(0)
    await expect(figure.locator('canvas')).toBeVisible()
    await expect(figure.locator('#still')).toHaveCSS('opacity', '0')
  }
  await page.emulateMedia({ media: 'print' })
  await expect(changed.locator('img')).toBeVisible()
  await expect(changed.locator('#still')).toHaveCSS('opacity', '1')
  await expect(changed.locator('canvas')).toBeHidden()
  await page.emulateMedia({ media: null })

  // A call wakes it wherever it is.
  const { at, traceHash, members } = before
  expect(await readFigureState(changed)).toMatchObject({ at, traceHash, members })
  await changed.scrollIntoViewIfNeeded()
  await expect(locateFrame(changed).getByRole('button', { name: /^n1, (crashed|down)/ })).toBeVisible()
  expect(await isPlaying(changed)).toBe(false)
  await watched.scrollIntoViewIfNeeded()
  await expect(locateFrame(watched).getByRole('button', { name: 'Pause' })).toBeVisible()
  expect(await readFigureState(watched)).toMatchObject({ lesson: 'heartbeats' })
  expect(mostFrames()).toBe(3)
})

test('with reduced motion figures wait for a press, which swaps in a fourth but spares the one with the focus', async ({
  page,
  site,
}) => {
  const mostFrames = countFrames(page)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openHostPage(
    page,
    site,
    `<button data-etcdscope="#last" data-play>Run</button>${PLAYGROUND.repeat(3)}<etcd-scope id="last" playground></etcd-scope>`,
    {
      css: 'body{display:grid;grid-template-columns:1fr 1fr;max-width:none}button{grid-column:1/3}etcd-scope{height:300px;margin:0}',
    },
  )
  const figures = page.locator('etcd-scope')
  for (const i of [0, 1, 2]) await expectLive(figures.nth(i))
  await expect(locateFrame(figures.first()).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await figures.first().locator('iframe').focus()
  await page.getByRole('button', { name: 'Run' }).dispatchEvent('click')
  await expect(locateFrame(figures.last()).getByRole('button', { name: 'Pause' })).toBeVisible()
  await expect(figures.first().locator('iframe')).toBeFocused()

  const unloaded = figures.filter({ hasNot: page.locator('iframe') })
  const pressed = figures.nth(
    await unloaded.evaluate((one) =>
      [...document.querySelectorAll('etcd-scope')].indexOf(one as EtcdScopeElement),
    ),
  )
  await expect(pressed.locator('canvas')).not.toHaveAttribute('width', '0')
  await pressed.getByRole('button', { name: 'Play' }).click()
  await expect(locateFrame(pressed).getByRole('button', { name: 'Pause' })).toBeVisible()
  expect(mostFrames()).toBe(3)
})

test('scrolling fast past figures loads none of them', async ({ page, site }) => {
  await page.clock.install()
  await openHostPage(page, site, `<hr>${PLAYGROUND.repeat(8)}<hr>`)
  await page.clock.pauseAt(Date.now() + 3_600_000)
  for (let top = 2500; top < 9000; top += 500) {
    // An observer reports once per rendered frame, after those that were created earlier.
    await page.evaluate(async (y) => {
      scrollTo(0, y)
      await new Promise((resolve) => new IntersectionObserver(resolve).observe(document.body))
    }, top)
    await page.clock.runFor(60)
    expect(await page.locator('iframe').count()).toBe(0)
  }
})
