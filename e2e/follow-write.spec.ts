import type { Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'
import { expect, test } from './site.ts'

/** Sends a write to the paused default cluster, and starts following it. */
async function followWrite(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#v=1&motion=reduced`)
  await page.getByRole('button', { name: 'Write a key', exact: true }).click()
  await page.getByRole('button', { name: 'Follow this write' }).click()
  await expect(stage(page)).toHaveText(/^1 of 8: sent to n\d$/)
}

function stage(page: Page) {
  return page.getByRole('group', { name: 'Follow this write' }).getByRole('status')
}

test('Follow this write steps through a write, across both views', async ({ page, site }) => {
  await followWrite(page, site)
  const caption = page.locator('[data-narration]')
  for (const [label, text, isInside] of [
    [/2 of 8: appended as entry/, /appends entry \d+ to its log/, true],
    [/3 of 8: fsync/, /After the fsync/, true],
    [/4 of 8: replicated/, /replicates/, false],
    [/5 of 8: committed/, /commits entry/, false],
    [/6 of 8: applied as revision/, /gets revision/, true],
  ] as const) {
    await page.getByRole('button', { name: 'Next stage' }).click()
    await expect(stage(page)).toHaveText(label)
    await expect(caption).toHaveText(text)
    await expect.poll(() => page.url().includes('view=inside')).toBe(isInside)
  }
  const drawn = await page.evaluate(() => (window as unknown as { etcdscope: Etcdscope }).etcdscope.drawn())
  expect(drawn.caption).toMatch(/gets revision/)

  await page.getByRole('button', { name: 'Previous stage' }).click()
  await expect(caption).toHaveText(/commits entry/)
  await page.getByRole('button', { name: 'Stop following' }).click()
  await expect(stage(page)).toBeHidden()
})

test('the arrow keys step through a followed write, and each storage stage has a why-card', async ({
  page,
  site,
}) => {
  await followWrite(page, site)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  // Wait for both seeks, or the later checks could match a caption that is only passing by.
  await expect(page.locator('[data-narration]')).toHaveText(/After the fsync/)
  await page.keyboard.press('ArrowLeft')
  await expect(stage(page)).toHaveText(/^2 of 8/)
  await expect(page.locator('[data-narration]')).toHaveText(/appends entry/)
  await page.keyboard.press('Escape')
  await expect(stage(page)).toBeHidden()

  // The arrow keys now step by caption, which stops at the opened member's storage events.
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-narration]')).toHaveText(/After the fsync/)
  await page.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByRole('heading', { name: 'What does fsync do?' })).toBeVisible()
})

test('the stepper takes its keys from the moment it appears', async ({ page, site }) => {
  await page.goto(`${site}#v=1&motion=reduced`)
  await page.getByRole('button', { name: 'Write a key', exact: true }).click()
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      if (document.querySelector('[aria-label="Next stage"]') === null) return
      observer.disconnect()
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))
    }).observe(document.body, { subtree: true, childList: true })
  })
  await page.getByRole('button', { name: 'Follow this write' }).click()
  await expect(stage(page)).toHaveText(/^2 of 8/)
})
