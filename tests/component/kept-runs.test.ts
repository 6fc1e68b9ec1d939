/** The reader's run survives reloads, closed tabs, and everything that plays beside it. */
import { within } from '@testing-library/dom'
import * as fc from 'fast-check'
import { Storage } from 'happy-dom'
import { expect, test } from 'vitest'

import type { ShowView } from '../../src/embed/api.d.ts'
import { RUNS } from '../../src/web/session/kept/kept-run.ts'
import { openPage, PHONE, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  clickPowerButton,
  goToPage,
  readInputs,
  readMembers,
  readStatuses,
  readTexts,
  runLine,
} from '../support/page/user-actions.ts'
import { configFromFiles, readFixtureArchive } from '../support/real-files.ts'
import { createTestRecording } from '../support/runs.ts'
import { caseCount } from '../support/scale.ts'
import { storyTitle } from '../support/story-title.ts'

const STILL = { reducedMotion: true }
const BACK = 'Back to my cluster'

const undo = (page: Page) => page.user.keyboard('{Control>}z{/Control}')
const redo = (page: Page) => page.user.keyboard('{Control>}{Shift>}z{/Shift}{/Control}')
const listDown = (page: Page) => readMembers(page).flatMap(({ name, role }) => (role === 'down' ? name : []))
const openTab = (beside: Page, hash = '') => openPage(hash, { ...STILL, localStorage: beside.localStorage })
const listStoredRuns = (storage: globalThis.Storage) =>
  Object.keys(storage).filter((key) => key.includes('work.run'))

function readRun(page: Page) {
  const isEnabled = (name: string): boolean =>
    page.queryByRole('button', { name })?.matches(':disabled, [aria-disabled=true]') === false
  return {
    hash: page.api.traceHash(),
    inputs: readInputs(page),
    timeline: ['now', 'max'].map((end) =>
      page.getByRole('slider', { name: 'Timeline' }).getAttribute(`aria-value${end}`),
    ),
    history: [isEnabled('Undo'), isEnabled('Redo')],
  }
}

/** Writes, crashes n3, writes again, and rewinds to 4 s. */
async function openRewoundRun(): Promise<Page> {
  const page = await openPage('#page=playground', STILL)
  for (const line of ['etcdctl put a 1', 'crash n3', 'wait 3s', 'etcdctl put b 2']) await runLine(page, line)
  await page.call((api) => api.seek('4s'))
  return page
}

async function openCrashedRun(member: string, beside?: Page): Promise<Page> {
  const page = await (beside ? openTab(beside) : openPage('#page=playground', STILL))
  await clickPowerButton(page, member)
  await advanceTime(page, 0.1)
  return page
}

test.each<[string, (page: Page) => Promise<unknown>]>([
  ['a reload', (page) => page.reload()],
  ['Reset and Back', (page) => clickButton(page, 'Reset').then(() => page.goBack())],
])('a rewound run keeps its whole timeline after %s', async (_, leave) => {
  const page = await openRewoundRun()
  const before = readRun(page)
  await leave(page)
  expect(readRun(page)).toEqual(before)
  expect(page.document.querySelector('[data-symbol=cross]')).not.toBeNull()
})

test('Redo works after a reload, and Undo returns to a branch that was left before it', async () => {
  const page = await openRewoundRun()
  const left = readInputs(page)
  await runLine(page, 'crash n1')
  await runLine(page, 'crash n2')
  await undo(page)
  await page.reload()
  await clickButton(page, 'Redo')
  expect(listDown(page)).toEqual(['n1', 'n2'])
  await page.reload()
  await undo(page)
  await undo(page)
  expect(readInputs(page)).toEqual(left)
})

test('an attempt at an exercise can be undone after a reload, and is not the reader’s cluster', async () => {
  const page = await openPage('#exercise=n3-leads', STILL)
  const start = readInputs(page)
  await runLine(page, 'crash n1')
  await page.reload()
  await undo(page)
  expect(readInputs(page)).toEqual(start)
  expect(listStoredRuns(page.localStorage)).toEqual([])
})

test('a bare URL opens the default playground, and offers the run of a closed tab', async () => {
  const first = await openRewoundRun()
  const own = readRun(first)
  await first.close()
  const page = await openPage('', { ...STILL, localStorage: first.localStorage })
  expect([listDown(page), readRun(page).history]).toEqual([[], [false, false]])
  await clickButton(page, BACK)
  expect(readRun(page)).toEqual(own)
  expect(page.queryByText(BACK)).toBeNull()
})

