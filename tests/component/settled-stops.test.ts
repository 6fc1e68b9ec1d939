import { expect, test } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { clickButton } from '../support/page/user-actions.ts'

test('each step back draws the logs as they are at that stop', async () => {
  const page = await openPage('#view=cluster')
  for (const key of ['tea', 'pet']) {
    await clickButton(page, 'Write a key')
    await page.runUntil(() => new RegExp(`${key} \\w+ succeeded`).test(page.api.drawn().caption))
  }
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

test('Why? during a snapshot’s motion shows the snapshot’s result', async () => {
  const page = await openPage('#view=wal')
  await clickButton(page, 'Write 10')
  await page.runUntil(() => page.api.drawn().caption.includes('takes a snapshot'))
  await page.user.keyboard('w')
  await page.runFor(100)
  const texts = page.api.drawn().marks.map(({ text }) => text)
  expect(texts).toContain('0 to replay')
})

test('each step back from a snapshot draws the WAL as it is at that stop', async () => {
  const page = await openPage('#view=wal')
  await clickButton(page, 'Write 10')
  await page.runUntil(() => page.api.drawn().caption.includes('takes a snapshot'))
  for (let i = 0; i < 12; i++) {
    await page.user.keyboard('{ArrowLeft}')
    const { caption, marks } = page.api.drawn()
    const { lastIndex } = page.api.state().members.find(({ name }) => name === 'n3')!
    expect(Math.max(...marks.flatMap(({ index }) => index ?? [])), caption).toBe(lastIndex)
  }
})
