import type { Page } from '@playwright/test'

import { locateMemberButton, locatePowerButton } from './user-actions.ts'
import { expect, test } from './site.ts'

/** Tests a real reload. `tests/component/url.test.ts` checks what the URL holds. */

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } })

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()

test('the language and the undo stack survive a reload', async ({ page, site }) => {
  await page.goto(`${site}#seed=8&t=3s&lang=en`)
  await locatePowerButton(page, 'n2').click()
  await button(page, '中文').click()
  await expect(page).toHaveURL(/lang=zh.*&r=/)
  await page.reload()
  await button(page, 'English').click()
  await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/down/)
  await button(page, 'Undo').click()
  await expect(locateMemberButton(page, 'n2')).not.toHaveAccessibleName(/down/)
})
