import type { Page } from '@playwright/test'

import { chooseFromMenu } from './user-actions.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

const PAGE = (site: string): string => `<!doctype html>
<html lang="en"><title>A page of docs</title>
<style>body{font:16px sans-serif;max-width:640px;margin:auto;color:#222}html.dark{background:#111}html.dark body{color:#eee}</style>
<script src="${site}etcd-scope.js"></script>
<p>The leader can fail: <button data-etcdscope="#one" data-act="crash leader">crash it</button>.</p>
<etcd-scope id="one" href="#seed=12&t=2s" title="Five members"></etcd-scope>
<div style="height:3000px"></div>
<etcd-scope id="two" scene="two-leaders" lang="zh"><svg viewBox="0 0 4 2"></svg></etcd-scope></html>`

test('from another origin, an embed is controlled by buttons in the host page, and follows its theme and language', async ({
  page,
  site,
}) => {
  const docs = await serveEmbedHostPage(PAGE(site))
  await page.goto(docs.url)
  const one = page.frameLocator('#one >> iframe')
  await page.getByRole('button', { name: 'crash it' }).click()
  await expect(one.getByRole('button', { name: /^n\d, (crashed|down)/ }).first()).toBeVisible()
  await expect(one.locator('html')).toHaveAttribute('data-theme', 'light')
  for (const theme of ['dark', 'light', 'dark']) {
    await page.evaluate(() => document.documentElement.classList.toggle('dark'))
    await expect(one.locator('html')).toHaveAttribute('data-theme', theme)
  }
  await expect(page.locator('#one >> iframe')).toHaveAttribute('sandbox')
  const fits = await page.locator('#one').evaluate((element) => element.clientWidth <= 640)
  expect(fits).toBe(true)

  const opened = page.waitForEvent('popup')
  await one.getByRole('link', { name: 'Open in etcdscope' }).click()
  const fullPage = await opened
  await expect(fullPage.getByRole('banner')).toBeVisible()
  await expect(fullPage.locator('html')).toHaveAttribute('data-theme', 'dark')
  await fullPage.evaluate(() => localStorage.setItem('kept', 'yes'))
  await fullPage.close()

  await expect(page.locator('#two >> iframe')).toHaveCount(0)
  await page.locator('#two').scrollIntoViewIfNeeded()
  await expect(page.frameLocator('#two >> iframe').locator('[data-caption]')).toContainText(/[一-鿿]/)
  const state = await page
    .locator('#two')
    .evaluate((element) => (element as unknown as { state(): Promise<{ members: unknown[] }> }).state())
  expect(state.members.length).toBeGreaterThan(2)
  await docs.close()
})

/** Copies the embed code of the page, and pastes it into another site. Returns the code and that site's server. */
async function pasteEmbedCode(page: Page) {
  await chooseFromMenu(page, 'Share', 'Copy embed code')
  await expect(page.getByText('Embed code copied')).toBeVisible()
  const code = await page.evaluate(() => navigator.clipboard.readText())
  const docs = await serveEmbedHostPage(`<!doctype html><html lang="en"><title>Docs</title>${code}</html>`)
  await page.goto(docs.url)
  return { code, docs }
}

test('a story’s embed code shows the same step in another page', async ({ page, site }) => {
  await page.goto(`${site}#scene=two-leaders&step=2&motion=reduced`)
  await expect(page.locator('[data-story=here]')).toBeVisible()
  const caption = (await page.locator('[data-caption]').textContent()) ?? ''
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { code, docs } = await pasteEmbedCode(page)
  expect(code).toContain('<etcd-scope scene="two-leaders" step="2">')
  await expect(page.frameLocator('etcd-scope >> iframe').locator('[data-caption]')).toHaveText(caption)
  await docs.close()
})

test('a lesson that hides the header’s tools offers its embed code in its own menu', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=log-replication&step=2&motion=reduced`)
  await expect(page.locator('[data-story=here]')).toBeVisible()
  await page.getByRole('banner').getByRole('heading', { level: 2 }).getByRole('button').click()
  await page.getByRole('menuitem', { name: 'Copy embed code' }).click()
  await expect(page.getByText('Embed code copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(
    'lesson="log-replication" step="2"',
  )
})

test('a moment’s embed code keeps its time and its close-up', async ({ page, site }) => {
  await page.goto(`${site}#seed=7&members=3&t=4s&play=0`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  await page.evaluate("etcdscope.show({ view: 'db', select: 'member:n1' })")
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { docs } = await pasteEmbedCode(page)
  const link = await page
    .locator('etcd-scope')
    .evaluate((element: HTMLElementTagNameMap['etcd-scope']) => element.link())
  for (const part of ['t=4.000s', 'view=db', 'select=member:n1']) expect(link).toContain(part)
  await docs.close()
})

test('a run’s embed code plays all its actions by itself, from the host’s own files', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#play=0`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  for (const line of ['crash n1', 'wait 1s', 'crash n2', 'wait 60s'])
    await page.evaluate(`etcdscope.act('${line}')`)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const { code, docs } = await pasteEmbedCode(page)
  expect(code).not.toContain('http')
  expect(code).toContain('t=5.400s')
  const caption = page.frameLocator('etcd-scope >> iframe').locator('[data-narration]')
  await expect(caption).toContainText('n2', { timeout: 25_000 })
  await docs.close()
})

test('hostile attributes inject no URL key and request no missing file', async ({ page, site }) => {
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Docs</title><script src="${site}etcd-scope.js"></script>
    <etcd-scope scene="../x" step="x" parts="stage&seed=9"></etcd-scope></html>`,
  )
  await page.goto(docs.url)
  const frame = page.frameLocator('etcd-scope >> iframe')
  await expect(frame.getByRole('status').filter({ hasText: 'embed=stage&seed=9' })).toBeVisible()
  await expect(frame.getByRole('banner')).toHaveCount(0)
  expect(await page.evaluate('document.querySelector("etcd-scope").state()')).toMatchObject({ seed: 12 })
  await docs.close()
})
