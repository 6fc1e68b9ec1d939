import { hashStory } from '../src/embed/own-stills.ts'
import { supplyOwnStills } from '../src/node/embed/folder-stories.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

/** Chromium stands in for Safari 15, without some of the APIs that it lacks. */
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

test('in an old browser, an author’s own story gets its still, on a background of the still’s theme', async ({
  page,
  site,
}) => {
  const story = '# An outage'
  const stills = { [hashStory(story)]: 'stills/en/demo-election.svg' }
  await page.route(/outage\.md$/, (route) => route.fulfill({ body: story }))
  await page.route(/etcd-scope\.js$/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: supplyOwnStills(await response.text(), stills) })
  })
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Docs</title><script src="${site}etcd-scope.js"></script><etcd-scope src="outage.md"></etcd-scope>`,
  )
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto(docs.url)
  await expect(page.getByRole('img')).toHaveAttribute('src', `${site}stills/en/demo-election.svg`)
  await expect(page.getByRole('img')).toHaveCSS('background-color', 'rgb(18, 18, 18)')
  await expect(page.getByText('To play this figure')).toBeVisible()
  await docs.close()
})
