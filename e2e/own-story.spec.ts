/** `<etcd-scope src>`: an author's own Markdown file, which plays without a build. */
import type { Page, Route } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { hashStory } from '../src/embed/own-stills.ts'
import { compressTextForUrl } from '../src/model/recording/text-link.ts'
import { expectLive, locateFrame, openHostPage, readFigureState } from './host-page.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const FIGURE = '<etcd-scope src="docs/outage.md"></etcd-scope>'
const STRICT_POLICY = { 'content-security-policy': "default-src 'self'" }

function formatStory(caption: string, lines = 'crash n1'): string {
  return `# An outage\n\n\`\`\`lab playground\n${lines}\n\`\`\`\n\n${caption}\n`
}

async function serveStory(page: Page, response: Parameters<Route['fulfill']>[0]): Promise<void> {
  await page.route(/outage\.md$/, (route) => route.fulfill({ contentType: 'text/markdown', ...response }))
}

test('a story plays under a strict policy, with no note about its author, and a reload shows an edit', async ({
  page,
  site,
}) => {
  await serveStory(page, { body: formatStory('**n1 dies.** 其余成员继续运行。') })
  await openHostPage(page, site, FIGURE, { headers: STRICT_POLICY })
  const figure = page.locator('etcd-scope')
  const caption = locateFrame(figure).locator('[data-embed-caption]')
  await expect(caption).toContainText('n1 dies. 其余成员继续运行。')
  await expect(caption.locator('small')).toHaveCount(0)
  await expect(figure.locator('iframe')).toHaveAttribute('title', 'etcd: An outage')

  await serveStory(page, { body: `\uFEFF${formatStory('n2 dies.', 'crash n2').replaceAll('\n', '\r\n')}` })
  await page.reload()
  await expect(caption).toContainText('n2 dies.')
})

test('its links lead from the host page, and its HTML and scripts are only text', async ({ page, site }) => {
  const html = '<img src=x onerror=alert(1)><script>alert(2)</script>'
  await serveStory(page, {
    body: formatStory(`See [the runbook](docs/restore.html) ${html} [x](javascript:alert(3)).`),
  })
  await page.route(/restore\.html$/, (route) => route.fulfill({ contentType: 'text/html', body: 'Restore' }))
  await openHostPage(page, site, FIGURE)
  const caption = locateFrame(page.locator('etcd-scope')).locator('[data-embed-caption]')
  await expect(caption).toContainText(`${html} x (javascript:alert(3))`)
  await expect(caption.locator('img, script')).toHaveCount(0)
  await caption.getByRole('link').click()
  await expect(page).toHaveURL(`${site}docs/restore.html`)
})

test('as a link, the same story has no links, in a figure or by itself', async ({ page, site }) => {
  await serveStory(page, { body: formatStory('See [the runbook](restore.html).') })
  await openHostPage(page, site, FIGURE)
  await expectLive(page.locator('etcd-scope'))
  const url = await page.locator('etcd-scope iframe').getAttribute('src')
  await openHostPage(page, site, `<etcd-scope href="${url}"></etcd-scope>`)
  await expect(locateFrame(page.locator('etcd-scope')).locator('[data-embed-caption]')).toContainText(
    'the runbook (restore.html)',
  )
  await page.goto(url!)
  await expect(page.locator('[data-embed-caption]')).toContainText('the runbook (restore.html)')
})

test('a story that is never scrolled to prints its title', async ({ page, site }) => {
  await serveStory(page, { body: formatStory('n1 dies.') })
  await openHostPage(page, site, `<hr>${FIGURE}`)
  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('link', { name: 'An outage' })).toBeVisible()
  await expect(page.locator('iframe')).toHaveCount(0)
})

test('a story that has loaded just out of view prints its title, not an unplayed step', async ({
  page,
  site,
}) => {
  await serveStory(page, { body: formatStory('n1 dies.') })
  await openHostPage(page, site, `<hr>${FIGURE}`)
  await readFigureState(page.locator('etcd-scope'))
  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('link', { name: 'An outage' })).toBeVisible()
  await expect(page.locator('etcd-scope iframe')).toBeHidden()
})

/** Tells the player that this text has a still, by wrapping its script as `etcdscope embed` does. */
async function declareStill(page: Page, text: string): Promise<void> {
  const stills = JSON.stringify({ [hashStory(text)]: 'stills/en/demo-election.svg' })
  await page.route(/etcd-scope\.js$/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `(function(OWN_STILLS){${await response.text()}\n})(${stills})` })
  })
}

