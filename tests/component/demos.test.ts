/** The demos of *Show me*. `e2e/demos.spec.ts` checks their layout and what they load. */
import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { readGuide } from '../../src/node/read-guide.ts'
import { listDemos } from '../../src/story/guide/list-demos.ts'
import { DESKTOP, openPage, PHONE, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  clickButton,
  clickPowerButton,
  pressOn,
  readClusterStatus,
  readDrawnTexts,
  readInputs,
  readMembers,
  readShownView,
  readStatuses,
  readStoryState,
  runLine,
} from '../support/page/user-actions.ts'
import { storyTitle } from '../support/story-title.ts'

const DEMOS = listDemos(readGuide('en').cards.values())
/** With reduced motion, each step is a still. */
const STILL = { reducedMotion: true }

const getDemoButton = (page: Page, id: string) => page.getByRole('button', { name: storyTitle(`demo-${id}`) })
const listDots = (page: Page) => [...page.document.querySelectorAll('[data-story] [data-position]')]
const skipToEnd = (page: Page) => page.user.click(listDots(page).at(-1)!)
const listDown = (page: Page) => readMembers(page).flatMap(({ name, role }) => (role === 'down' ? name : []))

/** Chooses from the column, or from a phone's menu. */
async function showMe(page: Page, name: string): Promise<void> {
  if (page.queryByRole('region', { name: 'Show me' }) !== null) return clickButton(page, name)
  await clickButton(page, 'Show me')
  await page.user.click(page.getByRole('menuitem', { name }))
}

function readRun(page: Page) {
  const { at, traceHash } = page.api.state()
  return {
    at,
    traceHash,
    inputs: readInputs(page),
    members: readMembers(page),
    view: readShownView(page),
    demo: page.api.drawn().demo,
  }
}

/** Crashes n1 of three members, and then goes to the end of a demo, in which n3 of five is down. */
async function openDemoOverOwnRun(device = DESKTOP) {
  const page = await openPage('#members=3&t=6s', { ...device, ...STILL })
  await clickPowerButton(page, 'n1')
  await advanceTime(page, 1)
  const own = readRun(page)
  await showMe(page, storyTitle('demo-election'))
  await skipToEnd(page)
  return { page, own }
}

test('a demo opens from its link, rests at its last step and runs its what-if, and Escape returns to free play', async () => {
  const page = await openPage('#demo=commit')
  expect(getDemoButton(page, 'commit')).toHaveAttribute('aria-current', 'true')
  expect(readShownView(page)).toBe('Logs')
  await skipToEnd(page)
  expect(page.api.drawn().demo).toEqual({ id: 'commit', held: true })
  expect(page.hash).toBe('#demo=commit')
  await clickButton(page, /^What if/)
  expect(page.api.drawn().demo).toEqual({ id: 'commit', held: false })
  await skipToEnd(page)
  expect(page.api.drawn().demo).toEqual({ id: 'commit', held: true })
  expect(page.queryByRole('button', { name: /^What if/ })).toBeNull()
  expect(listDown(page)).not.toEqual([])
  await page.user.keyboard('{Escape}')
  expect(readStoryState(page)).toBeNull()
  expect(getDemoButton(page, 'commit')).not.toHaveAttribute('aria-current')
  expect(readClusterStatus(page)).toBe('5 of 5 up, 3 needed')
  expect(page.api.state().playing).toBe(true)
})

test('the arrow keys and Replay go through a demo’s steps', async () => {
  const page = await openPage('#demo=rejected-vote', STILL)
  const expectStep = (n: number): void => {
    expect(listDots(page)[n - 1]).toHaveAttribute('aria-current', 'step')
    expect(readStoryState(page)).toBe('here')
  }
  expectStep(1)
  await page.user.keyboard('{ArrowRight}')
  expectStep(2)
  await page.user.keyboard('{ArrowLeft}')
  expectStep(1)
  await skipToEnd(page)
  expect(listDown(page)).toEqual(['n3'])
  await clickButton(page, 'Replay')
  expectStep(1)
  expect(listDown(page)).toEqual([])
})

