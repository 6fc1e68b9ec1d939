/** When a figure loads, plays and sleeps, and what it shares with others. `src/embed/scheduler.test.ts` has the order of loading. */
import type { Locator, Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { expectLive, locateFrame, openHostPage, readFigureState } from './host-page.ts'
import { expect, test } from './site.ts'

const PLAYGROUND = '<etcd-scope playground></etcd-scope>'

const isPlaying = async (figure: Locator): Promise<boolean> => (await readFigureState(figure)).playing

const countEngines = (page: Page): number =>
  page.workers().filter((worker) => worker.url().includes('worker-main')).length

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

test('a figure keeps its frame and the reader’s actions, and needs no worker of its own while it sleeps', async ({
  page,
  site,
}) => {
  const story = '<etcd-scope scene="two-leaders"></etcd-scope>'
  await openHostPage(page, site, [PLAYGROUND, story, PLAYGROUND, PLAYGROUND, PLAYGROUND].join('<hr>'))
  const figures = await page.locator('etcd-scope').all()
  const [changed, watched] = figures as [Locator, Locator]
  await locateFrame(changed).getByRole('button', { name: 'Pause' }).waitFor()
  // A step pauses at an exact position. Between two events, `at` depends on how the playhead got there.
  await changed.evaluate(async (element: EtcdScopeElement) => {
    // Only one event follows the crash, and playback could pass it before the step.
    await element.pause()
    await element.act('crash n1')
    await element.step()
  })
  const { at, traceHash, members } = await readFigureState(changed)
  const frame = await changed.locator('iframe').elementHandle()
  await watched.evaluate((element: EtcdScopeElement) => element.load({ lesson: 'heartbeats' }))
  for (const figure of figures.slice(1)) {
    await figure.scrollIntoViewIfNeeded()
    await expect(locateFrame(figure).getByRole('button', { name: 'Pause' })).toBeVisible()
  }
  // The first figure starts its own engine if it is ready before the frame that owns the shared one.
  const engines = countEngines(page)
  expect(engines).toBeLessThanOrEqual(2)
  await expect.poll(() => page.workers().length, 'only the figure in view paints').toBe(engines + 1)

  await changed.scrollIntoViewIfNeeded()
  expect(await frame?.evaluate(({ isConnected }) => isConnected)).toBe(true)
  expect(await readFigureState(changed)).toMatchObject({ at, traceHash, members, playing: false })
  await watched.scrollIntoViewIfNeeded()
  await expect(locateFrame(watched).locator('[data-testid=stage] canvas')).toBeVisible()
  expect(await readFigureState(watched)).toMatchObject({ lesson: 'heartbeats', playing: true })
})

test('all figures in view run, and go on when the one that started their worker is removed', async ({
  page,
  site,
}) => {
  await openHostPage(page, site, PLAYGROUND.repeat(4), {
    css: 'body{display:grid;grid-template-columns:1fr 1fr;max-width:none}etcd-scope{height:300px;margin:0}',
  })
  const figures = page.locator('etcd-scope')
  for (const figure of await figures.all()) await expectLive(figure)
  await figures.evaluateAll((all) => all.slice(0, 2).forEach((element) => element.remove()))
  await figures.first().evaluate((element: EtcdScopeElement) => element.act('etcdctl put a 1'))
  const read = (figure: Locator) =>
    figure.evaluate(async (element: EtcdScopeElement) => (await element.act('etcdctl get a')).stdout)
  expect([await read(figures.first()), await read(figures.last())]).toEqual(['a\n1\n', ''])
})

test('a figure that is removed while it starts leaves no worker behind, and a link’s replay has its own', async ({
  page,
  site,
}) => {
  await openHostPage(page, site, PLAYGROUND.repeat(2))
  for (const figure of await page.locator('etcd-scope').all()) await readFigureState(figure)
  await page.locator('etcd-scope').evaluateAll((all) => all.forEach((element) => element.remove()))
  const addFigure = (html: string) =>
    page.evaluate((text) => document.body.insertAdjacentHTML('afterbegin', text), html)
  for (let i = 0; i < 3; i++) {
    // The worker has not answered this frame yet.
    await page.evaluate((html) => {
      document.body.insertAdjacentHTML('afterbegin', html)
      const element = document.querySelector('etcd-scope')!
      return new Promise((resolve) => {
        const removeOnceConnected = () => {
          const frame = element.shadowRoot?.querySelector('iframe')?.contentWindow
          if (frame != null && 'etcdscopeBoot' in frame) resolve(element.remove())
          else setTimeout(removeOnceConnected)
        }
        removeOnceConnected()
      })
    }, PLAYGROUND)
  }
  await addFigure(PLAYGROUND)
  await readFigureState(page.locator('etcd-scope'))
  await expect.poll(() => countEngines(page)).toBe(1)

  await addFigure('<etcd-scope href="#seed=7&t=2s"></etcd-scope>')
  await readFigureState(page.locator('etcd-scope[href]'))
  expect(countEngines(page)).toBe(2)
})

test('a figure says so if the page removes the frame that owns its worker', async ({ page, site }) => {
  await openHostPage(page, site, `${PLAYGROUND}<hr>${PLAYGROUND}`)
  await expectLive(page.locator('etcd-scope').first())
  await expect.poll(() => page.frame({ url: /workers\.html/ })).not.toBeNull()
  const figure = page.locator('etcd-scope').last()
  await figure.scrollIntoViewIfNeeded()
  await expectLive(figure)
  await page.locator('html > iframe').evaluate((frame) => frame.remove())
  await expect(locateFrame(figure).getByRole('alert')).toBeVisible()
})

test('a figure whose run crashes takes no other with it', async ({ page, site }) => {
  await openHostPage(page, site, PLAYGROUND.repeat(3))
  const figures = page.locator('etcd-scope')
  for (const figure of await figures.all()) await readFigureState(figure)
  await locateFrame(figures.nth(1))
    .locator('html')
    .evaluate(() => {
      const { prototype } = MessagePort
      // The worker throws at a message of an unknown kind.
      prototype.postMessage = new Proxy(Reflect.get(prototype, 'postMessage'), {
        apply: (post, port, [message]) => Reflect.apply(post, port, [message && { kind: 'unknown' }]),
      })
    })
  const undo = (element: EtcdScopeElement) => element.act('crash n1').then(() => element.undo())
  await expect(figures.nth(1).evaluate(undo)).rejects.toThrow(/stopped/)
  await figures.nth(2).evaluate(undo)
})

test('without the frame that owns the workers, each figure starts its own', async ({
  page,
  site,
  allowNotFound,
}) => {
  allowNotFound(/workers\.html/)
  await page.route(/workers\.html/, (route) => route.fulfill({ status: 404, body: 'Not found' }))
  await openHostPage(page, site, PLAYGROUND.repeat(2))
  for (const figure of await page.locator('etcd-scope').all()) await readFigureState(figure)
  expect(countEngines(page)).toBe(2)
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

test('a script that a preview server injects runs in none of the frames', async ({ page, site }) => {
  const polls: string[] = []
  await page.route(/livereload/, (route) => void polls.push(route.request().url()))
  await page.route(/(embed|workers)\.html$/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `${await response.text()}<script>fetch('/livereload')</script>` })
  })
  await openHostPage(page, site, PLAYGROUND)
  await readFigureState(page.locator('etcd-scope'))
  expect(polls).toEqual([])
})
