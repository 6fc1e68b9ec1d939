/** Presentation mode, with the keys of a presentation remote. `../../e2e/presentation.spec.ts` checks its layout. */
import { expect, test } from 'vitest'

import { openPage, PHONE, type Page } from '../../../../../tests/support/page/open-page.ts'
import { FRAME_MS } from '../../../../../tests/support/page/page-window.ts'
import {
  expectCaptionsInTime,
  formatCaptions,
  readCaptions,
} from '../../../../../tests/support/page/story-captions.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  clickPowerButton,
  readClusterStatus,
  readInputs,
  readMembers,
  readStoryState,
} from '../../../../../tests/support/page/user-actions.ts'
import { playBuiltInStory } from '../../../../../tests/support/play-story.ts'
import { storyTitle } from '../../../../../tests/support/story-title.ts'

const isPresenting = (page: Page) => page.document.querySelector('[data-presentation]') !== null

/** Asserts that the page rests at a step of a story, counted from 1. */
function expectStep(page: Page, name: string, step: number): void {
  expect(readStoryState(page)).toBe('here')
  expect(readCaptions(page)).toEqual(formatCaptions(playBuiltInStory(name).steps[step - 1]!))
}

test('a step plays under its own caption, and its subcaption or question appears at its end', async () => {
  const page = await openPage('#scene=figure-8&step=6&present=1')
  const story = playBuiltInStory('figure-8')
  await expectCaptionsInTime(page, { ...story, steps: story.steps.slice(5) }, '{PageDown}')
})

test('the keys step through a scene, hide its captions, blank the screen and leave', async () => {
  const page = await openPage('#scene=up-to-date-log&step=3', { reducedMotion: true })
  await chooseFromMenu(page, 'More', 'Present')
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'up-to-date-log', 4)
  expect(page.hash).toBe('#scene=up-to-date-log&step=4&present=1')
  await page.user.keyboard('{PageUp}h')
  expect(readCaptions(page).caption).toBeNull()
  await page.user.keyboard('hb')
  expect(page.getByRole('button', { name: /^The screen is black/ })).toBeInTheDocument()
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'up-to-date-log', 3)
  await page.user.keyboard('l')
  expect(isPresenting(page)).toBe(false)
  expect(page.document.querySelector('header')).toHaveTextContent(storyTitle('up-to-date-log'))
  expect(page.hash).toBe('#scene=up-to-date-log&step=3')
})

test('a button exits the presentation from any step', async () => {
  const page = await openPage('#scene=up-to-date-log&step=2&present=1')
  await clickButton(page, 'Exit the presentation')
  expect(isPresenting(page)).toBe(false)
})

test('in the lecture, a second press skips only the motion, the menu jumps to a scene, and a reload stays there', async () => {
  const page = await openPage('#page=teach')
  await clickButton(page, 'Present', page.getByRole('region', { name: storyTitle('raft-lecture') }))
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'single-server', 1)
  await page.user.keyboard('{PageDown}')
  expect(readStoryState(page)).toBe('playing')
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'single-server', 2)
  expect(page.hash).toMatch(/scene=single-server&step=2&present=1$/)
  await page.user.keyboard('j')
  await page.user.click(page.getByRole('dialog'))
  expect(page.queryByRole('dialog')).toBeNull()
  await page.user.keyboard('j{ArrowDown}{Enter}')
  expect(page.hash).toMatch(/scene=two-replicas&present=1$/)
  await page.reload()
  expect(isPresenting(page)).toBe(true)
  expectStep(page, 'two-replicas', 1)
  await page.user.keyboard('xj')
  await page.user.keyboard('11')
  expect(page.getByRole('button', { name: /^Figure 8/ })).toHaveFocus()
  await page.user.keyboard('{Enter}')
  expectStep(page, 'figure-8', 1)
  expect(page.queryByRole('button', { name: 'Add member' })).toBeNull()
})

/** Returns the title of the outline or of the recap's slide, or null if a story is on screen. */
const readSlideTitle = (page: Page) => page.document.querySelector('main:has(table) h2')?.textContent ?? null
const readPart = (page: Page) =>
  page.document.querySelector('[data-lecture] > div > ol > [aria-current]')?.textContent ?? null

