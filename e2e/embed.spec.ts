import { locateMemberButtons } from './user-actions.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

for (const { width, height, hash } of [
  { width: 320, height: 280, hash: 'embed=stage&controls=play' },
  { width: 720, height: 480, hash: 'embed=stage+narration+timeline&controls=play' },
  { width: 1200, height: 800, hash: 'embed=stage+server-log+narration+timeline' },
])
  test(`a ${width}×${height} embed shows the whole cluster and only the requested parts`, async ({
    page,
    site,
  }) => {
    await page.setViewportSize({ width, height })
    await page.goto(`${site}#v=1&t=3s&${hash}`)
    await expect(locateMemberButtons(page)).toHaveCount(5)
    await expect(page.getByRole('banner')).toHaveCount(0)
    await expect(page.getByRole('tabpanel')).toHaveCount(hash.includes('+server-log') ? 1 : 0)
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
    const actions = hash.includes('controls=play') ? 0 : 1
    await expect(page.getByRole('region', { name: 'Cluster actions' })).toHaveCount(actions)
    await expect(page.getByRole('button', { name: 'Add member', exact: true })).toHaveCount(actions)
    const outside = await locateMemberButtons(page).evaluateAll((buttons) =>
      buttons
        .map((button) => button.getBoundingClientRect())
        .filter((box) => box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight),
    )
    expect(outside).toEqual([])
  })

test('stepping through an embedded lesson keeps the frame’s URL and emits an event to the host page', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 720, height: 480 })
  const hash = '#lesson=heartbeats&embed=stage+narration&controls=play&motion=reduced'
  await page.goto(site + hash)
  const story = page.locator('[data-story=here]')
  await expect(story).toBeVisible()
  await page.evaluate(() => {
    const heard: unknown[] = []
    Object.assign(window, { heard })
    const { etcdscope } = window as unknown as {
      etcdscope: { on: (event: string, listener: (e: unknown) => void) => void }
    }
    etcdscope.on('lessonStep', (e) => heard.push(e))
  })
  const caption = (await page.locator('[data-caption]').textContent()) ?? ''
  // The control bar comes first.
  await page.keyboard.press('Tab')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeFocused()
  await page.keyboard.press('Tab')
  await expect(page.getByRole('slider', { name: 'Progress' })).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-caption]')).not.toHaveText(caption)
  await expect
    .poll(() => page.evaluate(() => (window as unknown as { heard: unknown }).heard))
    .toEqual([{ event: 'lessonStep', lesson: 'heartbeats', step: 2 }])
  expect(page.url()).toBe(site + hash)
})

test('on a phone, the link to the full app covers no member, and printing shows the whole stage in the light theme', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 360, height: 460 })
  await page.goto(`${site}#v=1&t=3s&theme=dark&embed=stage+server-log+narration&controls=play`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const link = await page.getByRole('link', { name: 'Open in etcdscope' }).boundingBox()
  const covered = await locateMemberButtons(page).evaluateAll((buttons, corner) => {
    const boxes = buttons.map((button) => button.getBoundingClientRect())
    return boxes.filter(
      (box) =>
        corner === null ||
        (box.right > corner.x && box.top < corner.y + corner.height && box.bottom > corner.y),
    )
  }, link)
  expect(covered).toEqual([])
  await expect(page.getByRole('tabpanel', { name: 'Server log' })).toBeVisible()
  await expect(page.getByRole('tab')).toHaveCount(0)

  const printView = page.locator('[data-paper]')
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await expect(printView.getByText('n5')).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await expect(printView).toHaveCount(0)
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test('a host page can read and seek the frame, but can act only if the URL allows its origin', async ({
  page,
  site,
}) => {
  const html = (allow: string): string =>
    `<!doctype html><title>A page of docs</title><iframe width="720" height="480" src="${site}#v=1&embed=stage+timeline${allow}"></iframe>`
  const untrustedHost = await serveEmbedHostPage(html(''))
  const trustedHost = await serveEmbedHostPage((origin) => html(`&allow=${origin}`))

  const call = (
    name: string,
    args: readonly unknown[],
  ): Promise<{ readonly result?: unknown; readonly error?: string }> =>
    page.evaluate(
      ({ call: wanted, args: given }) =>
        new Promise((resolve) => {
          addEventListener('message', (event: MessageEvent<{ id?: number }>) => {
            if (event.data.id === 1) resolve(event.data as never)
          })
          const frame = document.querySelector('iframe')!.contentWindow!
          frame.postMessage({ etcdscope: 1, id: 1, call: wanted, args: given }, '*')
        }),
      { call: name, args },
    )
  const frameIsReady = () =>
    expect(page.frameLocator('iframe').locator('html')).toHaveAttribute('data-etcdscope', 'ready')

  await page.goto(untrustedHost.url)
  await frameIsReady()
  // Within the frames that are already loaded, `at` would name the last step before the target.
  expect((await call('seek', ['20.000s'])).error).toBeUndefined()
  expect((await call('state', [])).result).toMatchObject({ at: expect.stringMatching(/^20\.000s/) })
  expect((await call('act', ['crash n1'])).error).toContain('not accepted from')
  await page.goto(trustedHost.url)
  await frameIsReady()
  expect((await call('act', ['crash n1'])).result).toMatchObject({ exit: 0 })
  await Promise.all([untrustedHost.close(), trustedHost.close()])
})

test('a thousand hostile messages leave the frame unchanged and responsive', async ({ page, site }) => {
  const docs = await serveEmbedHostPage(
    `<!doctype html><title>A hostile page</title><iframe width="720" height="480" src="${site}#v=1&t=3s&embed=stage"></iframe>`,
  )
  await page.goto(docs.url)
  await expect(page.frameLocator('iframe').locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  const { before, after, refused } = await page.evaluate(async () => {
    const frame = document.querySelector('iframe')!.contentWindow!
    /** Posts all messages at once and waits for the same number of replies. */
    const sendAll = (messages: readonly object[]): Promise<readonly { result?: unknown; error?: string }[]> =>
      new Promise((done) => {
        const replies: object[] = []
        const listener = ({ data }: MessageEvent<object>): void => {
          if ('event' in data || replies.push(data) < messages.length) return
          removeEventListener('message', listener)
          done(replies)
        }
        addEventListener('message', listener)
        for (const message of messages) frame.postMessage({ etcdscope: 1, id: 1, ...message }, '*')
      })
    const huge = 'x'.repeat(10_000)
    const hostile = [
      { call: 'act', args: ['crash leader'] },
      { call: 'load', args: [{ seed: 3 }] },
      { call: '__proto__' },
      { call: { toString: null } },
      { id: huge, call: 'pause' },
      { call: 'seek', args: [huge] },
      { call: 'step', args: [Number.NaN] },
      { call: 'play', args: [{ valueOf: null }] },
      { etcdscope: new Map(), call: 'state' },
      { call: 'show', args: [{ theme: 'dark' }] },
    ]
    const [first] = await sendAll([{ call: 'state' }])
    const replies = await sendAll(Array.from({ length: 100 }, () => hostile).flat())
    const [last] = await sendAll([{ call: 'state' }])
    return {
      before: first?.result,
      after: last?.result,
      refused: replies.filter(({ error }) => error !== undefined).length,
    }
  })
  expect(refused).toBe(1000)
  expect(before).toMatchObject({ playing: false, at: expect.stringMatching(/^3\.000s/) })
  expect(after).toEqual(before)
  await docs.close()
})
