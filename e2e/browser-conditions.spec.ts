/** The reader's browser: page translation, blocked storage, zoom and input methods. */
import type { Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { expectLive, locateFrame, openHostPage, readFigureState } from './host-page.ts'
import { startTranslator, TRANSLATORS } from './page-translators.ts'
import { expect, test } from './site.ts'
import {
  advanceTime,
  chooseFromMenu,
  putKey,
  readLastInput,
  waitForIdle,
  waitForLeader,
} from './user-actions.ts'

const PAUSED = '#seed=7&t=2s&play=0&motion=reduced'

/** Runs a line of lab script, and skips two seconds. */
async function act(page: Page, line: string): Promise<void> {
  await page.evaluate((one) => window.etcdscope!.act(one), line)
  await advanceTime(page, 2)
  await waitForIdle(page)
}

/** Reads the text of the caption and the side panel. */
async function readText(page: Page): Promise<string> {
  return (await page.locator('[data-narration], aside').allTextContents()).join().toUpperCase()
}

test('under every translator, the page says the same as without one', async ({
  page: plain,
  context,
  site,
}) => {
  const translated = await Promise.all(
    TRANSLATORS.map(async (kind) => ({ kind, page: await context.newPage() })),
  )
  const pages = [plain, ...translated.map(({ page }) => page)]
  for (const page of pages) {
    await page.goto(`${site}${PAUSED}&panel=console`)
    await expect(page.getByRole('tabpanel').getByRole('textbox')).toBeVisible()
    await waitForIdle(page)
  }
  for (const { kind, page } of translated) await page.evaluate(startTranslator, kind)
  for (const line of ['etcdctl put tea hot', 'crash leader', 'etcdctl get tea']) {
    await Promise.all(pages.map((page) => act(page, line)))
    for (const { kind, page } of translated) {
      const read = async (one: Page) => {
        const text = await readText(one)
        return kind === 'reordering' ? text.split('').sort().join('') : text
      }
      await expect(async () => expect(await read(page), kind).toBe(await read(plain))).toPass()
      await expect(page.locator('[data-narration]'), kind).toContainText(/[A-Z]{4}/)
    }
  }
  for (const { page } of translated)
    await expect(page.getByRole('tabpanel')).toContainText(/etcdctl get tea.*tea\s+hot/s)
})

test('a figure keeps its run when a translator changes the language of its page', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openHostPage(page, site, '<etcd-scope playground></etcd-scope>')
  const figure = page.locator('etcd-scope')
  await figure.evaluate((element: EtcdScopeElement) => element.act('crash leader'))
  await expectLive(figure)
  const { members } = await readFigureState(figure)
  for (const [lang, shown] of [
    ['zh-CN', 'zh-CN'],
    ['ja', 'en'],
  ] as const) {
    await page.evaluate((tag) => (document.documentElement.lang = tag), lang)
    await expect(locateFrame(figure).locator('html')).toHaveAttribute('lang', shown)
    expect((await readFigureState(figure)).members).toEqual(members)
  }
})

test('the page works with storage blocked', async ({ page, site }) => {
  await page.addInitScript(() => {
    const get = (): never => {
      throw new DOMException('Access is denied', 'SecurityError')
    }
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get })
  })
  await page.goto(site + PAUSED)
  await putKey(page, 'tea', 'hot')
  await expect.poll(async () => JSON.stringify(await readLastInput(page))).toContain('tea')
  await page.getByRole('button', { name: '中文' }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
})

test('a playing stage stays sharp when only the pixel ratio changes', async ({ page, site }) => {
  await openHostPage(page, site, '<etcd-scope playground></etcd-scope>')
  const canvas = locateFrame(page.locator('etcd-scope')).locator('canvas')
  for (const ratio of [1, 2, 1]) {
    // Like the browser's zoom, this changes the frame's pixel ratio and keeps its size.
    await page.evaluate((zoom) => (document.body.style.zoom = String(zoom)), ratio)
    await expect
      .poll(() => canvas.evaluate((one: HTMLCanvasElement) => one.width / one.clientWidth))
      .toBeCloseTo(ratio, 1)
  }
})

test('Escape during a composition belongs to the input method', async ({ page, site }) => {
  await page.goto(site + PAUSED)
  await waitForLeader(page)
  await chooseFromMenu(page, 'More actions', 'Custom request…')
  const field = page.getByRole('form').getByLabel('Key')
  await expect(field).toBeFocused()
  const client = await page.context().newCDPSession(page)
  await client.send('Input.imeSetComposition', { text: 'cha', selectionStart: 3, selectionEnd: 3 })
  await page.keyboard.press('Escape')
  await page.keyboard.insertText('茶')
  await expect(field).toHaveValue('茶')
  await page.keyboard.press('Escape')
  await expect(field).toBeHidden()
})

test('text stays current after a second translation, and an element that returns revives no text', async ({
  page,
  site,
}) => {
  await page.goto(site + PAUSED)
  const texts = await page.evaluate(async () => {
    const create = (textContent: string) => Object.assign(document.createElement('span'), { textContent })
    const [translated, reused, portal] = [create('one'), create('old'), create('portal')]
    const text = translated.firstChild!
    reused.append(portal)
    for (const change of [
      () => document.body.append(translated, reused),
      () => translated.replaceChildren(create('uno')),
      () => translated.replaceChildren(create('eins')),
      () => (text.nodeValue = 'two'),
      () => reused.replaceChildren('new'),
      () => reused.appendChild(portal),
      () => reused.removeChild(portal),
    ]) {
      change()
      await new Promise((resolve) => setTimeout(resolve))
    }
    return [translated.textContent, reused.textContent]
  })
  expect(texts).toEqual(['two', 'new'])
})
