import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseMemberAction,
  clickButton,
  clickPowerButton,
  getMemberButton,
  getNarration,
  pressOn,
  readInputs,
  readMemberInRole,
  runLine,
} from '../support/page/user-actions.ts'

const RUN = '#seed=7&motion=reduced'
/** The track shows the frames ahead of the playhead, and a move within them needs no worker. */
const READ_AHEAD = { readsAheadWhilePaused: true }

const listSymbols = (page: Page) =>
  Array.from(page.document.querySelectorAll('[data-symbol]'), (one) => one.getAttribute('data-symbol'))

test('the played part survives seeking backward, and undoing a later action leaves the playhead in place', async () => {
  const page = await openPage(RUN, READ_AHEAD)
  const timeline = page.getByRole('slider', { name: 'Timeline' })
  const read = (name: 'now' | 'max') => Number(timeline.getAttribute(`aria-value${name}`))
  await advanceTime(page, 2)
  const leader = readMemberInRole(page, 'leader').name
  await clickPowerButton(page, leader)
  await advanceTime(page, 2.5)
  const seen = read('now')
  expect(seen).toBeGreaterThan(4000)
  await pressOn(page, timeline, '{Home}')
  expect(read('now')).toBe(0)
  expect(read('max')).toBeGreaterThanOrEqual(seen)
  expect(getMemberButton(page, leader)).not.toHaveAccessibleName(/down/)
  expect(listSymbols(page)).toContain('cross')
  await page.call((api) => api.seek('0.5s'))
  await clickButton(page, 'Undo')
  expect([readInputs(page), read('now')]).toEqual([[], 500])
})

test('playback runs until there is a leader and then pauses, and a member campaigns on request', async () => {
  const page = await openPage(`${RUN}&t=0.4s&speed=1&set.preVote=false`, READ_AHEAD)
  const playUntil = async (name: string): Promise<void> => {
    await page.user.keyboard('j')
    await clickButton(page, name, page.getByRole('group', { name: 'Run until' }))
    await page.runUntil(() => page.queryByRole('button', { name: 'Play' }))
  }
  await playUntil('a leader is elected')
  const other = readMemberInRole(page, 'leader').name === 'n2' ? 'n3' : 'n2'
  await chooseMemberAction(page, other, 'Campaign')
  await playUntil('all members catch up')
  expect(getMemberButton(page, other)).toHaveAccessibleName(/term [3-9]/)
})

test('Step and Step back move by the chosen unit', async () => {
  const page = await openPage(`${RUN}&t=3s`, READ_AHEAD)
  const reached = new Set<string>()
  for (const unit of ['caption', 'event', 'message'] as const) {
    await clickButton(page, /^Speed: /)
    await page.user.selectOptions(page.getByRole('combobox', { name: 'Step size' }), unit)
    await page.user.keyboard('{Escape}')
    for (const [name, direction] of [
      ['Step', 1],
      ['Step back', -1],
    ] as const) {
      await page.call((api) => api.seek('3s').then(() => api.step(direction, unit)))
      const expected = page.api.state().at
      await page.call((api) => api.seek('3s'))
      await clickButton(page, name)
      expect(page.api.state().at, `${name} by ${unit}`).toBe(expected)
      reached.add(expected)
    }
  }
  // Check that the units lead to different positions here, or the test would prove nothing.
  expect(reached.size).toBeGreaterThanOrEqual(4)
})

test('the track marks an election and a crash, and is red while there is no quorum', async () => {
  const page = await openPage(`${RUN}&members=3&set.workload=0&t=3s`, READ_AHEAD)
  const countRed = async (): Promise<number> => {
    // The track's length is updated once a second.
    await page.runFor(1000)
    return page.getByRole('group', { name: 'Playback' }).querySelectorAll('svg > path[stroke*="--bad"]')
      .length
  }
  for (const line of ['crash n1', 'wait 1s']) await runLine(page, line)
  expect(await countRed()).toBe(0)
  expect(listSymbols(page)).toEqual(expect.arrayContaining(['crown', 'cross']))
  await runLine(page, 'crash n2')
  expect(await countRed()).toBe(1)
  await page.user.keyboard('{Control>}z{/Control}')
  expect(await countRed()).toBe(0)
})

test('a click on a row pauses playback at a fixed speed, and shows the caption for it', async () => {
  const page = await openPage(`${RUN}&set.workload=0&t=3s&speed=1`, READ_AHEAD)
  const leader = readMemberInRole(page, 'leader').name
  await page.call((api) => api.play())
  await clickButton(page, /is elected leader/)
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  expect(getNarration(page)).toHaveTextContent(new RegExp(`${leader} is elected leader of term \\d`))
})

test('acting in the past says that a branch was left, and Undo returns to it', async () => {
  const page = await openPage('#motion=reduced', READ_AHEAD)
  for (const line of ['wait 1s', 'crash n1']) await runLine(page, line)
  await page.call((api) => api.seek('6s'))
  await runLine(page, 'crash n2')
  expect(page.getByText(/You left a branch/)).toBeVisible()
  await clickButton(page, 'Undo')
  await advanceTime(page, 1)
  expect(getMemberButton(page, 'n1')).toHaveAccessibleName(/down/)
  expect(getMemberButton(page, 'n2')).not.toHaveAccessibleName(/down/)
})
