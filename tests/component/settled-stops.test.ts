import { expect, test } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { clickButton } from '../support/page/user-actions.ts'

test('each step back draws the logs as they are at that stop', async () => {
  const page = await openPage('#view=cluster')
  await clickButton(page, 'Write a key')
  await page.runUntil(() => page.api.drawn().caption.includes('succeeded'))
  await clickButton(page, 'Pause')
  for (let i = 0; i < 14; i++) {
    await page.user.keyboard('{ArrowLeft}')
    const [{ caption, marks }, { members }] = [page.api.drawn(), page.api.state()]
    const drawn = members.map(({ name }) =>
      Math.max(...marks.flatMap(({ member, index }) => (member === name ? (index ?? []) : []))),
    )
    expect(drawn, caption).toEqual(members.map(({ lastIndex }) => lastIndex))
  }
})
