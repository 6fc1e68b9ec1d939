import { servePlainPages } from './plain-pages.ts'
import { docsOf, expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('an operator types his release, plays a bug beside its fix, and comes back', async ({ page, site }) => {
  await page.goto(`${site}#scene=bugs`)
  await page.getByLabel('Your etcd').fill('etcd Version: 3.5.12')
  await expect(page.getByText('3.5.12 has 6 of these 9.')).toBeVisible()
  await expect(page.getByText('mends 5 of them, and 1 stays.')).toBeVisible()
  await expect(page).toHaveURL(/release=3\.5\.12/)
  const row = page.getByRole('listitem').filter({ hasText: 'One transaction, two outcomes' })
  await expect(row.getByText('3.5.37 still has it, only 3.7.0 mends it')).toBeVisible()
  await expect(row.getByRole('link', { name: 'etcd#18667' })).toHaveAttribute('href', /issues\/18667$/)

  await row.getByRole('button', { name: 'Play' }).click()
  await page.getByRole('button', { name: /n1 is green/ }).click()
  await expect(page.locator('[data-said]').first()).toContainText('hears an error')
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  const having = page.getByRole('region', { name: 'etcd 3.6.17' })
  const mended = page.getByRole('region', { name: 'etcd 3.7.0' })
  await expect(having.getByText('green on n1 · blue on n2, n3')).toBeVisible()
  await expect(having.getByRole('img', { name: 'A promise is broken' })).toBeVisible()
  await expect(mended.getByText('green on n1, n2, n3')).toBeVisible()
  await expect(mended.getByRole('region')).toBeVisible()

  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await page.getByRole('button', { name: 'Which releases?' }).click()
  await expect(page.getByLabel('Your etcd')).toHaveValue('3.5.12')
  await page.getByLabel('Your etcd').fill('3.7.4')
  await expect(page.getByText('3.7.4 has none of these 9.')).toBeVisible()
})

test('on a phone there is one run at a time, and a switch', async ({ page, site }) => {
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
  await page.getByRole('button', { name: 'Compare' }).click()
  await page.getByLabel('any release').selectOption('3.6.9')
  await expect(page.getByRole('region', { name: 'B: etcd 3.6.9' })).toBeVisible()
})

test('in release notes a bug is a card, and a press plays it', async ({ page, site }) => {
  await servePlainPages(page, site, 'bug-stale-read')
  const notes = await docsOf(
    `<!doctype html><html lang="en"><title>Notes</title><script src="${site}etcd-scope.js"></script><etcd-scope bug="stale-read"></etcd-scope>`,
  )
  await page.goto(notes.url)
  await expect(page.getByText('A read that went back in time')).toBeVisible()
  await expect(page.getByRole('link', { name: 'etcd#20418' })).toBeVisible()
  await expect(page.locator('etcd-scope img')).toHaveJSProperty('naturalWidth', 720)
  await page.getByRole('button', { name: 'Try it live' }).click()
  await expect(page.frameLocator('iframe').locator('[data-said]').first()).toContainText('tickets')
  await notes.close()
})
