import { advanceTime, locateMemberButtons, waitForLeader } from './user-actions.ts'
import { expect, test } from './site.ts'

const BAD_URLS = [
  { what: 'an invalid recording', hash: 'v=1&r=notARecording', says: /r=notARecording/ },
  { what: 'an invalid time', hash: 'v=1&t=soon', says: /"soon" is not a time/ },
  { what: 'an unsupported version', hash: 'v=9', says: /version 1/ },
  { what: 'an unknown selection', hash: 'v=1&select=moon', says: /does not name anything/ },
  { what: 'malformed percent-encoding', hash: 'v=1&t=%E0%A4', says: /percent/ },
]

test('an invalid URL shows an error message and falls back to the default run', async ({ page, site }) => {
  for (const { what, hash, says } of BAD_URLS)
    await test.step(what, async () => {
      await page.goto(`${site}#${hash}&play=0`)
      await expect(page.getByRole('status').filter({ hasText: says })).toBeVisible()
      await expect(locateMemberButtons(page)).toHaveCount(5)
      await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
      await page.getByRole('button', { name: 'Dismiss' }).click()
      await expect(page.getByText(says)).toHaveCount(0)
      await advanceTime(page, 2)
      await waitForLeader(page)
    })
})

test('an unknown URL key is ignored with one console message', async ({ page, site }) => {
  const notes: string[] = []
  page.on('console', (message) => {
    if (message.text().startsWith('etcdscope:')) notes.push(message.text())
  })
  await page.goto(`${site}#v=1&colour=blue&play=0`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  expect(notes).toHaveLength(1)
  expect(notes[0]).toContain('colour')
})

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
