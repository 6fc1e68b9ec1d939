import { locateMemberButtons } from './user-actions.ts'
import { expect, test } from './site.ts'

test('a worker crash is reported, and the same run can be restarted', async ({ page, site }) => {
  await page.goto(`${site}#v=1&t=3s&play=0`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const [worker] = page.workers()
  await worker!.evaluate(() => {
    setTimeout(() => {
      throw new Error('somebody pulled the plug')
    })
  })
  const alert = page.getByRole('alert')
  await expect(alert).toContainText('The simulation has stopped.')
  await expect(alert).toContainText('somebody pulled the plug')
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'halted')
  await expect(alert.getByRole('button', { name: 'Copy recording' })).toBeVisible()
  await alert.getByRole('button', { name: 'Start again' }).click()
  await expect(alert).toHaveCount(0)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
})
