/** The action bar, the members' cards and the offers under a caption. */
import { expect, test } from 'vitest'

import type { Recording } from '../../src/model/recording/recording.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  chooseMemberAction,
  clickButton,
  clickPowerButton,
  clickTab,
  getMemberButton,
  getNarration,
  putKey,
  readClusterStatus,
  readDrawnTexts,
  readInputs,
  readMemberInRole,
  readMembers,
  readTexts,
  runLine,
} from '../support/page/user-actions.ts'

/** With reduced motion, acting does not resume playback, so the tests move the playhead themselves. */
const DEFAULT_RUN = '#motion=reduced'
const IDLE_RUN = '#seed=7&set.workload=0&t=3s&motion=reduced'

async function writeKeys(page: Page, secondsAfterEach: readonly number[]): Promise<void> {
  for (const seconds of secondsAfterEach) {
    await clickButton(page, 'Write a key')
    await advanceTime(page, seconds)
  }
}

test('the caption of a lost quorum offers to bring a member back', async () => {
  const page = await openPage(DEFAULT_RUN)
  for (const name of ['n1', 'n2', 'n4']) await clickPowerButton(page, name)
  expect(page.api.drawn().status).toBe('no-quorum')
  await clickButton(page, 'Bring n4 back')
  expect(page.api.drawn().status).toBe('healthy')
  expect(readInputs(page).at(-1)).toMatchObject({ kind: 'restart', member: 'n4' })
})

test('a rotation’s row shows it in the WAL, and leaves the run as it is', async () => {
  const page = await openPage(DEFAULT_RUN)
  await writeKeys(page, [0.3, 0.3, 1.5])
  const before = readInputs(page)
  await clickTab(page, 'WAL')
  await page.user.click(page.getAllByRole('button', { name: /^The WAL rotates/ }).at(-1)!)
  expect(page.api.drawn().caption).toContain('The WAL segment is full')
  expect(readInputs(page)).toEqual(before)
})

test('a tab has a dot from a new revision or WAL file until the user has looked there', async () => {
  const page = await openPage(IDLE_RUN)
  const readMarked = () => readTexts(page.queryAllByTitle(/Something new has happened here/))
  expect(readMarked()).toEqual([])
  await writeKeys(page, [1])
  expect(readMarked()).toContain('Revisions')
  await runLine(page, `etcdctl put big ${'x'.repeat(4200)}`)
  expect(readMarked()).toEqual(['WAL', 'Revisions'])
  await clickTab(page, 'WAL')
  await clickTab(page, 'Cluster')
  expect(readMarked()).toEqual(['Revisions'])
})

test('a member’s faults, the traffic switch, Undo, Redo and Reset all work', async () => {
  const page = await openPage(IDLE_RUN)
  for (const [member, action, input, disclosure] of [
    ['n1', 'Pause', { kind: 'pause', member: 'n1' }],
    ['n2', 'Slow disk', { kind: 'slow-disk', member: 'n2' }],
    ['n2', 'Cut the link to n3', { kind: 'cut', from: 'n3', to: 'n2' }, 'More faults'],
    ['n2', 'Cut the link to n3', { kind: 'restore-link', from: 'n3', to: 'n2' }, 'More faults'],
  ] as const) {
    await chooseMemberAction(page, member, action, disclosure)
    expect(readInputs(page).at(-1), action).toMatchObject(input)
  }
  await chooseFromMenu(page, 'More actions', 'Background traffic')
  expect(readInputs(page).at(-1)).toEqual({ kind: 'traffic', on: true })
  await clickButton(page, 'Undo')
  expect(readInputs(page).at(-1)).toMatchObject({ kind: 'restore-link' })
  await chooseFromMenu(page, 'More actions', 'Redo')
  expect(readInputs(page).at(-1)).toEqual({ kind: 'traffic', on: true })
  await clickButton(page, 'Reset')
  expect(readInputs(page).at(-1)).toMatchObject({ client: 'app' })
  expect(readClusterStatus(page)).toBe('5 of 5 up, 3 needed')
})

test('speed, theme and help are two clicks away, and acting resumes playback unless motion is reduced', async () => {
  const page = await openPage('#seed=7&set.workload=0&t=3s', { reducedMotion: true })
  await clickButton(page, 'Write a key')
  expect(readInputs(page).at(-1)).toMatchObject({ kind: 'client' })
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  await clickButton(page, 'Speed: auto')
  await page.user.selectOptions(page.getByRole('combobox', { name: 'Speed' }), '1/10×')
  expect(page.hash).toContain('speed=0.1')
  await page.user.keyboard('{Escape}')
  await chooseFromMenu(page, 'More', /^Theme/)
  expect(page.document.documentElement).toHaveAttribute('data-theme', 'dark')
  await chooseFromMenu(page, 'More', 'Shortcuts and legend')
  await clickButton(page, 'Close', page.getByRole('dialog'))
  await chooseFromMenu(page, 'More', 'Reduce motion')
  await clickButton(page, 'Write a key')
  expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
})

