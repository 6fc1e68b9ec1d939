import { compressTextForUrl } from '../src/model/recording/text-link.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { readDrawnTexts } from './drawn-texts.ts'
import { runClockUntil, stopClock } from './page-clock.ts'
import { expect, test } from './site.ts'

test('a rotation plays between two steps, and the step rests without its tokens', async ({ page, site }) => {
  const step = page.locator('[data-story=here]')
  await page.clock.install()
  await page.goto(`${site}#scene=wal-rotation&motion=full`)
  await expect(step).toContainText('almost full')
  await stopClock(page)
  await page.keyboard.press('ArrowRight')
  await runClockUntil(page, async () => / = (11|0xb)$/m.test(await readDrawnTexts(page, 'token')), 200)
  await runClockUntil(page, () => step.isVisible())
  await expect(step).toContainText('rotates')
  expect(await readDrawnTexts(page, 'wal-segment')).toContain('0000000000000001-000000000000000b.wal')
  expect(await readDrawnTexts(page, 'token')).toBe('')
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

for (const motion of rotateColumns(0, ['full', 'reduced']))
  test(`a step that opens a member stays in the story, with ${motion} motion`, async ({ page, site }) => {
    await page.clock.install()
    await page.goto(`${site}#story=${compressTextForUrl(OPENS_TWO_MEMBERS)}&motion=${motion}`)
    const step = page.locator('[data-story=here]')
    await expect(step).toContainText('n3 crashes')
    await stopClock(page)
    await page.keyboard.press('ArrowRight')
    await runClockUntil(page, () => step.isVisible())
    await expect(step).toContainText('Writes continue')
    await expect(page.getByRole('toolbar', { name: /n1/ })).toBeAttached()
    // For a second after a step arrives, a key press counts as a late attempt to skip.
    await page.clock.fastForward(1000)
    await page.keyboard.press('ArrowRight')
    await runClockUntil(page, () => step.isVisible())
    await expect(page).toHaveURL(/step=3/)
    await expect(step).toContainText('n3 restarts')
    await expect(page.getByRole('toolbar', { name: /n3/ })).toBeAttached()
  })