test('a phone offers the way back beside its links to the other pages', async () => {
  const { localStorage } = await openCrashedRun('n1')
  const page = await openPage('', { ...PHONE, ...STILL, localStorage })
  expect(page.getByRole('link', { name: 'Learn' })).toBeVisible()
  await clickButton(page, BACK)
  expect(listDown(page)).toEqual(['n1'])
})

test('the last URL of a closed tab brings its undo history back', async () => {
  const first = await openCrashedRun('n1')
  await first.close()
  const page = await openTab(first, first.hash)
  expect(page.queryByText(BACK)).toBeNull()
  await clickButton(page, 'Undo')
  expect(listDown(page)).toEqual([])
})

test.each(['the same tab', 'a new tab'])(
  'acting in someone’s link in %s leaves the reader’s run alone',
  async (where) => {
    const { hash } = await openCrashedRun('n4')
    const first = await openCrashedRun('n1')
    const page = where === 'a new tab' ? await openTab(first, hash) : await first.goto(hash).then(() => first)
    await clickPowerButton(page, 'n5')
    await page.reload()
    expect(listDown(page)).toEqual(['n4', 'n5'])
    await clickButton(page, BACK)
    expect(listDown(page)).toEqual(['n1'])
  },
)

test.each(['a new tab', 'a duplicate'])(
  '%s that continues a run takes nothing from the first tab',
  async (kind) => {
    const first = await openCrashedRun('n1')
    const sessionStorage = new Storage()
    if (kind === 'a duplicate')
      for (const key of Object.keys(first.sessionStorage))
        sessionStorage.setItem(key, first.sessionStorage.getItem(key)!)
    const second = await openPage('', { ...STILL, localStorage: first.localStorage, sessionStorage })
    await clickButton(second, BACK)
    await clickPowerButton(second, 'n2')
    await clickPowerButton(first, 'n4')
    for (const page of [first, second]) await page.reload()
    expect([listDown(first), listDown(second)]).toEqual([
      ['n1', 'n4'],
      ['n1', 'n2'],
    ])
    for (const page of [first, second]) await page.close()

    const third = await openTab(first)
    await chooseFromMenu(third, 'More', 'Recent clusters…')
    const runs = within(third.getByRole('dialog')).getAllByRole('button', { name: /^5 members, 2 actions/ })
    expect(runs).toHaveLength(2)
    await third.user.click(runs[1]!)
    expect(listDown(third)).toEqual(['n1', 'n4'])
  },
)

test('the browser keeps the last few runs, and neither links nor stray clicks displace a longer one', async () => {
  const page = await openPage('#members=1', STILL)
  const stranger = await openCrashedRun('n4')
  for (const key of ['a', 'b', 'c']) await runLine(page, `etcdctl put ${key} 1`)
  for (let i = 0; i <= RUNS.limit; i++) {
    await clickButton(page, 'Reset')
    await runLine(page, `etcdctl put a ${i}`)
  }
  await page.goto(stranger.hash)
  await runLine(page, 'crash n1')
  await chooseFromMenu(page, 'More', 'Recent clusters…')
  const names = readTexts(within(page.getByRole('dialog')).getAllByRole('listitem'))
  expect(names.map((name) => name.split(', ')[1])).toEqual([
    ...Array<string>(RUNS.limit).fill('1 action'),
    '3 actions',
  ])
  expect(listStoredRuns(page.localStorage)).toHaveLength(RUNS.limit + 2)
})

test('a link that names only a seed plays beside the reader’s run too', async () => {
  const page = await openCrashedRun('n1')
  await page.goto('#seed=7&members=3')
  await runLine(page, 'crash n2')
  await clickButton(page, BACK)
  expect(listDown(page)).toEqual(['n1'])
})

test('after a link that the worker rejects, the run on screen is still the reader’s', async () => {
  const page = await openCrashedRun('n1')
  await page.goto('#members=9&set.workload=100&set.heartbeatMs=10&t=3500s')
  expect(readStatuses(page)).toContain('computation')
  await clickPowerButton(page, 'n2')
  await goToPage(page, 'Learn')
  await goToPage(page, 'Playground')
  expect(listDown(page)).toEqual(['n1', 'n2'])
})

