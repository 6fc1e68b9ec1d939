/** The Learn and Teach pages, and the ways into and out of a story. */
import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { migrateProgress } from '../../src/migrations/kept-items.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { listLessons } from '../../src/story/guide/guide.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  clickButton,
  clickPowerButton,
  clickStory,
  clickTab,
  fill,
  getMemberButton,
  getNextButton,
  goToPage,
  putKey,
  readStatuses,
  readStoryState,
  readTexts,
  runLine,
} from '../support/page/user-actions.ts'
import { rotateColumns } from '../support/scale.ts'
import { storyTitle } from '../support/story-title.ts'

const STILL = { reducedMotion: true }
const LESSONS = listLessons(readGuide('en')).map(({ name }) => name)

const closeStory = (page: Page) => clickButton(page, 'Close the story')
const search = (page: Page, text: string) => fill(page, page.getByRole('searchbox'), text)

const WAYS_OUT = Object.entries({
  'the close button': closeStory,
  Escape: (page: Page) => page.user.keyboard('{Escape}'),
  Back: (page: Page) => page.goBack(),
})

test('a second visit offers to continue the last lesson, and then the next one', async () => {
  const [first = '', second = ''] = LESSONS
  let page = await openPage('#page=learn', STILL)
  await clickStory(page, first)
  for (const [step, name, opens] of [
    [/Step 3 of/, first, /step=3/],
    [/Step (\d+) of \1/, second, /#lesson=heartbeats$/],
  ] as const) {
    for (let i = 0; i < 30 && !step.test(page.getByRole('banner').textContent); i++)
      await page.user.keyboard('{ArrowRight}')
    expect(page.getByRole('banner')).toHaveTextContent(step)
    await page.goto('#scene=faq-lease-reads')
    expect(page.getByRole('banner')).toHaveTextContent(storyTitle('faq-lease-reads'))
    page = await openPage('', { ...STILL, localStorage: page.localStorage })
    expect(page.getByText(/Welcome back/)).toHaveTextContent(storyTitle(name))
    await clickButton(page, 'Continue')
    expect(page.hash).toMatch(opens)
    expect(page.queryByText(/Welcome back/)).toBeNull()
  }
})

test('the last lesson leads back to Learn', async () => {
  const page = await openPage(`#scene=${LESSONS.at(-1)}&step=99`, STILL)
  expect(page.getByRole('heading', { name: /Lesson 12 of 12/ })).toBeVisible()
  await page.user.click(getNextButton(page))
  await clickButton(page, 'Finish')
  expect(page.hash).toBe('#page=learn')
})

test.each(rotateColumns(1, WAYS_OUT))(
  'a why-card shows the deciding code and opens a story, which %s leaves for the same run and card',
  async (_, leave) => {
    const page = await openPage('#seed=12&t=1.4s&play=0', STILL)
    const card = () => within(page.getByRole('article'))
    const readCardAndRun = () => [card().getByRole('heading').textContent, page.api.traceHash()]
    await page.call((api) => api.seek('previous commit'))
    await page.user.keyboard('w')
    const before = readCardAndRun()
    await clickButton(page, /The code that decided/)
    expect(card().getByRole('figure')).toHaveTextContent('this.matchTerm(at)true')
    await clickButton(page, /^See it happen/)
    expect(readStoryState(page)).toBe('here')
    expect(page.hash).toBe('#lesson=log-replication')
    expect(page.queryByRole('article')).toBeNull()
    await leave(page)
    expect(readCardAndRun()).toEqual(before)
    expect(page.hash).toContain('seed=12')
  },
)

test.each(rotateColumns(2, WAYS_OUT))(
  'leaving a story by %s keeps the user’s cluster and its undo stack',
  async (_, leave) => {
    const page = await openPage('#seed=12&t=3s&play=0', STILL)
    await clickPowerButton(page, 'n2')
    await goToPage(page, 'Learn')
    await clickStory(page, 'lesson-votes')
    // Visit another story and come back.
    await page.call((api) => api.load({ lesson: 'heartbeats' }))
    expect(page.hash).toContain('heartbeats')
    await page.goBack()
    expect(page.getByRole('banner')).toHaveTextContent(storyTitle('lesson-votes'))
    await leave(page)
    expect(page.hash).toBe('#page=learn')
    await goToPage(page, 'Playground')
    expect(getMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
    await page.user.keyboard('{Control>}z{/Control}')
    expect(getMemberButton(page, 'n2')).not.toHaveAccessibleName(/, down/)
  },
)

test('the user’s run survives a reload and a visit to a lesson', async () => {
  const page = await openPage('', STILL)
  const countCopies = () => page.queryAllByRole('button', { name: /hello=1/ }).length
  await putKey(page, 'hello', '1')
  await advanceTime(page, 1)
  await clickTab(page, 'Logs')
  expect(countCopies()).toBe(5)
  await page.reload()
  expect(countCopies()).toBe(5)
  await goToPage(page, 'Learn')
  await clickStory(page, 'lesson-why-a-majority')
  expect([page.hash, readStoryState(page)]).toEqual(['#lesson=why-a-majority', 'here'])
  await page.goBack()
  expect(page.getByRole('searchbox')).toBeVisible()
  await page.goBack()
  expect(countCopies()).toBe(5)
})

test('a story opened by its URL closes to Learn, but not by Escape once the user has changed it', async () => {
  const page = await openPage('#scene=two-leaders', STILL)
  await runLine(page, 'crash n2')
  expect(readStoryState(page)).toBe('takenOver')
  await page.user.keyboard('{Escape}')
  expect(readStoryState(page)).toBe('takenOver')
  expect(getMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
  await closeStory(page)
  expect(page.hash).toBe('#page=learn')
})

test('a story without a figure shows the panels only on request', async () => {
  const page = await openPage('#scene=two-leaders&panel=server-log', STILL)
  expect(page.getByRole('tab', { name: 'Server log', selected: true })).toBeVisible()
  await page.user.click(getNextButton(page))
  expect(page.queryByRole('tabpanel')).toBeNull()
  await page.user.keyboard('/')
  expect(page.getByRole('tab', { name: 'Console', selected: true })).toBeVisible()
})

test('a scene and an exercise with the same id have separate URLs', async () => {
  const page = await openPage('#scene=two-leaders', STILL)
  expect(readStoryState(page)).toBe('here')
  await page.goto('#exercise=two-leaders')
  expect(readStoryState(page)).toBe('attempting')
})

test('the first screen links to Learn, which leads to the first lesson', async () => {
  const page = await openPage('', { isFirstVisit: true })
  await goToPage(page, 'Learn')
  expect(page.hash).toBe('#page=learn')
  await clickStory(page, 'lesson-why-a-majority')
  expect(page.document.querySelector('[data-story=here]')).toHaveTextContent('One server')
  expect(page.hash).toContain('#lesson=why-a-majority')
  expect(page.queryAllByRole('tab')).toEqual([])
})

test('Learn leads with the article, and lists the FAQ', async () => {
  const page = await openPage('#page=learn', STILL)
  await clickButton(page, /^FAQ/)
  await clickStory(page, 'faq-lease-reads')
  expect(readStoryState(page)).toBe('here')
  await closeStory(page)
  await page.user.click(within(page.getByRole('main')).getAllByRole('link')[0]!)
  expect(page.openedUrls).toEqual([expect.stringMatching(/guide\/en\/how-etcd-works\.html$/)])
})

test('search finds glossary terms and error messages', async () => {
  const page = await openPage('#page=learn', STILL)
  expect(page.getByRole('heading', { name: /Leader election/ })).toBeVisible()
  await search(page, 'tombstone')
  expect(page.getByRole('button', { name: /^tombstone ?glossary/ })).toBeVisible()
  await search(page, 'zookeeper')
  expect(readStatuses(page)).toContain('No results')
  await search(page, 'tombstone zookeeper')
  expect(readStatuses(page)).toContain('These are the nearest results')
  expect(page.getByRole('button', { name: /^tombstone ?glossary/ })).toBeVisible()

  // A glossary term opens the step that shows it.
  await search(page, 'heartbeat')
  await clickButton(page, /^heartbeat ?glossary/)
  expect(page.hash).toBe('#lesson=heartbeats&step=4')
  await page.goBack()

  // An error message opens its scene, whose URL follows the step.
  await search(page, 'database space exceeded')
  await page.user.click(page.getByRole('main').querySelector('li button')!)
  expect(page.hash).toBe('#scene=space-quota')
  await page.user.click(getNextButton(page))
  expect(page.hash).toBe('#scene=space-quota&step=2')
})

test('a search result shows the matching text, and opens its step or its section', async () => {
  const page = await openPage('#page=learn', STILL)
  await search(page, 'real data directory')
  expect(page.getByRole('link', { name: /Rotation and snapshots.*real data directory/ })).toHaveAttribute(
    'href',
    expect.stringMatching(/^guide\/en\/how-etcd-works\.html#paragraph-\d+$/),
  )
  await search(page, 'restarts the lease with the full TTL')
  await clickButton(page, /step 3 ?The others elect a new leader/)
  expect(page.hash).toBe('#scene=lease-failover&step=3')
  expect(page.getByRole('region', { name: 'Story' })).toHaveTextContent('The others elect a new leader')
})

test('a search result says that a story shows a bug, and not how etcd should work', async () => {
  const page = await openPage('#page=learn', STILL)
  await search(page, 'A linearizable read returns a stale value')
  expect(page.getByRole('button', { name: /^A linearizable read returns/ })).toHaveTextContent('known bug')
})

test('a search result opens with its paragraph in view, and changes no progress', async () => {
  const page = await openPage('#lesson=heartbeats', STILL)
  await page.user.click(getNextButton(page))
  await closeStory(page)
  const progress = page.localStorage.getItem('etcdscope.progress')
  expect(progress).toContain('heartbeats')
  const open = async (text: string): Promise<void> => {
    await search(page, text)
    await clickButton(page, new RegExp(text))
  }

  await open('saves its vote to disk before replying')
  expect(page.getByRole('dialog', { name: 'Summary' })).toHaveTextContent('saves its vote to disk')
  await page.reload()
  await page.goBack()

  await open('could give a lock two holders')
  expect(page.getByRole('dialog')).toHaveTextContent('could give a lock two holders')
  await page.goBack()

  await open('Does etcd use lease reads')
  await page.goBack()

  // This is in a demo's what-if, and its term comes from the run.
  await search(page, 'times out and tries again')
  await clickButton(page, /n\d times out and tries again\. It wins term \d/)
  expect(page.getByRole('main').parentElement).toHaveTextContent(/n\d times out and tries again/)
  expect(page.localStorage.getItem('etcdscope.progress')).toBe(progress)
})

test('a story is finished by going through it, in any number of visits', async () => {
  const page = await openPage('#scene=space-quota&step=99', STILL)
  const readSeen = () =>
    migrateProgress(JSON.parse(page.localStorage.getItem('etcdscope.progress') ?? 'null')).seen
  expect(readSeen()).toEqual([])
  await closeStory(page)
  await search(page, 'database space exceeded')
  await page.user.click(page.getByRole('main').querySelector('li button')!)
  await page.user.click(getNextButton(page))
  await page.reload()
  for (let i = 0; i < 6 && readSeen().length === 0; i++) await page.user.click(getNextButton(page))
  expect(readSeen()).toEqual(['scene:space-quota'])
})

test('a reader who skips steps keeps their place, but does not finish the story', async () => {
  const page = await openPage('#lesson=heartbeats&step=3', STILL)
  const read = () => migrateProgress(JSON.parse(page.localStorage.getItem('etcdscope.progress') ?? 'null'))
  await page.user.click(getNextButton(page))
  expect(read().last).toMatchObject({ id: 'heartbeats', step: 3 })
  for (const step of [1, 99]) await page.goto(`#lesson=heartbeats&step=${step}`)
  expect(read().seen).toEqual([])
})

test('Teach leads with the lecture, and a copy of it can be edited and presented', async () => {
  const page = await openPage('#page=teach', STILL)
  expect(readTexts(page.getAllByRole('heading', { level: 3 }))).toEqual([storyTitle('raft-lecture')])
  await clickButton(page, /Custom playlist/)
  const editor = within(page.getByRole('dialog'))
  expect(editor.queryAllByRole('listitem')).toEqual([])
  await page.user.selectOptions(editor.getByRole('combobox'), 'raft-lecture')
  await page.user.selectOptions(editor.getByRole('combobox'), 'space-quota')
  const titles = readTexts(editor.getAllByRole('listitem'))
  await page.user.click(editor.getAllByRole('button', { name: /^Remove: / })[1]!)
  expect(readTexts(editor.getAllByRole('listitem'))).toEqual(titles.toSpliced(1, 1))
  await clickButton(page, 'Present', page.getByRole('dialog'))
  expect(page.hash).toMatch(/#playlist=.*space-quota&.*present=1/)
})

test('a deleted page opens its successor, and a playlist names the stories that it skips', async () => {
  const page = await openPage('#scene=two-data-centers&step=3&motion=reduced')
  expect(page.getByRole('banner')).toHaveTextContent('Network partitions')
  await page.goto('#playlist=log-truncation,nowhere,figure-8&motion=reduced')
  expect(page.getByRole('banner')).toHaveTextContent('Figure 7')
  expect(page.getByText('There is no story "nowhere", so the playlist skips it.')).toBeVisible()
})

test('a playlist advances from one scene to the next', async () => {
  const page = await openPage('#page=teach&motion=reduced')
  await clickButton(page, /15 stories/)
  await clickStory(page, 'majority-overlap')
  for (let step = 1; step <= 4; step++) await page.user.click(getNextButton(page))
  expect(page.hash).toBe('#playlist=raft-lecture&scene=leader-election&motion=reduced')

  // A playlist URL without a scene starts at the first one.
  await page.goto('#playlist=two-replicas,majority-overlap&motion=reduced')
  expect(page.getByRole('banner')).toHaveTextContent('Why not two replicas?')
  await page.user.click(getNextButton(page))
  expect(page.hash).toMatch(/#playlist=two-replicas(,|%2C)majority-overlap&scene=two-replicas&/)
})