test('every press of Page Down shows new text, from the outline through the recap to the end', async () => {
  const page = await openPage('#playlist=raft-lecture&present=1')
  const readScreen = () => {
    const end = page.queryByText(/^The end/)?.textContent
    const hasNote = readCaptions(page).subcaption !== null
    return (
      end ?? readSlideTitle(page) ?? `${page.document.querySelector('[data-story]')?.textContent} ${hasNote}`
    )
  }
  const [slides, parts, states] = [new Set(), new Set(), new Set()]
  for (let before = readScreen(); !before.startsWith('The end'); before = readScreen()) {
    slides.add(readSlideTitle(page))
    parts.add(readPart(page))
    states.add(readStoryState(page))
    await page.user.keyboard('{PageDown}')
    expect(readScreen()).not.toBe(before)
  }
  expect([...slides]).toEqual([
    storyTitle('raft-lecture'),
    null,
    'RequestVote',
    'AppendEntries',
    'The five safety properties',
  ])
  expect([...parts]).toEqual([
    null,
    'Replication',
    'Elections',
    'The log',
    'Safety',
    'Members and snapshots',
    'Recap',
  ])
  expect([...states].sort()).toEqual(['here', 'playing'])
})

test('Page Down advances in the frame after a motion has ended', async () => {
  const page = await openPage('#scene=figure-8&step=2&present=1')
  await page.user.keyboard('{PageDown}')
  while (readStoryState(page) === 'playing') await page.runFor(FRAME_MS)
  await page.user.keyboard('{PageDown}')
  expect(page.api.state().step).toBe(4)
})

test('the menu jumps to the recap, and Page Up leads back to the last story and to the outline', async () => {
  const page = await openPage('#playlist=raft-lecture&scene=single-server&step=2&present=1')
  await page.user.keyboard('{PageUp}')
  expect([readSlideTitle(page), readPart(page)]).toEqual([null, 'Replication'])
  await page.user.keyboard('{PageUp}')
  expect(readSlideTitle(page)).toBe(storyTitle('raft-lecture'))
  await page.user.keyboard('j{ArrowUp}{Enter}{ArrowRight}{ArrowLeft}')
  expect([readSlideTitle(page), readPart(page)]).toEqual(['RequestVote', 'Recap'])
  await page.user.keyboard('{PageUp}')
  expect(readSlideTitle(page)).toBeNull()
  expectStep(page, 'snapshot-transfer', playBuiltInStory('snapshot-transfer').steps.length)
})

test.each(['Slides (PDF)', 'Handout'])('%s has the outline and the recap', async (format) => {
  const page = await openPage('#page=teach')
  await clickButton(page, format)
  await page.runUntil(() => page.document.querySelector('[data-handout] table'))
  const tables = [...page.document.querySelectorAll('[data-handout] table')]
  expect(tables.map((table) => table.querySelector('tbody th')?.textContent)).toEqual([
    'Replication',
    '1. Term',
    '1. Term',
    'Election Safety',
  ])
})

function expectPlayground(page: Page): void {
  expect(isPresenting(page)).toBe(true)
  expect(page.queryByRole('banner')).toBeNull()
  expect(page.getByRole('button', { name: 'Add member' })).toBeInTheDocument()
  expect(page.getByRole('tab', { name: 'WAL' })).toBeInTheDocument()
  expect(page.getByRole('group', { name: 'Playback' })).toBeInTheDocument()
  expect(page.getByRole('region', { name: 'What happened' })).toBeInTheDocument()
  expect(readClusterStatus(page)).toMatch(/\d of \d .*, \d needed/)
}

test('the playground keeps its controls, its column folds away, and Escape closes a card before it exits', async () => {
  const page = await openPage('#t=12s&play=0&present=1')
  expectPlayground(page)
  await clickButton(page, 'Hide the column')
  expect(page.queryByRole('button', { name: 'An election' })).toBeNull()
  await clickButton(page, 'Show the column')
  expect(page.getByRole('button', { name: 'An election' })).toBeInTheDocument()
  await page.user.keyboard('2{Escape}')
  expect(page.queryByRole('button', { name: /^n2/, pressed: true })).toBeNull()
  expectPlayground(page)
  await page.user.keyboard('{Escape}')
  expect(isPresenting(page)).toBe(false)
})

test('a click on a lecture’s stage breaks in, does not advance it, and leads back even after a demo', async () => {
  const page = await openPage('#scene=up-to-date-log&step=3&present=1')
  await page.user.click(page.getByTestId('stage'))
  expectPlayground(page)
  await clickButton(page, 'Heartbeats')
  await clickButton(page, 'Back to the story')
  await page.runUntil(() => readStoryState(page) === 'here')
  expectStep(page, 'up-to-date-log', 3)
  await clickButton(page, 'Next')
  await page.runUntil(() => readStoryState(page) === 'here')
  expectStep(page, 'up-to-date-log', 4)
})

test('after breaking in, H keeps the way back, and Escape closes Details before it exits', async () => {
  const page = await openPage('#scene=up-to-date-log&step=3&present=1')
  await page.user.keyboard('xh/')
  expect(page.getByRole('button', { name: 'Back to the story' })).toBeVisible()
  expect(page.getByRole('textbox', { name: 'Command line' })).toBeVisible()
  await page.user.click(page.getByRole('tab', { name: 'Cluster' }))
  await page.user.keyboard('{Escape}')
  expectPlayground(page)
})

