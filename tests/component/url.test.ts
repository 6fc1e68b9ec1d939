import * as fc from 'fast-check'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  clickButton,
  clickPowerButton,
  goToPage,
  moveSlider,
  readMembers,
  readStatuses,
  readStoryState,
  readTexts,
  runLine,
} from '../support/page/user-actions.ts'
import { caseCount, IS_NIGHTLY_SCALE } from '../support/scale.ts'

/** Nothing plays by itself, so two tabs can be compared at one instant. */
const STILL = { reducedMotion: true }

/** Reads the screen from the DOM and the public API, independently of the router. */
function readScreen(page: Page) {
  const { document, api } = page
  const { lang, dataset } = document.documentElement
  const hasNoCluster = document.querySelector('main[data-width]') !== null
  const { seed, at, traceHash, step, selection, playing } = api.state()
  const story = readStoryState(page)
  // After a seek within the loaded frames, `at` names the last event before a story's step. Its hash is the same.
  const time = story === 'here' ? null : at
  return {
    status: dataset.etcdscope,
    lang,
    theme: dataset.theme,
    title: document.querySelector('header h2, header nav [aria-current]')?.textContent,
    tabs: readTexts(document.querySelectorAll('[role=tab][aria-selected=true]')),
    story,
    run: hasNoCluster
      ? null
      : { seed, time, traceHash, step, selection, playing, recording: api.recording() },
  }
}

async function expectSameInNewTab(page: Page): Promise<void> {
  const other = await openPage(page.hash, { ...STILL, localStorage: page.localStorage })
  expect(readScreen(page), page.hash).toEqual(readScreen(other))
  await other.close()
}

/** Clicks an element, if the page has one. A selector works in any language. */
const click = (selector: string) => async (page: Page) => {
  const target = page.document.querySelector(selector)
  if (target !== null) await page.user.click(target)
}

async function toggleDetails(page: Page): Promise<void> {
  const menu = page.queryByRole('button', { name: /^(More views|更多视图)/ })
  if (menu === null) return
  await page.user.click(menu)
  await click('[role=menuitemcheckbox]')(page)
  if (page.queryByRole('menu') !== null) await page.user.keyboard('{Escape}')
}

const HASHES = [
  '#seed=8&t=3s&play=0&panel=disk',
  '#seed=5&t=2s&create=grades&lang=zh',
  '#scene=up-to-date-log&step=2&lang=en',
  '#exercise=n3-leads',
  '#page=learn&theme=dark',
  '#page=teach',
  '#',
]

const ACTIONS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  ...Object.fromEntries(HASHES.map((hash) => [`open ${hash}`, (page: Page) => page.goto(hash)])),
  'crash n2': (page) => runLine(page, 'crash n2'),
  put: (page) => runLine(page, 'etcdctl put a 1'),
  wait: (page) => advanceTime(page, 0.7),
  undo: (page) => page.user.keyboard('{Control>}z{/Control}'),
  'select a member': click('main button[data-member]'),
  'switch panel': click('aside [role=tab][aria-selected=false]'),
  'switch view': (page) => page.user.keyboard('i'),
  'switch language': click('header button[lang]'),
  'next step': click('[aria-keyshortcuts=ArrowRight]'),
  'toggle Details': toggleDetails,
  'go to Learn': click('header a[href$=learn]'),
  'go to the playground': click('header nav a[href$=playground]'),
  escape: (page) => page.user.keyboard('{Escape}'),
  reload: (page) => page.reload(),
  back: (page) => page.goBack(),
  forward: (page) => page.goForward(),
}

/** Uses every action, in an order in which each one but `reload` changes the page. The screens are compared after each row. */
const EVERY_ACTION = [
  ['crash n2', 'put', 'undo', 'wait', 'select a member', 'switch panel', 'switch view'],
  ['escape', 'toggle Details', 'switch language'],
  ['reload'],
  ['go to Learn'],
  ['back'],
  ['forward', 'go to the playground'],
  [`open ${HASHES[1]}`],
  [`open ${HASHES[2]}`],
  ['next step'],
  ...HASHES.slice(3).map((hash) => [`open ${hash}`]),
]

