import { locateMemberButtons, openPanel } from './user-actions.ts'
import { expect, readTraceHash, test } from './site.ts'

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

test('a panel that fails to render leaves the run alone, and can be retried', async ({ page, site }) => {
  await page.goto(`${site}#v=1&t=3s&play=0`)
  await openPanel(page, 'Console')
  await page.evaluate(`
    addEventListener('error', (event) => event.message.includes('no output') && event.preventDefault())
    document.createElement = (tag) => {
      if (tag === 'pre') throw new Error('no output')
      return Document.prototype.createElement.call(document, tag)
    }
    etcdscope.act('etcdctl put tea hot')`)
  const alert = page.getByRole('tabpanel').getByRole('alert')
  await expect(alert).toContainText('failed to render')
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const hash = await readTraceHash(page)
  await page.evaluate('delete document.createElement')
  await alert.getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('tabpanel').locator('pre')).toHaveText('OK')
  expect(await readTraceHash(page)).toBe(hash)
})