test('a private run leaves nothing in storage or in a URL, and Back returns to it', async () => {
  const page = await openPage('#page=playground', STILL)
  const config = configFromFiles(readFixtureArchive('datadir/a-single'))
  await page.call((api) => api.load({ recording: { ...createTestRecording([]), config } }))
  await page.call((api) => api.show({ panel: 'server-log', 'server-log': 'solo' } as ShowView))
  await runLine(page, 'crash solo')
  await clickButton(page, 'Reset')
  await runLine(page, 'crash n1')
  const stored = [page.localStorage, page.sessionStorage]
    .map((storage) => Object.values(storage).join())
    .join()
  expect(stored).toContain('"crash"')
  expect([stored, ...page.writtenUrls].filter((text) => /solo|dataDirs/.test(text))).toEqual([])
  await page.goBack()
  expect(page.api.state().members).toMatchObject([{ name: 'solo', role: 'down' }])
})

test('a run that a script loads does not overwrite the reader’s', async () => {
  const page = await openCrashedRun('n1')
  await page.call((api) => api.load({ seed: 3 }))
  await clickButton(page, BACK)
  expect(listDown(page)).toEqual(['n1'])
})

test('a figure stores nothing, and offers nothing', async () => {
  const first = await openCrashedRun('n1')
  const stored = Object.entries(first.localStorage)
  const page = await openTab(first, '#embed=stage&playground=cluster')
  await runLine(page, 'crash n2')
  await page.reload()
  expect([Object.entries(first.localStorage), page.sessionStorage.length]).toEqual([stored, 0])
  expect(page.queryByText(BACK)).toBeNull()
})

test('damaged runs, and those of a later release, are passed over and stay', async () => {
  const first = await openCrashedRun('n1')
  await first.close()
  const [key = ''] = listStoredRuns(first.localStorage)
  const stored = { ...(JSON.parse(first.localStorage.getItem(key)!) as object), savedAt: 9e15 }
  const others = [
    '{"version":1',
    JSON.stringify({ ...stored, value: {} }),
    JSON.stringify({ ...stored, version: 99 }),
  ]
  for (const [i, text] of others.entries()) first.localStorage.setItem(`etcdscope.work.run.${i}`, text)
  const page = await openTab(first)
  await clickButton(page, BACK)
  expect([listDown(page), listStoredRuns(page.localStorage).length]).toEqual([['n1'], 4])
})

test.each([
  ['blocked', ['getItem', 'setItem', 'removeItem', 'key', 'length']],
  ['full', ['setItem']],
])('with storage that is %s, the page works and says so', async (_, failing) => {
  const createStorage = () =>
    new Proxy(new Storage(), {
      get: (storage, name): unknown => {
        if (failing.includes(String(name))) throw new DOMException('refused')
        return Reflect.get(storage, name)
      },
    })
  const page = await openPage('#page=playground', {
    ...STILL,
    localStorage: createStorage(),
    sessionStorage: createStorage(),
  })
  expect(page.queryByRole('alert')).toBeNull()
  await clickPowerButton(page, 'n1')
  await clickPowerButton(page, 'n2')
  expect(page.getByRole('alert')).toHaveTextContent('Not saved')
  await clickButton(page, storyTitle('demo-commit'))
  await clickButton(page, BACK)
  await page.reload()
  expect(listDown(page)).toEqual(['n1', 'n2'])
})

/** Things that the reader does to their own run. */
const WORK: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  put: (page) => clickButton(page, 'Write a key'),
  'write ten': (page) => chooseFromMenu(page, 'More actions', 'Write 10 times'),
  'toggle n1': (page) => clickPowerButton(page, 'n1'),
  'toggle n3': (page) => clickPowerButton(page, 'n3'),
  wait: (page) => advanceTime(page, 1.5),
  rewind: (page) => advanceTime(page, -Math.min(1, Number.parseFloat(page.api.state().at))),
  undo,
  redo,
}

/** Clicks a button or a link, if the page has it. */
const clickIfShown = (role: 'button' | 'link', name: string | RegExp) => async (page: Page) => {
  const [target] = page.queryAllByRole(role, { name })
  if (target !== undefined) await page.user.click(target)
}

/** Things that leave the run. Each works on any page. */
const DETOURS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  demo: clickIfShown('button', storyTitle('demo-commit')),
  'demo by URL': (page) => page.goto('#demo=election'),
  'take over a demo': (page) => page.goto('#demo=commit').then(() => runLine(page, 'crash n2')),
  lesson: (page) => page.call((api) => api.load({ lesson: 'votes' })),
  Learn: clickIfShown('link', 'Learn'),
  editor: async (page) => {
    await page.goto('#page=teach')
    await clickButton(page, 'Run a script or a story')
    await page.runFor(1000)
  },
  'bare URL': (page) => page.goto('#'),
  reload: (page) => page.reload(),
  back: (page) => page.goBack(),
}

