import type { Page } from '@playwright/test'
import { connect } from 'node:net'

import { watchForElement, watchForText } from '../../../../e2e/brief-state.ts'
import { axeViolations } from '../../../../e2e/axe.ts'
import { expect, test as base } from '../../../../e2e/site.ts'
import {
  locateMemberButton,
  locatePlaybackControls,
  openPanel,
  pausePlayback,
  readLeaders,
  waitForIdle,
  waitForLeader,
  locatePowerButton,
} from '../../../../e2e/user-actions.ts'
import type { InputLogLimits } from '../node/page/input-log.ts'
import { startPageTestSession, type PageTestSession } from '../tests/page-session.ts'

/** Slow motion takes real time. */
const SLOW = { timeout: 120_000 }

const test = base.extend<{ limits: Partial<InputLogLimits>; serve: PageTestSession }>({
  limits: [{}, { option: true }],
  serve: async ({ limits }, use) => {
    const session = await startPageTestSession(limits)
    await use(session)
    await session.close()
  },
})

const header = (page: Page) => page.getByRole('banner')
const list = (page: Page) => page.getByRole('region', { name: 'What happened' })
const requestRow = (page: Page, text: string) => list(page).locator('[data-row]').filter({ hasText: text })
const requestLine = (page: Page, command: string) =>
  list(page).getByRole('group', { name: 'Requests' }).getByRole('button', { name: command })
const expectLive = (page: Page) => expect(header(page).getByText('Live', { exact: true })).toBeVisible(SLOW)

async function openLive(page: Page, { url }: PageTestSession): Promise<void> {
  await page.goto(url)
  await expectLive(page)
}

function isListening(endpoint = ''): Promise<boolean> {
  const [host = '', port] = endpoint.split(':')
  return new Promise((resolve) => {
    const socket = connect(Number(port), host, () => resolve(socket.destroy().destroyed))
    socket.on('error', () => resolve(false))
  })
}

test('a remote put plays in slow motion, the page catches up, and a reload loses nothing', async ({
  page,
  serve,
}) => {
  await openLive(page, serve)
  await expect(page.getByText(`etcdctl --endpoints=${serve.endpoints.join(',')} put city oslo`)).toBeVisible()
  await expect(page.getByRole('button', { name: /^(Share|Undo|Reset|Heartbeats)$/ })).toHaveCount(0)
  expect(await axeViolations(page)).toEqual([])
  const waitForCaption = await watchForText(page.locator('body'), 'put city oslo', '[data-narration]')
  const waitForLag = await watchForText(header(page), /\d s behind/)
  await serve.put('city', 'oslo')
  await waitForCaption()
  await waitForLag()
  await expectLive(page)

  await page.reload()
  await expectLive(page)
  await expect(requestRow(page, 'put city oslo')).toContainText(/@test → n\d Saved as rev 2/)
  expect(page.url()).toBe(serve.url)
  await expect(page.evaluate(() => window.etcdscope!.link())).rejects.toThrow('private data open')
  const exposed = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))
  expect(exposed).not.toContain(new URL(serve.url).hash.slice(-32))
  await page.keyboard.press('l')
  await expect(header(page)).toHaveCount(0)
  await expect(page.locator('[data-presentation]')).toBeVisible()
  await page.keyboard.press('q')
  await expect(page.getByText('not available for a live cluster')).toBeVisible()
})

test('Crash closes the member’s port, even from the past, and the console acts on the live cluster', async ({
  page,
  serve,
}) => {
  await openLive(page, serve)
  await pausePlayback(page)
  await expect(header(page)).toContainText('behind')
  const name = await waitForLeader(page)
  const endpoint = serve.endpoints[Number(name.slice(1)) - 1]
  expect(await isListening(endpoint)).toBe(true)
  await locatePowerButton(page, name).click()
  await expect(locateMemberButton(page, name)).toHaveAccessibleName(/down/)
  await expect.poll(() => isListening(endpoint)).toBe(false)
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Pause' })).toBeVisible()

  await openPanel(page, 'Console')
  const prompt = page.getByRole('region', { name: 'Console' }).locator('input, textarea')
  await prompt.fill(`restart ${name}`)
  await prompt.press('Enter')
  await expect.poll(() => isListening(endpoint)).toBe(true)
  await prompt.fill('member list')
  await prompt.press('Enter')
  await expect(page.getByRole('log')).toContainText(`http://${endpoint}`, SLOW)

  await test.step('after a crash of the worker, the clients’ requests are not offered for a bug report', async () => {
    await page.workers()[0]!.evaluate(`setTimeout(() => { throw new Error('a bug') })`)
    const alert = page.getByRole('alert').filter({ hasText: 'The simulation has stopped.' })
    await expect(alert.getByRole('button')).toHaveText(['Start again'])
  })
})

