import { expect, test } from './site.ts'
import { tap } from './user-actions.ts'
import { storyTitle } from '../tests/support/story-title.ts'

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

test.describe('on a phone', () => {
  test.use(PHONE)

  test('a story shows the panel that its caption refers to, and all touch targets are at least 44 px', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#scene=lease-keepalive&step=3`)
    // Playback continues even while the stage is hidden.
    await tap(page.locator('[data-story=here] [aria-keyshortcuts=ArrowRight]'))
    await expect(page.locator('[data-story=here]')).toContainText('The service restarts')
    await expect(page.getByRole('group', { name: 'Story figure' })).toContainText('10.0.0')
    const small = await page.locator('button:visible').evaluateAll((all) =>
      all
        // Glossary terms inside a caption are only as tall as the line, so they are exempt.
        .filter((one) => one.closest('p') === null && getComputedStyle(one).pointerEvents !== 'none')
        .filter(
          (one) => Math.min(one.getBoundingClientRect().width, one.getBoundingClientRect().height) < 43.5,
        )
        .map((one) => one.getAttribute('aria-label') ?? one.textContent),
    )
    expect(small).toEqual([])
    await tap(page.getByRole('button', { name: 'Show the stage' }))
    await expect(page.getByTestId('stage')).toBeVisible()
  })

  test('each of two adjacent glossary terms gets its own tap', async ({ page, site }) => {
    await page.goto(`${site}#scene=write-path&step=4&lang=zh&motion=reduced`)
    for (const word of ['条目', '应用']) {
      const term = page.locator('p [data-term]', { hasText: word })
      // Playwright refuses a tap that another element would get.
      await tap(term)
      await expect(term).toHaveAttribute('aria-expanded', 'true')
      await page.keyboard.press('Escape')
    }
  })

  test('any step of a collection’s story is three taps away from the guide', async ({ page, site }) => {
    await page.goto(`${site}#page=learn`)
    await tap(page.getByRole('button', { name: /^Real etcd bugs/ }))
    const group = page.getByRole('region', { name: 'Real etcd bugs' })
    await tap(
      group
        .getByRole('listitem')
        .filter({ hasText: storyTitle('bug-silent-delete') })
        .getByRole('button', { name: 'Steps' }),
    )
    await tap(group.getByRole('button', { name: /^3/ }))
    await expect(page).toHaveURL(/scene=bug-silent-delete&step=3/)
  })

  test('console output stays visible above the on-screen keyboard', async ({ page, site }) => {
    await page.goto(`${site}#panel=console&speed=1&play=0`)
    const prompt = page.locator('#panel-body :is(input, textarea)').first()
    await tap(prompt)
    await page.setViewportSize({ width: 390, height: 400 })
    await prompt.fill('member list')
    await page.keyboard.press('Enter')
    await prompt.fill('put color red')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('log').getByText('OK', { exact: true })).toBeInViewport({ ratio: 1 })
    await expect(prompt).toBeInViewport({ ratio: 1 })
    await page.setViewportSize(PHONE.viewport)
    await expect(page.getByTestId('stage')).toBeVisible()
  })
})