test('Show me has the demos with an icon and a menu of the rest, and keeps the keyboard’s place during a demo', async () => {
  const page = await openPage('', STILL)
  const demos = within(page.getByRole('region', { name: 'Show me' }))
  const mainCount = DEMOS.filter(({ icon }) => icon !== null).length
  expect(demos.getAllByRole('button')).toHaveLength(mainCount + 1)
  await clickButton(page, `${DEMOS.length - mainCount} more demos`)
  expect(page.getAllByRole('menuitem')).toHaveLength(DEMOS.length - mainCount)
  await page.user.keyboard('{Escape}')
  expect(page.api.drawn().demo).toBeNull()

  const [first, second] = demos.getAllByRole('button')
  await pressOn(page, first!, '{Tab}')
  expect(second).toHaveFocus()
  await page.user.keyboard('{Enter}')
  await skipToEnd(page)
  await pressOn(page, page.getByRole('button', { name: /^What if/ }), '{Enter}')
  expect(page.getByRole('button', { name: 'Next' })).toHaveFocus()
  await page.user.keyboard('{Escape}')
  expect(second).toHaveFocus()
})

test('a demo ignores the reader’s settings and faults, which are back afterward', async () => {
  const page = await openPage('#members=3&set.walSegmentBytes=64000000&t=6s', STILL)
  for (const line of ['crash n1', 'pause n3', 'partition n1 n2 | n3']) await runLine(page, line)
  const own = readRun(page)
  await showMe(page, storyTitle('demo-wal-rotation'))
  expect(readRun(page)).toEqual(readRun(await openPage('#demo=wal-rotation', STILL)))
  await clickButton(page, 'End the demo')
  expect(readRun(page)).toEqual(own)
})

test('the purge demo deletes the first segment', async () => {
  const page = await openPage('#demo=purge', STILL)
  const first = '0000000000000000-0000000000000000.wal'
  expect(readDrawnTexts(page, 'wal-segment')).toContain(first)
  await skipToEnd(page)
  await advanceTime(page, 0.1)
  expect(readDrawnTexts(page, 'wal-segment')).not.toContain(first)
})

test.each([DESKTOP, PHONE])(
  'a crash takes a demo over, and Back to my cluster restores the run and its undo history ($width px)',
  async (device) => {
    const { page, own } = await openDemoOverOwnRun(device)
    await clickPowerButton(page, 'n2')
    expect(readStoryState(page)).toBeNull()
    expect(listDown(page)).toEqual(['n2', 'n3'])
    await clickButton(page, 'Back to my cluster')
    expect(readRun(page)).toEqual(own)
    expect(page.queryByText('Back to my cluster')).toBeNull()
    if (device === DESKTOP) expect(getDemoButton(page, DEMOS[0]!.id)).toHaveFocus()
    await page.user.keyboard('{Control>}z{/Control}')
    expect(listDown(page)).toEqual([])
  },
)

test('the browser’s Back leaves two demos in a row for the reader’s run, and Forward returns', async () => {
  const { page, own } = await openDemoOverOwnRun()
  await showMe(page, storyTitle('demo-commit'))
  await page.goBack()
  expect(readRun(page)).toEqual(own)
  expect(page.queryByText('Back to my cluster')).toBeNull()
  await page.goForward()
  expect(page.api.drawn().demo?.id).toBe('commit')
  await clickButton(page, 'End the demo')
  expect(readRun(page)).toEqual(own)
})

test('a reload starts a demo over, and Back still leads to the reader’s run', async () => {
  const { page, own } = await openDemoOverOwnRun()
  await page.reload()
  expect(page.api.drawn().demo).toEqual({ id: 'election', held: false })
  await page.goBack()
  expect(readRun(page)).toEqual(own)
})

test.each([false, true])(
  'after a take-over, Back leads to the demo and then to the reader’s run (reloaded: %s)',
  async (reloads) => {
    const { page, own } = await openDemoOverOwnRun()
    await clickPowerButton(page, 'n2')
    const takenOver = readRun(page)
    if (reloads) await page.reload()
    expect(readRun(page)).toEqual(takenOver)
    await page.goBack()
    expect(page.api.drawn().demo?.id).toBe('election')
    await page.goBack()
    expect(readRun(page)).toEqual(own)
  },
)

test('a link to an unknown demo is reported, and opens the playground', async () => {
  const page = await openPage('#demo=electoin')
  expect(readStatuses(page)).toContain('electoin')
  expect(readStoryState(page)).toBeNull()
  expect(readClusterStatus(page)).toBe('5 of 5 up, 3 needed')
})

test('an unknown demo in the address bar keeps the reader’s run, and does not trap the Back button', async () => {
  const page = await openPage('#page=learn', STILL)
  await page.goto('#members=3&t=6s')
  const own = readRun(page)
  await page.goto('#demo=electoin')
  expect(readStatuses(page)).toContain('electoin')
  expect(readRun(page)).toEqual(own)
  await page.goBack()
  await page.goBack()
  expect(page.hash).toBe('#page=learn')
})