test('actions leave the user’s pause alone, so two members can crash at one instant', async () => {
  const page = await openPage('')
  await clickButton(page, 'Pause')
  for (const name of ['Crash n1', 'Crash n2', 'Add member']) await clickButton(page, name)
  const crashes = (page.api.recording() as Recording).inputs.filter(({ input }) => input.kind === 'crash')
  expect(crashes.map(({ pos }) => pos.at)).toEqual([crashes[0]?.pos.at, crashes[0]?.pos.at])
  expect(readClusterStatus(page)).toBe('3 of 5 voters up, 3 needed')
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  await clickButton(page, 'Let it run')
  expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
})

test('each queued addition has a ghost and a row at once, which a later action leaves in place', async () => {
  const page = await openPage('')
  await clickButton(page, 'Pause')
  for (const name of ['Add member', 'Add member', 'Add member']) await clickButton(page, name)
  expect(page.api.drawn().caption).toMatch(/^member add n8 is queued/)
  await clickButton(page, 'Write a key')
  const ghosts = page.api.drawn().marks.filter(({ text }) => text?.endsWith('joining…'))
  expect(ghosts.map(({ member }) => member)).toEqual(['n6', 'n7', 'n8'])
  expect(page.getByRole('region', { name: 'What happened' })).toHaveTextContent(
    /member add n6 → n3.*member add n7 queued.*member add n8 queued/,
  )
})

test('Ask for votes stays on offer after the leader has crashed, and is in the menu if no one is behind', async () => {
  const page = await openPage('#motion=reduced')
  await chooseFromMenu(page, 'More actions', 'Let n5 miss a write and ask for votes')
  expect(readInputs(page)).toContainEqual({ kind: 'campaign', member: 'n5' })
  await clickButton(page, 'Undo')
  for (const name of ['Crash n2', 'Write a key', 'Crash n3']) {
    await clickButton(page, name)
    await advanceTime(page, 0.1)
  }
  await clickButton(page, 'Ask for votes: can n2 win?')
  expect(readInputs(page)).toContainEqual({ kind: 'campaign', member: 'n2' })
})

test('a queued removal names its member', async () => {
  const page = await openPage('')
  await clickButton(page, 'Pause')
  await clickButton(page, 'Add member')
  await chooseMemberAction(page, 'n1', 'Remove')
  expect(page.api.drawn().caption).toMatch(/^member remove n1 is queued/)
})

test('a caption’s offer ends a pause', async () => {
  const page = await openPage('')
  await clickButton(page, 'Crash n3')
  await clickButton(page, 'Pause')
  for (const name of ['Crash n1', 'Crash n2']) await clickButton(page, name)
  await clickButton(page, /^Bring n. back/)
  expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
})

test('an action closes the why-card, which would hold it', async () => {
  const page = await openPage('#motion=reduced')
  await clickButton(page, 'Crash n3')
  await advanceTime(page, 1.2)
  await clickButton(page, 'Why?')
  await expect.poll(() => page.queryByText(/^Why does/)).not.toBeNull()
  await clickButton(page, 'Read')
  expect(page.queryByText(/^Why does/)).toBeNull()
})

test('before the last action, the caption says that it is a replay, and leads back', async () => {
  const page = await openPage('#motion=reduced')
  await clickButton(page, 'Crash n1')
  await advanceTime(page, 1)
  await page.api.seek('4s')
  await expect.poll(() => page.queryByRole('button', { name: 'Back to now' })).not.toBeNull()
  await clickButton(page, 'Back to now')
  expect(readClusterStatus(page)).toBe('4 of 5 up, 3 needed')
  expect(page.queryByRole('button', { name: 'Back to now' })).toBeNull()
})

test('the play button and the speed menu say when playback waits for the user', async () => {
  const page = await openPage('')
  await chooseFromMenu(page, 'More actions', /^Custom request/)
  expect(page.getByRole('button', { name: 'Pause. Waiting for you' })).toHaveTextContent('Waiting for you')
  await clickButton(page, 'Speed: auto')
  expect(page.getByText('Time waits for you.')).toBeVisible()
})

test('the action bar is hidden in a story, but not in presentation mode', async () => {
  const page = await openPage(`${IDLE_RUN}&present=1`)
  for (const [hash, count] of [
    [page.hash, 1],
    [`${IDLE_RUN}&present=0`, 1],
    ['#scene=up-to-date-log&step=5', 0],
  ] as const) {
    await page.goto(hash)
    expect(readMembers(page), hash).not.toEqual([])
    expect(page.queryAllByRole('region', { name: 'Cluster actions' }), hash).toHaveLength(count)
    expect(page.queryAllByRole('button', { name: 'Add member' }), hash).toHaveLength(count)
  }
})

