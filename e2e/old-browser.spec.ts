import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

/** Chromium stands in for Safari 14, without some of the APIs that it lacks. */
test.beforeEach(({ context }) =>
  context.addInitScript(() => {
    Reflect.deleteProperty(HTMLElement.prototype, 'showPopover')
    Reflect.deleteProperty(window, 'CSSStyleSheet')
    Reflect.deleteProperty(Array.prototype, 'at')
    Reflect.deleteProperty(Object, 'hasOwn')
  }),
)

test('an old browser gets one sentence in the reader’s language', async ({ page, site }) => {
  await page.goto(site)
  await expect(page.getByRole('alert')).toHaveText(/^etcdscope needs a newer browser: Chrome \d+, /)
  await expect(page.locator('#root')).toBeEmpty()
  await page.goto(`${site}embed.html#demo=election&lang=zh`)
  await expect(page.getByRole('alert')).toContainText('浏览器版本过低')
  expect(page.workers()).toEqual([])
})

test('in an old browser, the article shows its stills', async ({ page, site }) => {
  await page.goto(`${site}guide/zh/how-etcd-works.html`)
  const figure = page.locator('etcd-scope').first()
  await expect(figure.getByRole('img')).toBeVisible()
  await expect(figure.getByRole('img')).toHaveCSS('opacity', '1')
  await expect(figure.getByText('播放此图示需要')).toBeVisible()
  await expect(page.locator('iframe')).toHaveCount(0)
})

test('in an old browser, a tag without an image gets its still, and calls reject', async ({ page, site }) => {
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Docs</title><script src="${site}etcd-scope.js"></script><etcd-scope demo="election"></etcd-scope>`,
  )
  await page.goto(docs.url)
  await expect(page.getByRole('img')).toHaveAttribute('src', `${site}stills/en/demo-election.svg`)
  await expect(page.getByRole('img')).toBeVisible()
  await expect(page.evaluate('document.querySelector("etcd-scope").ready()')).rejects.toThrow(
    'To play this figure, use Chrome',
  )
  await docs.close()
})
