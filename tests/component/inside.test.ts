/** The views inside a member: the overview, the WAL and the revisions. */
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  getMemberButton,
  pressOn,
  readDrawnTexts,
  readInputs,
  readShownView,
  readStoryState,
} from '../support/page/user-actions.ts'
import { rotateColumns } from '../support/scale.ts'

/** The default run, led by n3. With reduced motion, an action leaves it paused. */
const STILL = '#motion=reduced'

/** Returns the hash of a view inside n2, where city was oslo at revision 2 and lima at 4, and pet cat at 3. */
const insideN2 = (view: string) => `${STILL}&t=5.8s&view=${view}&select=member:n2`

function expectOverview(page: Page, member: string): void {
  expect(readShownView(page)).toBe('Inside')
  expect(page.getByRole('toolbar', { name: new RegExp(`^Inside ${member}`) })).toBeInTheDocument()
}

/** Clicks a button, and lets the cluster finish its request. */
async function perform(page: Page, name: string): Promise<void> {
  await clickButton(page, name)
  await advanceTime(page, 0.1)
}

test('the tab and the keys switch the view', async () => {
  const page = await openPage(STILL)
  for (const enter of [
    () => page.user.click(page.getByRole('tab', { name: 'Inside' })),
    () => page.user.keyboard('i'),
  ]) {
    await enter()
    expectOverview(page, 'n3')
    await page.user.keyboard('{Escape}')
    expect(readShownView(page)).toBe('Cluster')
  }
  await page.user.keyboard('i2')
  expectOverview(page, 'n2')
  await page.user.click(getMemberButton(page, 'n2'))
  expect(page.getByRole('button', { name: 'Isolate' })).toBeInTheDocument()
  await page.user.keyboard('{Escape}')
  expect(page.queryByRole('button', { name: 'Isolate' })).toBeNull()
  expectOverview(page, 'n2')
  await page.user.keyboard('i')
  expect(readShownView(page)).toBe('Cluster')
})

test('a digit keeps the close-up, and Escape leaves it', async () => {
  const page = await openPage(`${STILL}&view=wal`)
  await page.user.keyboard('2')
  expect(page.hash).toContain('view=wal&select=member:n2')
  await page.user.keyboard('{Escape}')
  expect(page.hash).not.toContain('view=')
})

test('an opened member is never drawn without its contents', async () => {
  const page = await openPage(STILL)
  const isMemberOpen = () => page.api.drawn().marks.some(({ text }) => text === 'n3’s memory and disk')
  const release = page.holdWorker()
  await page.user.click(page.getByRole('tab', { name: 'Inside' }))
  expect(isMemberOpen()).toBe(false)
  await release()
  expect(isMemberOpen()).toBe(true)
  expect(readDrawnTexts(page, 'wal-segment')).toContain('.wal')
})

test('a URL opens the member that it selects without its card, or else the leader or the first member', async () => {
  const page = await openPage(`${STILL}&view=inside&select=member:n2`)
  for (const [keys, member] of [
    ['select=member:n2', 'n2'],
    ['t=6s', 'n3'],
    ['seed=7&members=7&t=3s&select=member:n7', 'n7'],
    ['select=member:n9', 'n3'],
    ['t=0.1s', 'n1'],
  ] as const) {
    await page.goto(`${STILL}&view=inside&${keys}`)
    expect(readDrawnTexts(page, 'wal-segment')).toContain('.wal')
    expectOverview(page, member)
    expect(page.queryByRole('button', { name: 'Isolate' })).toBeNull()
  }
})

test('a shared link, the Back button and an embed show the same member, and a story shows none', async () => {
  const page = await openPage(insideN2('inside'))
  await chooseFromMenu(page, 'Share', 'Copy link')
  const shared = await openPage(await page.readClipboard())
  expect(shared.api.traceHash()).toBe(page.api.traceHash())
  expectOverview(shared, 'n2')
  await page.goto('#scene=figure-8&motion=reduced')
  expect([readStoryState(page), readDrawnTexts(page, 'wal-segment')]).toEqual(['here', ''])
  await page.goBack()
  expectOverview(page, 'n2')
  for (const controls of rotateColumns(1, ['play', 'full'])) {
    await page.goto(`${insideN2('inside')}&embed=stage&controls=${controls}`)
    expect(readDrawnTexts(page, 'db-row')).toContain('oslo')
  }
  expect(page.getByRole('button', { name: 'Crash n2' })).toBeVisible()
})

