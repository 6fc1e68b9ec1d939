import { axeViolations } from './axe.ts'
import { locateMemberButton, locateMemberButtons } from './user-actions.ts'
import { expect, test } from './site.ts'

for (const theme of ['light', 'dark'])
  for (const lang of ['en', 'zh'])
    test(`axe reports no violations (${theme}, ${lang})`, async ({ page, site }) => {
      await page.goto(`${site}#v=1&play=0&t=3s&panel=log&theme=${theme}&lang=${lang}`)
      await expect(page.getByRole('button', { name: /^n\d[,，]/ }).first()).toBeVisible()
      expect(await axeViolations(page)).toEqual([])
      // The remaining screens use the same strings and color tokens, so two of the four combinations cover every theme
      // and language.
      if ((theme === 'light') === (lang === 'zh')) return
      await page
        .getByRole('button', { name: /^n\d[,，]/ })
        .first()
        .click()
      expect(await axeViolations(page)).toEqual([])
      await page.keyboard.press('?')
      await expect(page.getByRole('dialog')).toBeVisible()
      expect(await axeViolations(page)).toEqual([])
    })

test('axe reports no violations on a phone or in an embed', async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${site}#v=1&play=0&t=3s`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  expect(await axeViolations(page)).toEqual([])
  await page.setViewportSize({ width: 720, height: 480 })
  await page.goto('about:blank')
  await page.goto(`${site}#v=1&play=0&t=3s&embed=stage+narration+timeline&controls=play`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  expect(await axeViolations(page)).toEqual([])
})

test('each member is one button whose name includes its role, term, last index and commit index', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&play=0&t=4s`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  for (const name of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await expect(locateMemberButton(page, name)).toHaveCount(1)
    await expect(locateMemberButton(page, name)).toHaveAccessibleName(
      /^n\d, (leader|follower), term \d+, log to \d+, commit \d+$/,
    )
  }
})

test('with reduced motion, the page starts paused and shows the setting as on', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await expect(page.getByRole('menuitemcheckbox', { name: 'Reduce motion' })).toBeChecked()
})
