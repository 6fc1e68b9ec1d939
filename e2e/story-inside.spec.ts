import type { Page } from '@playwright/test'

import type { DrawnFrame } from '../src/embed/element/api.d.ts'
import { compressTextForUrl } from '../src/model/recording/text-link.ts'
import { expect, test } from './site.ts'

/** Returns the texts of the drawn marks of one kind. */
function drawn(page: Page, kind: string): Promise<readonly string[]> {
  return page.evaluate((wanted) => {
    const { etcdscope } = window as unknown as { etcdscope: { drawn(): DrawnFrame } }
    return etcdscope.drawn().marks.flatMap((mark) => (mark.kind === wanted ? (mark.text ?? '') : []))
  }, kind)
}

test('a rotation plays between two steps, and the step rests without its tokens', async ({ page, site }) => {
  await page.goto(`${site}#scene=wal-rotation&motion=full`)
  await expect(page.locator('[data-story=here]')).toContainText('almost full')
  await page.keyboard.press('ArrowRight')
  await expect
    .poll(() => drawn(page, 'token'), { intervals: [100], timeout: 20_000 })
    .toContainEqual(expect.stringMatching(/ = (11|0xb)$/))
  await expect(page.locator('[data-story=here]')).toContainText('rotates', { timeout: 20_000 })
  expect(await drawn(page, 'wal-segment')).toContain('0000000000000001-000000000000000b.wal')
  expect(await drawn(page, 'token')).toEqual([])
})

const lab = (...lines: string[]): string => ['```lab', ...lines, '```'].join('\n')
const OPENS_TWO_MEMBERS = [
  '# Two members',
  lab('set members=3', 'campaign n1', 'wait until everybody is up', 'crash n3'),
  'n3 crashes.',
  lab('show inside n1', 'etcdctl put color green', 'wait 150ms'),
  'Writes continue.',
  lab('show inside n3', 'restart n3', 'wait 1ms'),
  'n3 restarts.',
].join('\n\n')

for (const motion of ['full', 'reduced'])
  test(`a step that opens a member stays in the story, with ${motion} motion`, async ({ page, site }) => {
    await page.goto(`${site}#story=${compressTextForUrl(OPENS_TWO_MEMBERS)}&motion=${motion}`)
    const step = page.locator('[data-story=here]')
    await expect(step).toContainText('n3 crashes')
    await page.keyboard.press('ArrowRight')
    await expect(step).toContainText('Writes continue', { timeout: 20_000 })
    await expect(page.getByRole('toolbar', { name: /n1/ })).toBeAttached()
    // A key press right after a step arrives counts as a late attempt to skip, so press until the story moves.
    await expect(async () => {
      await page.keyboard.press('ArrowRight')
      await expect(page).toHaveURL(/step=3/, { timeout: 2000 })
    }).toPass()
    await expect(step).toContainText('n3 restarts', { timeout: 20_000 })
    await expect(page.getByRole('toolbar', { name: /n3/ })).toBeAttached()
  })