test('Write 10 rotates the WAL, and one Undo takes all ten back', async () => {
  const page = await openPage(insideN2('wal'))
  await clickButton(page, 'Write 10')
  expect(readDrawnTexts(page, 'wal-record')).toContain('29')
  expect(readDrawnTexts(page, 'wal-segment').split('\n')).toHaveLength(3)
  await clickButton(page, 'Undo')
  expect(readInputs(page).at(-1)).toMatchObject({ client: 'app' })
})

test('an opened member is written to, crashed and restarted, and the Revisions view deletes a key', async () => {
  const page = await openPage(insideN2('inside'))
  await perform(page, 'Write a key')
  expect(readInputs(page).at(-1)).toMatchObject({ request: { verb: 'put' }, to: ['n2'] })
  await advanceTime(page, 0.1)
  expect(readDrawnTexts(page, 'wal-record')).toContain('20')
  await perform(page, 'Crash n2')
  expect(getMemberButton(page, 'n2')).toHaveAccessibleName(/down/)
  await perform(page, 'Restart n2')
  expect(getMemberButton(page, 'n2')).toHaveAccessibleName(/follower/)
  await page.call((api) => api.show({ view: 'revisions' }))
  await clickButton(page, /^Delete/)
  expect(readInputs(page).at(-1)).toMatchObject({ request: { verb: 'del' } })
})

test('the Revisions view watches and deletes the selected key', async () => {
  const page = await openPage(insideN2('revisions'))
  await pressOn(page, page.getByRole('button', { name: 'Key pet' }), '{Enter}')
  await perform(page, 'Watch “pet”')
  await perform(page, 'Delete “pet”')
  expect(readDrawnTexts(page, 'revision')).toMatch(/^\d+ del pet/m)
  await perform(page, 'Stop watching')
  expect(readInputs(page).at(-1)).toMatchObject({ kind: 'interrupt' })

  // While a key is watched, Write a key changes that key.
  await pressOn(page, page.getByRole('button', { name: 'Key city' }), '{Enter}')
  await perform(page, 'Watch “city”')
  for (let i = 0; i < 2; i++) await perform(page, 'Write a key')
  const put = { request: { verb: 'put', key: 'city' } }
  expect(readInputs(page).slice(-2)).toMatchObject([put, put])
})

test('Write a key, Read and Transaction follow the selected key', async () => {
  const page = await openPage(insideN2('revisions'))
  await pressOn(page, page.getByRole('button', { name: 'Key size' }), '{Enter}')
  for (const name of ['Write a key', 'Transaction', 'Read']) await perform(page, name)
  expect(readInputs(page).slice(-3)).toMatchObject([
    { request: { verb: 'put', key: 'size' } },
    { request: { verb: 'txn', success: [{ key: 'size' }, { key: 'city' }] } },
    { request: { verb: 'get', key: 'size' } },
  ])
  await advanceTime(page, 0.1)
  expect(readDrawnTexts(page, 'db-row')).toMatch(/^10\.0 size=.*\n10\.1 city=/m)
})

test('a read of the past can be sent again after a compaction, and fails', async () => {
  const page = await openPage(insideN2('revisions'))
  const press = async (name: string, keys: string) => {
    await pressOn(page, page.getByRole('slider', { name }), keys)
    await advanceTime(page, 0.2)
  }
  await press('Revision to read', '{Home}{ArrowRight>3/}{Enter}')
  await press('Revision to compact at', '{End}{Enter}')
  await press('Revision to read', '{Enter}{Enter}')
  const read = { request: { verb: 'get', key: 'pet', revision: 4 } }
  expect(readInputs(page).slice(-3)).toMatchObject([read, { request: { revision: 8 } }, read])
  expect(readDrawnTexts(page, 'client')).toContain('get pet --rev=4 → n2\nError: compacted')
})