/** Returns as a reader would: through the logo, and then the header's button. */
async function returnToOwnRun(page: Page): Promise<void> {
  await clickIfShown('link', 'etcdscope')(page)
  await clickIfShown('button', BACK)(page)
}

const round = fc.record({
  work: fc.array(fc.constantFrom(...Object.keys(WORK)), { minLength: 3, maxLength: 5 }),
  detours: fc.array(fc.constantFrom(...Object.keys(DETOURS)), { minLength: 1, maxLength: 4 }),
})
const EVERY_DETOUR = Object.keys(DETOURS).map((detour) => ({
  work: ['toggle n3', 'wait', 'put', 'undo'],
  detours: [detour, 'reload'],
}))

test.each([
  ...[
    EVERY_DETOUR,
    ...(await fc.sample(fc.array(round, { minLength: 3, maxLength: 3 }), { numRuns: caseCount(4) })),
  ].entries(),
])(
  'after any detour the reader returns to the same hash, timeline, undo and redo: sequence %i',
  async (_, rounds) => {
    // The second tab takes no detours.
    const [page, undisturbed] = [await openCrashedRun('n5'), await openCrashedRun('n5')]
    const expectSame = (): void => expect(readRun(page), JSON.stringify(rounds)).toEqual(readRun(undisturbed))
    for (const { work, detours } of rounds) {
      for (const name of work) for (const tab of [page, undisturbed]) await WORK[name]!(tab)
      for (const name of detours) await DETOURS[name]!(page)
      await returnToOwnRun(page)
      expectSame()
    }
    for (const travel of [redo, redo, undo, undo, undo, undo, redo]) {
      for (const tab of [page, undisturbed]) await travel(tab)
      expectSame()
    }
  },
)

test('the playground comes back after the editor’s preview, and after Edit as story', async () => {
  const page = await openCrashedRun('n5')
  const own = readRun(page)
  await goToPage(page, 'Teach')
  await clickButton(page, 'Run a script or a story')
  await page.runFor(1000)
  expect(readInputs(page)).not.toEqual(own.inputs)
  await goToPage(page, 'Playground')
  expect(readRun(page)).toEqual(own)
  await chooseFromMenu(page, 'Share', 'Edit as story')
  await page.runFor(1000)
  await clickButton(page, 'Close')
  expect(readRun(page)).toEqual(own)
})

test('work after a canceled reload does not overwrite the run that was loading', async () => {
  const page = await openCrashedRun('n3')
  await page.call((api) => api.seek('2m'))
  await page.runFor(1000)
  const [key = ''] = listStoredRuns(page.localStorage)
  const release = page.holdWorker('request')
  await page.reload()
  await clickButton(page, 'Cancel')
  await release()
  await page.call((api) => api.load({ script: 'crash n1' }))
  expect(readInputs(page)).toMatchObject([{ kind: 'crash', member: 'n1' }])
  expect(page.localStorage.getItem(key)).toContain('"member":"n3"')
})

test('a seek far ahead shows its progress, and the run plays on from where it was if that is canceled', async () => {
  const [page, other] = [await openCrashedRun('n3'), await openCrashedRun('n3')]
  const release = page.holdWorker('request')
  const seeking = page.api.seek('30m').catch(String)
  await page.runFor(100)
  expect(page.getByRole('progressbar', { name: 'Simulating the run…' })).toBeVisible()
  await clickButton(page, 'Cancel')
  await release()
  expect(await seeking).toContain('canceled')
  for (const each of [page, other]) {
    await each.call((api) => api.play())
    await each.runFor(5000)
  }
  expect(readRun(page).hash).toBe(readRun(other).hash)
})

test('the return to a long run shows its progress, and cannot be canceled', async () => {
  const first = await openCrashedRun('n3')
  await first.call((api) => api.seek('2m'))
  await first.runFor(1000)
  const page = await openTab(first)
  const release = page.holdWorker('request')
  await clickButton(page, BACK)
  expect(page.getByRole('progressbar', { name: 'Simulating the run…' })).toBeVisible()
  expect(page.queryByRole('button', { name: 'Cancel' })).toBeNull()
  await release()
  expect(listDown(page)).toEqual(['n3'])
})
