import type { Etcdscope } from '../src/embed/api.d.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { locateMemberButton, locateMemberButtons, locateShownView } from './user-actions.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import { overlapArea } from '../src/renderer/graphics/geometry.ts'

declare const etcdscope: Etcdscope

for (const [row, theme] of ['light', 'dark'].entries())
  for (const lang of rotateColumns(row, ['en', 'zh']))
    test(`axe reports no violations (${theme}, ${lang})`, async ({ page, site }) => {
      await page.goto(`${site}#v=1&play=0&t=3s&panel=console&theme=${theme}&lang=${lang}`)
      await expect(page.getByRole('button', { name: /^n\d[,，]/ }).first()).toBeVisible()
      expect(await axeViolations(page)).toEqual([])
      await page
        .getByRole('button', { name: /^n\d[,，]/ })
        .first()
        .click()
      await expect(page.locator('[data-actions]')).toBeVisible()
      expect(await axeViolations(page)).toEqual([])
      await page.evaluate(() => etcdscope.show({ view: 'logs', select: 'entry:n1:13' }))
      await expect(page.getByRole('region', { name: /^(Entry|条目) 13$/ })).toBeVisible()
      await expect(page.getByRole('table', { name: /^Raft/ })).toBeAttached()
      expect(await axeViolations(page)).toEqual([])
      await page.keyboard.press('?')
      await expect(page.getByRole('dialog')).toBeVisible()
      expect(await axeViolations(page)).toEqual([])
    })

test('axe reports no violations in an embed, and a member’s name gives its state', async ({ page, site }) => {
  await page.setViewportSize({ width: 720, height: 480 })
  await page.goto(`${site}#v=1&play=0&t=4s&embed=stage+narration+timeline&controls=play`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  for (const name of ['n1', 'n2', 'n3', 'n4', 'n5'])
    await expect(locateMemberButton(page, name)).toHaveAccessibleName(
      /^n\d, (leader|follower), term \d+, log to \d+, commit \d+$/,
    )
  expect(await axeViolations(page)).toEqual([])
})

test('with reduced motion, the page starts paused and shows the setting as on', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await expect(page.getByRole('menuitemcheckbox', { name: 'Reduce motion' })).toBeChecked()
})

test('at 200% zoom, the status pill is clear of the view tabs, and the inside view is neither scaled nor cut off', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#play=0&view=inside`)
  await expect(locateShownView(page)).toHaveText('Inside')
  const box = async (role: 'status' | 'button' | 'main', name: string) =>
    (await page.getByRole(role, { name, exact: true }).boundingBox())!
  for (const [width, height] of [
    [640, 360],
    [683, 384],
    [720, 450],
    [960, 540],
  ] as const) {
    await page.setViewportSize({ width, height })
    await waitForQuiet(page)
    const [tab, pill, main] = [
      await box('button', 'More views'),
      await box('status', 'Cluster status'),
      await box('main', 'Stage'),
    ]
    expect(overlapArea(tab, pill)).toBe(0)
    await expect(page.getByTestId('stage')).toHaveCSS('zoom', '1')
    const marks = await page.evaluate(() => etcdscope.drawn().marks)
    expect(marks.map(({ kind }) => kind)).toContain('wal-segment')
    expect(
      marks.filter(({ box: [, y, , h] }) => y + h > main.y + main.height + 1),
      `${width} px`,
    ).toEqual([])
  }
})

test('in forced colors, the status pill, the timeline’s thumb and the selected tab are visible', async ({
  page,
  site,
}) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' })
  await page.goto(`${site}#play=0&theme=light`)
  // The stage's dark text would be invisible on the system's black.
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  const background = await page.getByRole('main').evaluate((main) => getComputedStyle(main).backgroundColor)
  const voter = page.getByRole('status', { name: 'Cluster status' }).locator('i').first()
  await expect(voter).not.toHaveCSS('border-top-color', background)
  await expect(page.locator('footer div:has(+ [role=slider])').first()).not.toHaveCSS(
    'background-color',
    background,
  )
  const tab = page.getByRole('tab', { selected: true })
  await expect(tab).toHaveCSS('text-decoration-line', 'underline')
  await expect(tab).toHaveCSS('outline-style', 'none')
  await tab.press('Home')
  await expect(tab).toHaveCSS('outline-style', 'double')
})