test('a page from another origin cannot connect, and a live link on the static site says why', async ({
  page,
  serve,
  site,
  allowNotFound,
}) => {
  allowNotFound(/\/live\?/)
  const { host, hash } = new URL(serve.url)
  await page.goto(`${site}${hash}`)
  await expect(page.getByRole('alert')).toContainText('only while etcdscope serve is running')
  const outcome = await page.evaluate(
    ([url, token]) =>
      new Promise((resolve) => {
        const socket = new WebSocket(url, token)
        for (const type of ['open', 'error']) socket.addEventListener(type, () => resolve(type))
      }),
    [`ws://${host}/live?from=0`, hash.slice(-32)] as const,
  )
  expect(outcome).toBe('error')
})

/** Has a page of another origin open the bare address of `serve`, where the user then pastes the full URL. */
async function openLiveFrom(stranger: Page, site: string, serve: PageTestSession): Promise<Page> {
  await stranger.goto(`${site}favicon.svg`)
  const opening = stranger.context().waitForEvent('page')
  await stranger.evaluate((url) => void Object.assign(window, { tab: open(url) }), new URL(serve.url).origin)
  const tab = await opening
  await expect(tab.getByRole('alert')).toContainText('open the full URL')
  await expect(locateMemberButton(tab, 'n1')).toHaveCount(0)
  await tab.evaluate((url) => location.assign(url), serve.url)
  await expectLive(tab)
  return tab
}

test('without its token the page shows no cluster, and another website that opens it loses its handle to it', async ({
  page,
  serve,
  site,
}) => {
  const tab = await openLiveFrom(page, site, serve)
  expect(await tab.evaluate(() => opener === null)).toBe(true)
  expect(await page.evaluate(() => (window as unknown as { tab: Window }).tab.closed)).toBe(true)
})

test('in a browser that ignores the opener policy, the page answers no call of another website', async ({
  page,
  context,
  serve,
  site,
}) => {
  // Chromium does not count a rewritten response as local, so its socket needs the permission.
  await context.grantPermissions(['local-network-access'])
  await context.route(`${new URL(serve.url).origin}/`, async (route) => {
    const response = await route.fetch()
    await route.fulfill({
      response,
      headers: { ...response.headers(), 'cross-origin-opener-policy': 'unsafe-none' },
    })
  })
  await serve.put('password', 'hunter2')
  await openLiveFrom(page, site, serve)
  for (const call of ['drawn', 'state', 'recording', 'traceHash', 'link', 'pause']) {
    const reply = await page.evaluate(
      (call) =>
        new Promise((resolve) => {
          addEventListener('message', ({ data }) => resolve(data), { once: true })
          ;(window as unknown as { tab: Window }).tab.postMessage({ etcdscope: 1, id: 1, call }, '*')
        }),
      call,
    )
    expect(reply, call).toEqual({ etcdscope: 1, id: 1, error: 'private data open' })
  }
})

test('a picked request plays while clients carry on, and binary values are harmless', async ({
  page,
  serve,
}) => {
  const binary = ['bin\udcff', `\0\udc80${'v'.repeat(1_000_000)}`] as const
  await Promise.all([serve.put('size', 'big'), serve.put('city', '<b>oslo'), serve.put(...binary)])
  await openLive(page, serve)
  await requestRow(page, '2 requests').click()
  await expect(header(page)).toContainText('behind')
  const waitForCaption = await watchForText(page.locator('body'), 'put city', '[data-narration]')
  const line = requestLine(page, '<b>oslo')
  await line.press('Enter')
  await waitForCaption()
  await serve.put('later', '1')
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Play' })).toBeVisible(SLOW)
  await expect(line).toBeFocused()
  await expect(line).toHaveAttribute('aria-current', 'step')

  const waitForPlayback = await watchForElement(locatePlaybackControls(page), '[aria-label=Pause]')
  const binaryLine = requestLine(page, 'put bin· ··vvv')
  await binaryLine.hover()
  const box = await binaryLine.boundingBox()
  await binaryLine.click()
  await waitForIdle(page)
  await waitForPlayback()
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Play' })).toBeVisible(SLOW)
  await expect(page.getByRole('main')).toContainText('bin·')
  expect(await binaryLine.boundingBox()).toEqual(box)
  expect(await axeViolations(page)).toEqual([])

  await list(page)
    .getByRole('button', { name: /elected/ })
    .click()
  await list(page).getByRole('button', { name: 'Back to now' }).click()
  await expectLive(page)
  await expect(list(page)).toContainText(/put later|3 requests/)
  expect(await axeViolations(page)).toEqual([])
})