test('the keyboard brings folded history into view, and Escape returns to the newest', async () => {
  const page = await openPage(insideN2('revisions'))
  await page.call((api) =>
    Promise.all(Array.from({ length: 14 }, (_, size) => api.act(`etcdctl put size ${size}`))),
  )
  await advanceTime(page, 0.1)
  expect(readDrawnTexts(page, 'revision')).not.toContain('oslo')
  await pressOn(page, page.getByRole('slider', { name: 'Revision to read' }), '{Home}{ArrowRight}')
  expect(readDrawnTexts(page, 'revision')).toContain('2 city=oslo')
  expect(readDrawnTexts(page, 'label')).toContain('city=oslo')
  await page.user.keyboard('{Escape}')
  expect(readDrawnTexts(page, 'revision')).not.toContain('oslo')
  expect(page.hash).toContain('view=revisions')
})

test('selecting a key that has no lane gives it one', async () => {
  // A low stage has more columns than lanes.
  const page = await openPage(insideN2('revisions'), { width: 1280, height: 600 })
  await page.call((api) => Promise.all(Array.from('abcdefghij', (key) => api.act(`etcdctl put ${key} 1`))))
  await advanceTime(page, 0.1)
  expect(readDrawnTexts(page, 'revision')).not.toMatch(/ d=1$/m)
  await pressOn(page, page.getByRole('button', { name: 'Key d' }), '{Enter}')
  expect(readDrawnTexts(page, 'revision')).toMatch(/ d=1$/m)
  expect(readDrawnTexts(page, 'label')).toContain('version 1')
})

test('a leased key expires', async () => {
  const page = await openPage(insideN2('revisions'))
  await clickButton(page, 'Lease a key')
  await page.runUntil(() => /lock.*lock/s.test(readDrawnTexts(page, 'revision')))
})

test('a torn write crashes the member', async () => {
  const page = await openPage(insideN2('wal'))
  const button = page.getByRole('button', { name: 'Crash during a write' })
  await page.user.click(button)
  await page.runUntil(() => page.queryAllByRole('button', { name: 'Restart n2' })[0])
  expect(button).toHaveAttribute('aria-disabled', 'true')
})

test('a figure without the members has its member’s power button in the title', async () => {
  const page = await openPage(`${STILL}&scene=article-recovery&step=3&embed=stage,narration`)
  const buttons = page.getByRole('group', { name: 'Power buttons' }).querySelectorAll('button')
  expect(buttons).toHaveLength(1)
  await page.user.click(buttons[0]!)
  expect(readInputs(page).at(-1)).toMatchObject({ kind: 'restart', member: 'n3' })
})

test('Skip ends the wait for a purge, once that has a file to delete', async () => {
  const page = await openPage(insideN2('wal'))
  expect(page.queryByRole('button', { name: 'Skip to the purge' })).toBeNull()
  for (let i = 0; i < 2; i++) {
    await clickButton(page, 'Write 10')
    await advanceTime(page, 2)
  }
  const first = `${'0'.repeat(16)}-${'0'.repeat(16)}.wal`
  expect(readDrawnTexts(page, 'wal-segment')).toContain(first)
  await clickButton(page, 'Skip to the purge')
  await page.runUntil(() => !readDrawnTexts(page, 'wal-segment').includes(first))
  expect(page.queryByRole('button', { name: 'Skip to the purge' })).toBeNull()
})

test('the keyboard can select an entry while the run plays', async () => {
  const page = await openPage('#v=1&view=wal&play=1')
  await page.runFor(500)
  expect(page.getByRole('button', { name: 'Pause' })).toBeInTheDocument()
  expect(page.getByRole('button', { name: 'Record of entry 19' })).toBeInTheDocument()
})
