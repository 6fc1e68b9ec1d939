import { chooseFromMenu } from '../../../../e2e/user-actions.ts'
import { serveEmbedHostPage } from '../../../../e2e/servers.ts'
import { expect, test } from '../../../../e2e/site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('an operator enters a release, plays a bug side by side with its fix, and returns to the catalog', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#scene=bugs`)
  await page.getByLabel('Your etcd').fill('etcd Version: 3.5.12')
  await expect(page.getByText('3.5.12 has 6 of these 9.')).toBeVisible()
  await expect(page.getByText('fixes 5 of them, and 1 remains.')).toBeVisible()
  await expect(page).toHaveURL(/release=3\.5\.12/)
  const row = page
    .getByRole('listitem')
    .filter({ hasText: 'A failed transaction is applied by some members' })
  await expect(row.getByText('3.5.37 still has it; fixed in 3.7.0')).toBeVisible()
  await expect(row.getByRole('link', { name: 'etcd#18667' })).toHaveAttribute('href', /issues\/18667$/)

  await row.getByRole('button', { name: 'Play' }).click()
  await page.getByRole('button', { name: /Green on n1/ }).click()
  await expect(page.locator('[data-caption]').first()).toContainText('c1 gets an error')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(page.locator('[data-caption]').first()).toContainText('they still disagree')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  const affected = page.getByRole('region', { name: 'etcd 3.6.17' })
  const fixed = page.getByRole('region', { name: 'etcd 3.7.0' })
  await expect(affected.getByText('green on n1 · blue on n2, n3')).toBeVisible()
  await expect(affected.getByRole('img', { name: 'Invariant violated' })).toBeVisible()
  await expect(fixed.getByText('green on n1, n2, n3')).toBeVisible()
  await expect(fixed.getByRole('region')).toBeVisible()

  await page.getByRole('button', { name: 'Which releases?' }).click()
  await expect(page.getByLabel('Your etcd')).toHaveValue('3.5.12')
  await page.getByLabel('Your etcd').fill('3.7.4')
  await expect(page.getByText('3.7.4 has none of these 9.')).toBeVisible()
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

test('Compare offers every patch release', async ({ page, site }) => {
  await page.goto(`${site}#v=1&seed=3&members=3&release=3.6.8&t=3s&play=0`)
  await chooseFromMenu(page, 'More', 'Compare')
  await page.getByLabel('any release').selectOption('3.6.9')
  await expect(page.getByRole('region', { name: 'B: etcd 3.6.9' })).toBeVisible()
})

test('an embedded bug appears as a card that plays when clicked', async ({ page, site }) => {
  const notes = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Notes</title><script src="${site}etcd-scope.js"></script><etcd-scope bug="stale-read"></etcd-scope>`,
  )
  await page.goto(notes.url)
  await expect(page.getByText('A linearizable read returns a stale value')).toBeVisible()
  await expect(page.getByRole('link', { name: 'etcd#20418' })).toBeVisible()
  await expect(page.locator('etcd-scope img')).toHaveJSProperty('naturalWidth', 720)
  await page.getByRole('button', { name: 'Try it live' }).click()
  await expect(page.frameLocator('iframe').locator('[data-caption]').first()).toContainText('tickets')
  await notes.close()
})
