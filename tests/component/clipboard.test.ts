import { expect, test, vi } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { chooseFromMenu, clickButton } from '../support/page/user-actions.ts'

test('Copy as story starts to write before the worker answers, as Safari requires', async () => {
  const page = await openPage('#motion=reduced')
  await clickButton(page, 'Crash n1')
  const write = vi.spyOn(page.window.navigator.clipboard, 'write')
  const release = page.holdWorker()
  await chooseFromMenu(page, 'Share', 'Copy as story')
  expect(write).toHaveBeenCalledOnce()
  expect(page.document.body).not.toHaveTextContent('Story copied.')
  await release()
  expect(await page.readClipboard()).toContain('\ncrash n1\n')
  expect(page.document.body).toHaveTextContent('Story copied.')
})

test('a link is still copied if the browser refuses a pending text', async () => {
  const page = await openPage('#motion=reduced')
  vi.spyOn(page.window.navigator.clipboard, 'write').mockRejectedValue(new Error('Not allowed.'))
  await chooseFromMenu(page, 'Share', 'Copy link')
  expect(await page.readClipboard()).toContain('#v=1&')
})
