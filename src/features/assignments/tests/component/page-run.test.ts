import { expect, test } from 'vitest'

import { openPage } from '../../../../../tests/support/page/open-page.ts'
import { clickButton } from '../../../../../tests/support/page/user-actions.ts'

test('closing a story returns to the run of the page that opened it', async () => {
  const page = await openPage('#tour=0&motion=reduced')
  await clickButton(page, 'Write a key')
  await page.goto('#create=grades&motion=reduced')
  await page.call((api) => api.load({ seed: 77 }))
  await page.call((api) => api.load({ lesson: 'votes' }))
  await clickButton(page, 'Close the story')
  expect([page.hash, page.api.state().seed]).toEqual([expect.stringContaining('create=grades'), 77])
})
