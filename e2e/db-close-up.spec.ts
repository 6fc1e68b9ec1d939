import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import { actAndSkip, readDrawnTexts } from './user-actions.ts'

/** Presses a button, waits until its input is recorded, and lets the cluster finish it. */
async function press(page: Page, name: string, role: 'button' | 'menuitem' = 'button'): Promise<void> {
  await actAndSkip(page, () => page.getByRole(role, { name }).click(), 0.5)
}

test('the tree grows, a lookup finds a row, a compaction frees pages, and only Defragment shrinks the file', async ({
  page,
  site,
}) => {
  const size = async () => Number(/db file: (\d+) kB/.exec(await readDrawnTexts(page, 'label'))?.[1])
  const leaves = async () => (await readDrawnTexts(page, 'db-page')).match(/leaf, /g)?.length ?? 0
  await page.goto(`${site}#v=1&motion=reduced&t=5.8s&view=db&select=member:n2`)
  await expect(page.getByRole('listitem').filter({ hasText: /^Page \d+ inline, \d+ rows/ })).toBeAttached()
  await expect(page.getByRole('button', { name: /^(Page|Revision) \d/ })).toHaveCount(0)

  await press(page, 'Grow the tree')
  await expect.poll(leaves).toBe(2)
  await press(page, 'Grow the tree')
  await expect.poll(leaves).toBeGreaterThan(2)

  await press(page, 'Look up “blob”')
  await expect.poll(() => readDrawnTexts(page, 'callout')).toMatch(/Row (\d+) says.*→ revision \1/s)
  expect(await axeViolations(page)).toEqual([])

  const grown = await size()
  await page.getByRole('button', { name: 'Shrink the file' }).click()
  await press(page, 'Compact all history', 'menuitem')
  await expect.poll(() => readDrawnTexts(page, 'callout')).toContain('the file does not shrink')
  expect(await size()).toBeGreaterThanOrEqual(grown)

  await page.getByRole('button', { name: 'Shrink the file' }).click()
  await press(page, 'Defragment', 'menuitem')
  await expect.poll(size).toBeLessThan(grown)
})