test('a story that has played prints its <img>, unless that was drawn for another text', async ({
  page,
  site,
}) => {
  const text = formatStory('n1 dies.')
  await declareStill(page, text)
  const image = `<img src="${site}stills/en/demo-election.svg" alt="An outage">`
  for (const body of [text, formatStory('n1 has died.')]) {
    await page.emulateMedia({ media: 'screen' })
    await serveStory(page, { body })
    await openHostPage(page, site, FIGURE.replace('></', `>${image}</`))
    await expectLive(page.locator('etcd-scope'))
    await page.emulateMedia({ media: 'print' })
    await expect(page.locator('etcd-scope > img')).toBeVisible({ visible: body === text })
    await expect(page.locator('etcd-scope iframe')).toBeVisible({ visible: body !== text })
  }
})

test('a story shows the still that was drawn for its text, and none after an edit', async ({
  page,
  site,
}) => {
  const text = formatStory('n1 dies.')
  await declareStill(page, text)
  await serveStory(page, { body: text.replaceAll('\n', '\r\n') })
  await openHostPage(page, site, `<hr>${FIGURE}`)
  await expect(page.locator('#still img')).toHaveAttribute('src', `${site}stills/en/demo-election.svg`)
  await page.locator('etcd-scope').scrollIntoViewIfNeeded()
  await expectLive(page.locator('etcd-scope'))
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('#still img')).toBeVisible()
  await expect(page.locator('etcd-scope iframe')).toBeHidden()
  await page.emulateMedia({ media: 'screen' })

  await serveStory(page, { body: formatStory('n1 is gone.') })
  await page.reload()
  await page.locator('etcd-scope').scrollIntoViewIfNeeded()
  await expectLive(page.locator('etcd-scope'))
  await expect(page.locator('etcd-scope img[src]')).toHaveCount(0)
})

const BROKEN: Readonly<Record<string, readonly [Parameters<Route['fulfill']>[0], string | RegExp]>> = {
  'a 404': [{ status: 404 }, 'The story docs/outage.md was not found.'],
  'a server error': [{ status: 500 }, 'The story docs/outage.md could not be fetched.'],
  'an HTML page': [{ body: '<!DOCTYPE html><h1>Home</h1>' }, /^docs\/outage.md is a web page, not a story/],
  '50 MB': [{ body: Buffer.alloc(50e6, 'a') }, 'docs/outage.md is too long for a story.'],
  'a file in GBK': [
    { body: Buffer.from('2320d1a1bed9', 'hex') },
    'docs/outage.md is not UTF-8 text: save it as UTF-8.',
  ],
  'an empty file': [{ body: '' }, /^docs\/outage.md, line 1: /],
  'a typo': [{ body: formatStory('Oops.', 'crahs n1') }, /^docs\/outage.md, line 4: .*crash/],
  'a command that fails': [
    { body: formatStory('Oops.', 'etcdctl defarg') },
    /^docs\/outage.md, line 4: this command fails with .*defarg/,
  ],
  'an endless run': [
    { body: formatStory('On and on.', 'wait 500s\n'.repeat(100)) },
    /^docs\/outage.md, line \d+: .*too much work/,
  ],
}

for (const [name, [response, sentence]] of Object.entries(BROKEN))
  test(`${name} gets one sentence, and the page’s other figures go on`, async ({
    page,
    site,
    allowNotFound,
  }) => {
    allowNotFound(/outage\.md/)
    await serveStory(page, response)
    await page.route(/good\.md$/, (route) => route.fulfill({ body: formatStory('n1 dies.') }))
    await openHostPage(
      page,
      site,
      `${FIGURE}<etcd-scope playground></etcd-scope><etcd-scope src="good.md"></etcd-scope>`,
    )
    const [broken, playground, good] = await page.locator('etcd-scope').all()
    const output = await playground!.evaluate((element: EtcdScopeElement) => element.act('etcdctl put a 1'))
    expect(output.stdout).toBe('OK\n')
    await expect(broken!.getByRole('status')).toHaveText(sentence)
    await expect(readFigureState(broken!)).rejects.toThrow()
    expect(await readFigureState(good!)).toMatchObject({ step: 1 })
  })

test('a story of version 4 shows its mistake in a figure with `src` or `href`, and an older one plays', async ({
  page,
  site,
}) => {
  const old = formatStory('Tea is hot.', 'etcdctl put tea “hot”')
  const current = `---\nversion: 4\n---\n${old}`
  await serveStory(page, { body: current })
  await page.route(/old\.txt$/, (route) => route.fulfill({ body: old }))
  const inline = `<etcd-scope href="#story=${compressTextForUrl(current)}"></etcd-scope>`
  await openHostPage(page, site, `<etcd-scope src="old.txt"></etcd-scope>${FIGURE}${inline}`)
  const [older, ...newer] = await page.locator('etcd-scope').all()
  expect(await readFigureState(older!)).toMatchObject({ step: 1 })
  await expect(locateFrame(older!).getByText(/a mistake at line 4: .*curly/)).toBeVisible()
  for (const figure of newer) {
    await expect(readFigureState(figure)).rejects.toThrow()
    await expect(figure.getByRole('status')).toHaveText(/, line 7: .*curly/)
  }
})
