import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('Learn lists the bugs, and a story plays one side by side with its fix', async ({ page, site }) => {
  await page.goto(`${site}#page=learn`)
  await page.getByRole('button', { name: /^Real etcd bugs/ }).click()
  await expect(page.getByRole('link', { name: /^Which releases/ })).toHaveAttribute(
    'href',
    'guide/en/bugs.html',
  )
  await page.getByRole('button', { name: 'A failed transaction is applied by some members' }).click()
  await page.getByRole('button', { name: /rome on n1/ }).click()
  await expect(page.locator('[data-caption]').first()).toContainText('and gets an error')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(page.locator('[data-caption]').first()).toContainText('they still disagree')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  const affected = page.getByRole('region', { name: 'etcd 3.6.18' })
  const fixed = page.getByRole('region', { name: 'etcd 3.7.0' })
  await expect(affected.getByText('rome on n1 · lima on n2, n3')).toBeVisible()
  await expect(affected.getByRole('img', { name: 'Invariant violated' })).toBeVisible()
  await expect(fixed.getByText('rome on n1, n2, n3')).toBeVisible()
  await expect(fixed.getByRole('region')).toBeVisible()
})

test('a phone shows one run at a time, with a toggle between them', async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${site}#scene=bug-stale-read&step=5`)
  const isShown = (name: string) =>
    expect(page.locator(`section[aria-label="${name}"]`)).not.toHaveAttribute('inert')
  await expect(page.getByRole('button', { name: 'etcd 3.6.9' })).toHaveAttribute('aria-pressed', 'true')
  await isShown('etcd 3.6.9')
  await page.getByRole('button', { name: 'etcd 3.6.8' }).click()
  await isShown('etcd 3.6.8')
})
