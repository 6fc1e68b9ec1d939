import type { Page } from '@playwright/test'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'

import { formatSnippet } from '../src/embed/snippet.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'
import { measureLayoutShift } from './layout-shift.ts'

/** Tests that an embed behaves well inside a third-party documentation page. */

test.use({ visits: 'first' })

const POSTER_HTML = `<img width="720" height="378" style="max-width:100%;height:auto" alt="A cluster." src="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg'/%3E"><p>Five members have no leader yet, and each of them waits for another while.</p>`
/** The HTML snippet with the author's own poster, and without its script tag, which the host page has. */
const SNIPPET = formatSnippet('html', { site: '', attributes: [['scene', 'two-leaders']] })
  .replace(/^<script.*/, '')
  .replace('</etcd-scope>', `${POSTER_HTML}$&`)
const buildHostPage = (body: string, css = 'body{max-width:720px}'): string =>
  `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Docs</title><style>body{margin:auto;font:16px/1.5 sans-serif}${css}</style><script src="etcdscope/etcd-scope.js" async></script><p>Before.</p>${body}`
const ready = (page: Page): Promise<void> =>
  page
    .locator('etcd-scope')
    .last()
    .evaluate((element: HTMLElementTagNameMap['etcd-scope']) => element.ready())

test('hovering only preloads the embed, and the second click of a double click does not reach it', async ({
  page,
}) => {
  const docs = await serveEmbedHostPage(
    buildHostPage(`<etcd-scope scene="two-leaders">${POSTER_HTML}</etcd-scope>`),
  )
  await page.clock.install({ time: 0 })
  await page.goto(docs.url)
  // The frame answers the call with ID 0 when it is ready, and the element's own listener runs before this one.
  const handshake = await page.evaluateHandle(() => ({
    done: new Promise((resolve) => {
      addEventListener('message', ({ data }: MessageEvent<{ id?: number }>) => data.id === 0 && resolve(null))
    }),
  }))
  const [cover, frame] = [page.getByRole('button', { name: 'Try it live' }), page.frameLocator('iframe')]
  const { x = 0, y = 0, width = 0, height = 0 } = (await cover.boundingBox()) ?? {}
  await page.mouse.move(x + width / 2, y + height / 2)
  await expect(frame.locator('[data-story=here]')).toBeAttached()
  await handshake.evaluate(({ done }) => done)
  await expect(page.locator('iframe')).not.toHaveAttribute('data-ready')
  await expect(cover).toBeVisible()
  await frame
    .locator('body')
    .evaluate((body) => body.addEventListener('pointerdown', () => (body.dataset.pressed = ''), true))
  await page.clock.pauseAt(3_600_000)
  await page.mouse.down()
  await page.mouse.up()
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  await page.clock.resume()
  await expect(cover).toBeHidden()
  await expect(frame.locator('body')).not.toHaveAttribute('data-pressed')
  await page.locator('iframe').click({ position: { x: 20, y: 20 } })
  await expect(frame.locator('body')).toHaveAttribute('data-pressed')
  await docs.close()
})

for (const width of [1200, 390])
  test(`at ${width} px, the layout does not shift when the script loads late`, async ({ page }) => {
    const docs = await serveEmbedHostPage(buildHostPage(`${SNIPPET}<p>${'After. '.repeat(300)}</p>`))
    await page.setViewportSize({ width, height: 844 })
    expect(
      await measureLayoutShift(page, docs.url, () => page.getByRole('button').waitFor()),
    ).toBeLessThanOrEqual(0.02)
    await docs.close()
  })

test('the embed matches the width of the text when that is narrower than the column', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    buildHostPage(
      `<etcd-scope scene="two-leaders">${POSTER_HTML}</etcd-scope>`,
      'body{width:1000px}body>p{max-width:80%}',
    ),
  )
  await page.goto(docs.url)
  await page.getByRole('button').waitFor()
  expect((await page.locator('etcd-scope').boundingBox())?.width).toBe(800)
  await docs.close()
})

test('an embed stores nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const served = await serveEmbedHostPage(
    buildHostPage(
      '<etcd-scope lesson="why-a-majority" load="now"></etcd-scope><etcd-scope scene="two-leaders"></etcd-scope>',
    ),
  )
  await page.goto(served.url)
  await page.locator('iframe').first().contentFrame().getByRole('button', { name: /^Next/ }).click()
  await page.reload()
  await ready(page)
  const left = await page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)])
  expect(left).toEqual([])
  await served.close()
})

