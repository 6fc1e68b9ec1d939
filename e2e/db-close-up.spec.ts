import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import { actAndSkip, readDrawnTexts } from './user-actions.ts'

/** Presses a button, waits until its input is recorded, and lets the cluster finish it. */
async function press(page: Page, name: string, role: 'button' | 'menuitem' = 'button'): Promise<void> {
  await actAndSkip(page, () => page.getByRole(role, { name }).click(), 0.5)
}

async function shrink(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: 'Shrink the file' }).click()
  await press(page, item, 'menuitem')
}

test('the file grows, a lookup shows the tree, a compaction frees pages, and only Defragment shrinks the file', async ({
  page,
  site,
}) => {
  const size = async () => Number(/db file: (\d+) kB/.exec(await readDrawnTexts(page, 'label'))?.[1])
  const leaves = async () => (await readDrawnTexts(page, 'db-page')).match(/\d leaf(?!,)/g)?.length ?? 0
  await page.goto(`${site}#v=1&motion=reduced&t=5.8s&view=db&select=member:n2`)
  await expect(page.getByRole('listitem').filter({ hasText: /^Page \d+ root/ })).toBeAttached()
  await expect(page.getByRole('button', { name: /^(Page|Revision) \d/ })).toHaveCount(0)

  await press(page, 'Write 4 kB')
  await expect.poll(leaves).toBe(2)
  await press(page, 'Write 4 kB')
  await expect.poll(leaves).toBeGreaterThan(2)
  expect(await readDrawnTexts(page, 'db-page')).not.toContain('root bucket')

  await press(page, 'Look up “blob”')
  await expect.poll(() => readDrawnTexts(page, 'callout')).toMatch(/blob → revision \d+/)
  expect(await readDrawnTexts(page, 'db-page')).toContain('root bucket')
  expect(await axeViolations(page)).toEqual([])

  const grown = await size()
  await shrink(page, 'Compact all history')
  // The rows that are left fit in the root bucket's page.
  await expect.poll(leaves).toBe(0)
  expect(await size()).toBeGreaterThanOrEqual(grown)

  await shrink(page, 'Defragment')
  await expect.poll(size).toBeLessThan(grown)
})

test('with a small quota, the buttons raise the alarm and recover from it', async ({ page, site }) => {
  const labels = () => readDrawnTexts(page, 'label')
  await page.goto(`${site}#v=1&motion=reduced&history=1&t=5.8s&view=db&set.quotaBytes=36000`)
  for (let i = 0; i < 3; i++) await press(page, 'Write 4 kB')
  await expect.poll(labels).toMatch(/put blob.*database space exceeded.*NOSPACE alarm/s)

  for (const item of ['Compact all history', 'Defragment every member', 'Disarm the alarm'])
    await shrink(page, item)
  await press(page, 'Write a key')
  await expect.poll(labels).toContain('Saved')
  expect(await labels()).not.toContain('NOSPACE')
})