/** Each comparison costs a page load, so random sequences are left to the nightly job. */
const RANDOM_SEQUENCES = await fc.sample(
  fc.array(fc.tuple(fc.constantFrom(...Object.keys(ACTIONS))), { minLength: 16, maxLength: 16 }),
  { numRuns: IS_NIGHTLY_SCALE ? caseCount(6) : 0 },
)

test.each([...[EVERY_ACTION, ...RANDOM_SEQUENCES].entries()])(
  'the URL reproduces the screen after every step of sequence %i',
  async (i, sequence) => {
    const page = await openPage(HASHES[i % HASHES.length], STILL)
    for (const names of sequence) {
      for (const name of names) {
        const before = [page.hash, readScreen(page)]
        await ACTIONS[name]!(page)
        if (sequence === EVERY_ACTION)
          expect(isDeepStrictEqual([page.hash, readScreen(page)], before), name).toBe(name === 'reload')
      }
      await expectSameInNewTab(page)
    }
  },
)

test('a step of the open story shows what it shows in a new tab, even beyond the last', async () => {
  const page = await openPage('#lesson=why-a-majority&step=3', STILL)
  for (const step of ['&step=99', '&step=2', '']) {
    await page.goto(`#lesson=why-a-majority${step}`)
    await expectSameInNewTab(page)
  }
})

test('a changed segment size survives a reload, and running a script changes the URL', async () => {
  const page = await openPage('#seed=8&t=3s&play=0&panel=disk', STILL)
  const getSlider = () => page.getByRole<HTMLInputElement>('slider', { name: /segment size/i })
  const smaller = String(Number(getSlider().value) - 1)
  await moveSlider(page, getSlider(), -1)
  expect(page.hash).toMatch(/[#&]r=/)
  await page.reload()
  expect(getSlider()).toHaveValue(smaller)

  await goToPage(page, 'Teach')
  await clickButton(page, /^Run a script/)
  expect(page.hash).toContain('create=script')
  expect(page.hash).not.toContain('seed=8')
  await page.goBack()
  expect(page.hash).toContain('#page=teach')
  await page.goBack()
  expect(getSlider()).toHaveValue(smaller)
})

test('on a first visit, the URL stays empty until the reader acts, and then restores the run', async () => {
  const page = await openPage('', { ...STILL, isFirstVisit: true })
  const getTour = () => page.document.querySelector('[data-tour-step]')
  expect(getTour()).toBeVisible()
  expect(page.hash).toBe('')
  await page.reload()
  expect(getTour()).toHaveAttribute('data-tour-step', 'write')
  await runLine(page, 'crash n2')
  expect(page.hash).toMatch(/[#&]r=/)
  const before = readScreen(page)
  await page.reload()
  expect(readScreen(page)).toEqual(before)
})

test('invalid values show an error until the user acts, and the other keys still apply', async () => {
  const hash = '#seed=1&t=36000s&set.heartbeatMs=9000&page=nowhere&members=3'
  const error = /t=36000s.*page=nowhere.*set.heartbeatMs=9000/
  const page = await openPage(hash, STILL)
  expect(readStatuses(page)).toMatch(error)
  expect(readMembers(page)).toHaveLength(3)
  expect(page.document.documentElement).toHaveAttribute('data-etcdscope', 'ready')
  await clickPowerButton(page, 'n1')
  expect(readStatuses(page)).not.toMatch(error)
  // The run of the new URL arrives after its notice.
  const release = page.holdWorker()
  await page.goto(hash)
  await release()
  expect(readStatuses(page)).toMatch(error)
})

test('an invalid step opens a lesson’s first, and Back there opens the previous lesson', async () => {
  const page = await openPage('#lesson=votes&step=Infinity', STILL)
  expect([readStoryState(page), page.api.state().step]).toEqual(['here', 1])
  await clickButton(page, 'Dismiss')
  await clickButton(page, 'Back')
  expect(page.hash).toContain('lesson=heartbeats')
  expect(readStoryState(page)).toBe('here')
})