test('at 640 px with a timeline, members stay legible and messages are not tab stops', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    buildHostPage(
      '<etcd-scope scene="leader-election" step="4" parts="stage+narration+timeline" load="now"></etcd-scope>' +
        '<etcd-scope scene="write-path" step="3" parts="stage+narration+timeline" load="now"></etcd-scope>',
      'body{width:640px}',
    ),
  )
  await page.goto(docs.url)
  const frame = page.locator('iframe').first().contentFrame()
  await expect(frame.locator('[data-story=here]')).toBeVisible()
  // Only the second embed's caption refers to messages.
  await page.locator('etcd-scope').last().scrollIntoViewIfNeeded()
  const messages = page
    .locator('iframe')
    .last()
    .contentFrame()
    .getByRole('group', { name: /messages/i })
    .getByRole('button')
  await expect.soft(messages.first()).toHaveAttribute('tabindex', '-1')
  await expect
    .poll(async () => (await frame.locator('[data-member=n1]').boundingBox())?.width)
    .toBeGreaterThan(90)
  await docs.close()
})

test('a cluster without a client is centered', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    buildHostPage('<etcd-scope scene="leader-election" load="now"></etcd-scope>'),
  )
  await page.goto(docs.url)
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('[data-story=here]')).toBeVisible()
  const offsetFromCenter = () =>
    frame.locator('[data-member]').evaluateAll((members) => {
      const boxes = members.map((member) => member.getBoundingClientRect())
      return (
        Math.abs(
          Math.min(...boxes.map(({ left }) => left)) +
            Math.max(...boxes.map(({ right }) => right)) -
            innerWidth,
        ) / 2
      )
    })
  await expect.poll(offsetFromCenter).toBeLessThan(10)
  await docs.close()
})

test('an element plays a story from a file, and shows an error if the file is missing', async ({
  page,
  allowNotFound,
}) => {
  allowNotFound(/gone\/outage\.md$/)
  const docs = await serveEmbedHostPage(
    buildHostPage('<etcd-scope src="outage.md"></etcd-scope><etcd-scope src="gone/outage.md"></etcd-scope>'),
  )
  await writeFile(
    join(docs.folder, 'outage.md'),
    '# An outage\n\n```lab\ncampaign n2\nwait until n2 leads\n```\n\nAt first {leader} leads — très bien.\n',
  )
  await page.goto(docs.url)
  await expect(page.locator('iframe').first().contentFrame().locator('[data-caption]')).toContainText(
    'At first n2 leads — très bien.',
  )
  await expect(page.getByText('The story could not be loaded.')).toBeVisible()
  await docs.close()
})

test('user-supplied markup cannot make the embed load a foreign script', async ({ page, allowNotFound }) => {
  allowNotFound(/uploads\/a$/)
  const docs = await serveEmbedHostPage(
    `<img name="currentScript" src="/uploads/a">${buildHostPage('<etcd-scope scene="../../../uploads/x"></etcd-scope><etcd-scope scene="lease-keepalive"></etcd-scope>')}`,
  )
  const scripts: string[] = []
  page.on('request', (request) => request.resourceType() === 'script' && scripts.push(request.url()))
  await page.goto(docs.url)
  await page.locator('etcd-scope').last().getByRole('button').click()
  await expect.poll(() => scripts.join()).toMatch(/assets\/page/)
  expect(scripts.filter((url) => url.includes('uploads'))).toEqual([])
  await docs.close()
})

test('a running playground stops while it is scrolled out of view, but still answers calls', async ({
  page,
}) => {
  const docs = await serveEmbedHostPage(
    '<!doctype html><html lang="en"><title>Docs</title><script src="etcdscope/etcd-scope.js"></script><etcd-scope playground></etcd-scope><div style="height:3000px"></div>',
  )
  await page.goto(docs.url)
  const figure = page.locator('etcd-scope')
  await figure.evaluate((element: HTMLElementTagNameMap['etcd-scope']) => element.play())
  const isPlaying = () =>
    figure.evaluate(async (element: HTMLElementTagNameMap['etcd-scope']) => (await element.state()).playing)
  await expect.poll(isPlaying).toBe(true)
  await page.evaluate(() => scrollTo(0, 2000))
  await expect.poll(isPlaying).toBe(false)
  const { stdout } = await figure.evaluate((element: HTMLElementTagNameMap['etcd-scope']) =>
    element.act('etcdctl put a 1', { watch: true }),
  )
  expect(stdout).toContain('OK')
  await page.evaluate(() => scrollTo(0, 0))
  await expect.poll(isPlaying).toBe(true)
  await docs.close()
})

test('a framework can assign `step` as a property, although it is also a method', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    '<!doctype html><html lang="en"><title>Docs</title><script src="etcdscope/etcd-scope.js"></script>',
  )
  await page.goto(docs.url)
  const seen = await page.evaluate(() => {
    const element = Object.assign(document.createElement('etcd-scope'), { step: '3' })
    return [element.getAttribute('step'), typeof element.step]
  })
  expect(seen).toEqual(['3', 'function'])
  await docs.close()
})
