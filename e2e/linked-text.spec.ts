/** Words of a host page that light up a figure, and phrases that act on it. */
import type { Locator, Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { expectLive, locateFrame, openHostPage, readFigureState } from './host-page.ts'
import { expect, test } from './site.ts'
import { tap } from './user-actions.ts'

// A figure then waits for a press.
test.use({ contextOptions: { reducedMotion: 'reduce', hasTouch: true } })

const WORDS = ['leader', 'partition', 'leeder']
  .map((name) => `<b data-etcdscope-light="${name}" tabindex="0">${name}</b>`)
  .join(' ')

async function openWords(page: Page, site: string): Promise<{ figure: Locator; veil: Locator }> {
  const figures =
    '<etcd-scope id="one" playground></etcd-scope><hr><etcd-scope id="far" playground></etcd-scope>'
  await openHostPage(page, site, `<h1>Docs</h1><p>${WORDS}</p>${figures}`)
  const figure = page.locator('#one')
  await expectLive(figure)
  return { figure, veil: locateFrame(figure).locator('svg:has(> mask)') }
}

test('a word lights up a figure while it is hovered or focused, and changes nothing else', async ({
  page,
  site,
}) => {
  const { figure, veil } = await openWords(page, site)
  const before = await readFigureState(figure)
  await page.getByText('leader').hover()
  await expect(veil).toHaveAttribute('data-lit')
  await page.getByText('partition').hover()
  await expect(veil).not.toHaveAttribute('data-lit')
  await page.getByRole('heading').click()
  await expect(veil).toHaveCount(0)

  await page.keyboard.press('Tab')
  await expect(veil).toHaveAttribute('data-lit')
  await page.keyboard.press('Tab')
  const warning = page.waitForEvent('console', (message) => message.text().includes('"leeder" names nothing'))
  await page.keyboard.press('Tab')
  await warning
  expect(await readFigureState(figure)).toEqual(before)
  await expect(page.locator('#far iframe')).toHaveCount(0)
})

test('a tap lights a word until the next tap, and the light follows a running cluster', async ({
  page,
  site,
}) => {
  const { figure, veil } = await openWords(page, site)
  await tap(page.getByText('partition'))
  await expect(veil).toBeAttached()
  await figure.evaluate(async (element: EtcdScopeElement) => {
    await element.play()
    await element.act('partition n1 | n2 n3 n4 n5', { watch: true })
  })
  await expect(veil).toHaveAttribute('data-lit')
  expect((await readFigureState(figure)).playing).toBe(true)
  await tap(page.getByRole('heading'))
  await expect(veil).toHaveCount(0)
})

test('a phrase scrolls to its figure, acts on it after its story has ended, and says why it fails', async ({
  page,
  site,
}) => {
  const phrase = (line: string) =>
    `<a href="#one" role="button" data-etcdscope="#one" data-act="${line}" data-play>${line}</a>`
  const story = '<etcd-scope id="one" scene="two-leaders" step="1" until="2"></etcd-scope>'
  await openHostPage(page, site, `${story}<hr>${phrase('crash n9')} ${phrase('crash n2')}`)
  const figure = page.locator('#one')
  const frame = locateFrame(figure)
  await expectLive(figure)
  await frame.getByRole('slider', { name: 'Progress' }).press('End')
  await expect(frame.getByRole('button', { name: 'Replay' })).toBeVisible()

  await page.getByRole('button', { name: 'crash n9' }).click()
  await expect(frame.getByText('“crash n9” failed')).toBeVisible()
  await expect(figure).toBeInViewport({ ratio: 0.99 })

  await page.getByRole('button', { name: 'crash n2' }).press('Space')
  await expect(frame.getByRole('button', { name: 'Start over' })).toBeVisible()
  await expect
    .poll(() => readFigureState(figure))
    .toMatchObject({
      playing: true,
      members: expect.arrayContaining([expect.objectContaining({ name: 'n2', role: 'down' })]),
    })
})