test('a locked embed does not offer actions', async () => {
  const page = await openPage('#t=3s&embed=stage+narration+timeline&lock=act', { width: 720, height: 480 })
  await page.user.click(getMemberButton(page, 'n1'))
  expect(page.queryAllByRole('button', { name: /^(Crash|Write|Add member|Take over)/ })).toEqual([])
  expect(page.queryByRole('region', { name: /Cluster actions|Show me/ })).toBeNull()
  await page.goto('#t=3s&embed=stage&lock=seek')
  expect(page.getByRole('slider', { name: 'Progress' })).toBeDisabled()
})

test('an isolated leader can be written to while it is selected, and undo reports what it removed', async () => {
  const page = await openPage(`${IDLE_RUN}&speed=1`)
  const leader = readMemberInRole(page, 'leader').name
  await chooseMemberAction(page, leader, 'Isolate')
  await page.user.click(getMemberButton(page, leader))
  await chooseFromMenu(page, 'More actions', 'Custom request…')
  expect(page.getByRole('combobox', { name: 'To' })).toHaveValue(leader)
  await putKey(page, 'fruit', 'mango')
  expect(getNarration(page)).toHaveTextContent(`Your write cannot commit. ${leader} cannot reach a majority`)
  expect(readInputs(page).at(-1)).toMatchObject({ request: { key: 'fruit' }, to: [leader] })
  await page.user.keyboard('{Escape}{Control>}z{/Control}')
  expect(getNarration(page)).toHaveTextContent(/Undone: .*put fruit mango/)
})

test('pointing at a request outlines its member', async () => {
  const page = await openPage(IDLE_RUN)
  await writeKeys(page, [1])
  const findOutline = () => page.document.querySelector('[data-mark^=pointed]')
  await page.user.hover(page.getByRole('button', { name: /^put tea hot →/ }))
  expect(findOutline()).not.toBeNull()
  await page.user.hover(page.getByRole('button', { name: 'Read' }))
  expect(findOutline()).toBeNull()
})

test('a link’s card cuts one direction, and restores it', async () => {
  const page = await openPage(IDLE_RUN)
  await page.user.click(getMemberButton(page, 'n1'))
  await clickButton(page, 'link n1 to n2')
  const card = page.getByRole('region', { name: 'Actions: n1 – n2' })
  await clickButton(page, 'Cut n2 → n1', card)
  expect(readInputs(page).at(-1)).toEqual({ kind: 'cut', from: 'n2', to: 'n1' })
  await clickButton(page, 'Restore n2 → n1', card)
  expect(readInputs(page).at(-1)).toEqual({ kind: 'restore-link', from: 'n2', to: 'n1' })
})

test('S opens the leader’s state, and M cycles through the messages in flight', async () => {
  const page = await openPage('#t=3s&play=0')
  await runLine(page, 'etcdctl put a 1 &')
  await page.call((api) => api.seek('3050ms'))
  await page.user.keyboard('s')
  expect(page.getByRole('region', { name: 'State of n3' })).toHaveTextContent(
    'advances nextIndex when it sends',
  )
  await page.user.keyboard('m')
  const first = page.hash
  expect(first).toContain('select=msg:')
  await page.user.keyboard('m')
  expect(page.hash).not.toBe(first)
  expect(page.getByRole('button', { name: 'Drop' })).toBeInTheDocument()
})

test('during playback, a write is a token that becomes a row of every log', async () => {
  const page = await openPage('#seed=12&members=5&set.workload=0&t=6.5s&play=0')
  const count = (kind: string) => readDrawnTexts(page, kind).match(/size=M$/gm)?.length ?? 0
  await runLine(page, 'as you etcdctl put size M')
  await page.call((api) => api.seek('6.501s'))
  await page.call((api) => api.play(0.01))
  await page.runUntil(() => count('token') > 0)
  expect(count('entry')).toBe(0)
  await page.call((api) => api.play(0.1))
  await page.runUntil(() => count('entry') === 5)
})

test('requests go to the selected member, and a read that cannot finish offers the member’s own copy', async () => {
  const page = await openPage(IDLE_RUN)
  const { name } = readMemberInRole(page, 'follower')
  const offer = `Read ${name}’s own copy`
  const expectSent = (request: object) =>
    expect(readInputs(page).at(-1)).toMatchObject({ request, to: [name] })
  await page.user.click(getMemberButton(page, name))
  await clickButton(page, `Write to ${name}`)
  expectSent({ verb: 'put', key: 'tea' })
  await chooseMemberAction(page, name, 'Read')
  expect(page.queryByRole('button', { name: offer })).toBeNull()
  await advanceTime(page, 1)
  await chooseMemberAction(page, name, 'Isolate')
  await page.user.keyboard(`${name.slice(1)}r`)
  expectSent({ verb: 'get', key: 'tea', serializable: false })
  expect(page.getByRole('button', { name: offer })).toBeVisible()
  await advanceTime(page, 5.01)
  expect(page.api.drawn().caption).toContain(
    'timed out. No response reached you in time. n1 could not reach a majority.',
  )
  await clickButton(page, offer)
  expectSent({ verb: 'get', key: 'tea', serializable: true })
  expect(page.queryByRole('button', { name: offer })).toBeNull()
})