test('Page Down steps through a cluster that has replaced the story', async () => {
  const page = await openPage('#scene=up-to-date-log&step=3&present=1')
  await page.user.keyboard('x')
  await clickButton(page, 'Heartbeats')
  await page.user.keyboard('nk{PageDown}')
  expectPlayground(page)
})

test('the click that closes a glossary card does not break in', async () => {
  const page = await openPage('#scene=up-to-date-log&step=5&present=1', { reducedMotion: true })
  await clickButton(page, 'vote')
  await page.user.click(page.getByTestId('stage'))
  expectStep(page, 'up-to-date-log', 5)
})

test('a phone shows a presented story as usual', async () => {
  const page = await openPage('#scene=up-to-date-log&step=2&present=1', PHONE)
  expectStep(page, 'up-to-date-log', 2)
})

test('a power button breaks into a lecture, and Page Down returns to it', async () => {
  const hash = '#playlist=raft-lecture&scene=single-server&step=4'
  const page = await openPage(`${hash}&present=1`)
  await clickPowerButton(page, 'n1')
  expectPlayground(page)
  expect(page.getByRole('button', { name: 'Crash n1' })).toBeInTheDocument()
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'single-server', 4)
  await page.user.keyboard('q')
  expect(page.getByRole('img', { name: (name) => name.endsWith(hash) })).toBeInTheDocument()
})

test('V switches to the Logs view and back', async () => {
  const page = await openPage('#t=12s&play=0&present=1')
  const countEntries = () => page.api.drawn().marks.filter(({ kind }) => kind === 'entry').length
  const inRing = countEntries()
  expect(inRing).toBeGreaterThan(0)
  await page.user.keyboard('v')
  expect(page.hash).toContain('view=logs')
  expect(countEntries()).toBeGreaterThan(inRing)
  await page.user.keyboard('v')
  expect(countEntries()).toBe(inRing)
})

test('a playground run advances one caption at a time and pauses at each', async () => {
  const page = await openPage('#seed=12&t=1.2s&play=0&present=1')
  const readCaption = () => page.document.querySelector('[data-narration]')?.textContent ?? ''
  expect(readCaption()).toContain('n3 is elected leader')
  const captions: string[] = []
  for (let i = 0; i < 3; i++) {
    captions.push(readCaption())
    await page.user.keyboard('{PageDown}')
    await page.runUntil(() => !page.api.state().playing)
    await page.runFor(100)
  }
  expect(new Set(captions).size).toBe(3)
  const { traceHash } = page.api.state()
  await page.runFor(400)
  expect(page.api.state().traceHash).toBe(traceHash)
  await page.user.keyboard('{PageUp}')
  expect(readCaption()).toBe(captions[2])
})

test('a reload stays on a slide of the recap', async () => {
  const page = await openPage('#playlist=raft-lecture&scene=single-server&step=2&present=1')
  await page.user.keyboard('j{ArrowUp}{Enter}{ArrowRight}')
  await page.reload()
  expect(readSlideTitle(page)).toBe('AppendEntries')
  await page.user.keyboard('{ArrowLeft}{ArrowLeft}')
  await page.reload()
  expect(readSlideTitle(page)).toBeNull()
})

test('Export starts with the picture on screen', async () => {
  const page = await openPage('#view=revisions', { reducedMotion: true })
  await chooseFromMenu(page, 'More', 'Export…')
  expect(page.getByRole('checkbox', { name: 'Use the picture on screen' })).toBeChecked()
  expect(page.getByRole('dialog')).toHaveTextContent('city')
})

test('breaking into a scene drops its later actions', async () => {
  const page = await openPage('#scene=figure-8&step=2&present=1')
  const all = readInputs(page)
  await page.user.keyboard('x')
  const kept = readInputs(page).filter(({ kind }) => kind !== 'take-over')
  expect(kept.length).toBeLessThan(all.length)
  expect(kept).toEqual(all.slice(0, kept.length))
  const listDown = () => readMembers(page).filter(({ role }) => role === 'down').length
  const down = listDown()
  await advanceTime(page, 5)
  expect(listDown()).toBe(down)
  await page.user.keyboard('{PageDown}')
  expectStep(page, 'figure-8', 2)
})

test('the projected playground folds the demos into one line, which keeps their buttons', async () => {
  const page = await openPage('#present=1&motion=reduced')
  expect(page.queryByRole('heading', { name: 'Show me' })).toBeNull()
  expect(page.getByRole('button', { name: 'Show me' })).toBeVisible()
  await page.user.click(page.getByRole('button', { name: 'An election' }))
  expect(page.api.link()).toContain('demo=election')
})