test('on a phone, the header opens the help, and a hidden tab catches up', async ({ page, serve }) => {
  const setVisibility = (value: DocumentVisibilityState) =>
    page.evaluate((state) => {
      Object.defineProperty(document, 'visibilityState', { value: state, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, value)
  await page.setViewportSize({ width: 390, height: 844 })
  await openLive(page, serve)
  await header(page).getByRole('button', { name: 'Connect a client' }).click()
  await expect(page.getByRole('dialog')).toContainText(`--endpoints=${serve.endpoints.join(',')}`)
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  await waitForLeader(page)
  const [before] = await readLeaders(page)
  await setVisibility('hidden')
  await serve.put('city', 'oslo')
  await expect(header(page)).toContainText('behind')
  await expect(page.getByRole('tabpanel')).toHaveCount(0)
  expect(await axeViolations(page)).toEqual([])
  await setVisibility('visible')
  await expectLive(page)
  await expect
    .poll(async () => (await readLeaders(page))[0]?.commit)
    .toBeGreaterThan(before?.commit ?? Infinity)
})

test('the page resumes after its socket breaks', async ({ page, serve }) => {
  const breaks: (() => Promise<unknown>)[] = []
  await page.routeWebSocket(/\/live/, (socket) => {
    const server = socket.connectToServer()
    breaks.push(() => Promise.all([socket.close({ code: 3000 }), server.close()]))
  })
  await serve.put('before', '1')
  await openLive(page, serve)
  await breaks[0]?.()
  await serve.put('after', '2')
  await expect(requestRow(page, 'put after 2')).toContainText('Saved', SLOW)
  await expect(requestRow(page, 'put before 1')).toHaveCount(1)
  await expectLive(page)
})

test('after serve exits, the page says so and still plays the session’s requests', async ({
  page,
  serve,
}) => {
  await openLive(page, serve)
  await serve.put('city', 'oslo')
  await expect(requestRow(page, 'put city')).toContainText('Saved', SLOW)
  await serve.close()
  await expect(header(page)).toContainText('Session ended')
  expect(await axeViolations(page)).toEqual([])
  const waitForCaption = await watchForText(page.locator('body'), 'put city', '[data-narration]')
  await requestRow(page, 'put city oslo').click()
  await list(page).getByRole('button', { name: 'Replay' }).click()
  await waitForCaption()
  expect(page.url()).not.toContain('r=')
})

test.describe('a session beyond the limits', () => {
  test.use({ limits: { inputs: 1 } })
  test('goes on in an open page, but cannot be reloaded', async ({ page, serve }) => {
    await openLive(page, serve)
    await Promise.all(['1', '2', '3'].map((value) => serve.put('a', value)))
    await expect(requestRow(page, '2 requests')).toHaveText('2 requests · @test', SLOW)
    await expect(page.getByText('now too long to reload')).toBeVisible()
    await page.reload()
    await expect(page.getByRole('alert')).toContainText('too long to load')
  })
})

test('a request that is picked from a row of several rests on its result, and has a Why?', async ({
  page,
  serve,
}) => {
  for (const key of ['a', 'b', 'c']) await serve.put(key, '1')
  await openLive(page, serve)
  await requestRow(page, '2 requests').click()
  const waitForCaption = await watchForText(page.locator('body'), 'sends put b 1', '[data-narration]')
  await requestLine(page, 'put b 1').click()
  await waitForCaption()
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Play' })).toBeVisible(SLOW)
  await expect(page.locator('[data-narration]')).toContainText('put b 1 succeeded')
  await list(page).getByRole('button', { name: /^Why/ }).click()
  await expect(page.getByRole('article')).toContainText('entry 10')
})
