import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { main } from '../../src/node/cli/main.ts'
import { openPage, PHONE } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  chooseMemberAction,
  clickButton,
  clickPowerButton,
  fill,
  getMemberButton,
  putKey,
  readMemberInRole,
  readStatuses,
  readStoryState,
  readTexts,
} from '../support/page/user-actions.ts'

test('an exercise is found by search and solved by pointer, and the CLI grades its link', async () => {
  const page = await openPage('#page=learn', { reducedMotion: true })
  const getExercise = () => page.getByRole('region', { name: 'Exercise' })
  await fill(page, page.getByRole('searchbox'), 'n3 the leader')
  await clickButton(page, /^Make n3 the leader/)
  expect(getExercise()).toHaveTextContent('all five members running')
  expect(page.hash).toBe('#exercise=n3-leads')
  await clickButton(page, /Hint/)
  expect(getExercise()).toHaveTextContent('ignore vote requests')
  await chooseMemberAction(page, 'n3', 'Make leader')
  await advanceTime(page, 2)
  expect(getExercise()).toHaveTextContent('Solved.')
  expect(page.getByRole('button', { name: 'Copy my solution' })).toBeDisabled()
  await fill(page, page.getByLabelText('Your name'), 'Ada')
  await clickButton(page, 'Copy my solution')
  expect(readStatuses(page)).toMatch(/copied/i)
  let output = ''
  await main(['grade', await page.readClipboard()], {
    out: (text) => (output += text),
    err: () => undefined,
  })
  expect(output).toMatch(/^Ada +n3-leads +solved after \S+ s in 1 action\n$/)

  // A reload keeps the progress, and the guide marks the exercise as solved.
  await page.reload()
  expect(getExercise()).toHaveTextContent('Solved.')
  await clickButton(page, 'Learn', page.getByRole('banner'))
  expect(readStoryState(page)).toBeNull()
  await fill(page, page.getByRole('searchbox'), 'n3 the leader')
  expect(page.getByRole('button', { name: /Make n3 the leader ?solved/ })).toBeVisible()
})

test('an introductory exercise shows only the tools that it needs', async () => {
  const page = await openPage('#exercise=fault-tolerance')
  expect(readStoryState(page)).toBe('attempting')
  expect(page.queryAllByRole('tab')).toEqual([])
  expect(readTexts(within(page.getByRole('toolbar')).getAllByRole('button'))).toEqual([
    'Write city oslo',
    'Pause time',
  ])
  await clickButton(page, 'Crash n1')
  await page.user.click(page.document.querySelector('button[data-member=n2]')!)
  // As in every exercise, a click on a member only shows its actions.
  expect(page.getAllByRole('button', { name: /^Restart n/ })).toHaveLength(1)
  await page.user.click(page.getByRole('menuitem', { name: 'Crash n2' }))
  await clickButton(page, 'Write city oslo')
  await page.runUntil(() => readStoryState(page) === 'solved')
})

test('a tap too many on Hint stays in the exercise, which a link in the last hint skips', async () => {
  const page = await openPage('#exercise=dead-member', { reducedMotion: true })
  const button = page.getByRole('button', { name: 'Hint' })
  for (let i = 0; i < 5; i++) await page.user.click(button)
  expect(button).toHaveTextContent('No more hints')
  expect(page.getByRole('region', { name: 'Exercise' })).toHaveTextContent('Click n2 and choose Remove')
  await clickButton(page, 'Skip this exercise')
  expect(page.queryByRole('button', { name: 'No more hints' })).toBeNull()
})

test('the hints solve the exercises on replacing a member and on learners', async () => {
  const page = await openPage('#exercise=dead-member', { reducedMotion: true })
  await chooseMemberAction(page, 'n2', 'Remove')
  await advanceTime(page, 1)
  expect(readStoryState(page)).toBe('attempting')
  await clickButton(page, 'Add member')
  await advanceTime(page, 1)
  expect(readStoryState(page)).toBe('solved')

  await page.goto('#exercise=learner-first')
  await chooseFromMenu(page, 'More actions', 'Add a learner')
  await advanceTime(page, 1)
  expect(getMemberButton(page, 'n4')).toHaveAccessibleName(/^n4, learner/)
  expect(readStoryState(page)).toBe('attempting')
  await chooseMemberAction(page, 'n4', 'Promote')
  await advanceTime(page, 1)
  expect(readStoryState(page)).toBe('solved')
})

test('playback waits while a member’s card is open, for a time-critical action', async () => {
  const page = await openPage('#exercise=uncommitted-entry', PHONE)
  await page.user.click(page.document.querySelector('[aria-keyshortcuts=e]')!)
  await putKey(page, 'city', 'oslo')
  // n3 has appended the write, and the followers' responses are still in flight.
  await page.user.click(
    await page.runUntil(() => page.queryByRole('button', { name: /^n3, leader, .*log to 13/ })),
  )
  expect(page.getByRole('region', { name: 'Actions: n3' })).toBeInTheDocument()
  const heldAt = page.api.state().at
  await page.runFor(3000)
  expect(page.api.state().at).toBe(heldAt)
  await clickPowerButton(page, 'n3')
  expect(getMemberButton(page, 'n3')).toHaveAccessibleName(/, down/)
  await advanceTime(page, 8)
  expect(readStoryState(page)).toBe('solved')
})

test('the action bar’s own writes solve the exercise on two leaders', async () => {
  const page = await openPage('#exercise=two-leaders', { reducedMotion: true })
  const readReached = () => readTexts(page.document.querySelectorAll('[data-reached=true]'))
  await clickButton(page, 'Partition')
  await clickButton(page, 'Write a key')
  await advanceTime(page, 0.3)
  expect(readReached()).toEqual(['a write is stuck'])
  await advanceTime(page, 2)
  expect(readReached()).toEqual(['2 lead', 'a write is stuck'])
  await page.user.click(getMemberButton(page, readMemberInRole(page, 'leader').name))
  await clickButton(page, /^Write to/, page.getByRole('region', { name: 'Cluster actions' }))
  await advanceTime(page, 0.3)
  expect(readStoryState(page)).toBe('solved')
})

test('the last hint solves the exercise on snapshots, without a wait', async () => {
  const page = await openPage('#exercise=snapshot-transfer', { reducedMotion: true })
  await clickPowerButton(page, 'n2')
  for (let i = 0; i < 2; i++) {
    await chooseFromMenu(page, 'More actions', 'Write 10 times')
    await advanceTime(page, 0.5)
  }
  await clickPowerButton(page, 'n2')
  await advanceTime(page, 1)
  expect(readStoryState(page)).toBe('solved')
})

test('an exercise offers only the actions that its solutions use, until you ask for everything', async () => {
  const page = await openPage('#exercise=two-leaders', { reducedMotion: true })
  const readActions = () =>
    readTexts(page.getByRole('region', { name: 'Cluster actions' }).querySelectorAll('[data-action]'))
  expect(readActions()).toEqual(['Write a key', 'Partition', 'Undo'])
  expect(page.queryAllByRole('tab')).toEqual([])
  await clickButton(page, 'Show everything')
  expect(readActions()).toContain('Add member')
  expect(page.getByRole('tab', { name: 'Console' })).toBeVisible()
})

test('a dead end says why and offers Undo, and the natural solution is rejected in its first term', async () => {
  const page = await openPage('#exercise=rejected-vote', { reducedMotion: true })
  await clickPowerButton(page, 'n5')
  await clickButton(page, 'Write city oslo')
  await advanceTime(page, 0.3)
  await clickPowerButton(page, 'n5')
  await advanceTime(page, 1)
  expect(page.getByRole('alert')).toHaveTextContent('n5 has the write too')
  await clickButton(page, 'Undo', page.getByRole('alert'))
  expect(page.queryByRole('alert')).toBeNull()
  await clickPowerButton(page, 'n3')
  await clickPowerButton(page, 'n5')
  await advanceTime(page, 1.3)
  expect(readStoryState(page)).toBe('solved')
})
