/** The Disk panel: WAL rotation, limits, corrupted bytes, the errors that etcd then reports, and *Show the bytes*. */
import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { defaultAppClusterConfig } from '../../src/model/recording/config.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseMemberAction,
  clickButton,
  clickTab,
  moveSlider,
  readInputs,
  readMemberInRole,
  readShownView,
  readStatuses,
  runLine,
} from '../support/page/user-actions.ts'

const SMALL_WAL =
  '#seed=7&members=3&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2&panel=disk&motion=reduced&t=4s'

const getPanel = (page: Page) => page.getByRole('tabpanel', { name: 'Disk' })
const getSelect = (page: Page, name: 'File' | 'Record') =>
  page.getByRole<HTMLSelectElement>('combobox', { name })
const countRecords = (page: Page) => page.queryAllByRole('option', { name: / · / }).length

async function showDiskOf(page: Page, name: string): Promise<void> {
  await clickButton(page, name, page.getByRole('group', { name: 'Disk to show' }))
  expect(getPanel(page)).toHaveTextContent(`${name} only`)
}

test('in the WAL view, the keyboard selects any member’s file, and a card decodes its name', async () => {
  const page = await openPage('#motion=reduced&view=wal')
  await clickButton(page, 'Write 10')
  await advanceTime(page, 1)
  for (const [name, title, text] of [
    [/^File 0+1-0+c\.wal on n1$/, 'WAL segment', /on n1.*hex 1sequence number 1hex cstarts at entry 12/],
    [/^Snapshot at entry 26$/, 'Snapshot file', /on n3.*0+2-0+1a\.snap.*term 2hex 1acovers up to entry 26/],
    [/^File db on n5$/, 'db file', /on n5.*member\/snap\/db/],
  ] as const) {
    page.getByRole('button', { name }).focus()
    await page.user.keyboard('{Enter}')
    expect(page.getByRole('region', { name: title })).toHaveTextContent(text)
  }
  expect(page.getByRole('toolbar', { name: 'Inside n3' })).toBeInTheDocument()
})

test('a smaller segment size applies from now on, can be undone, and each file can be opened', async () => {
  const page = await openPage(SMALL_WAL)
  const getSlider = (name: RegExp) => page.getByRole('slider', { name })
  const first = 'member/wal/0000000000000000-0000000000000000.wal'
  expect(getSelect(page, 'File')).toHaveValue(first)
  expect(getPanel(page)).toHaveTextContent(' of 2,048 B · being written')
  const count = countRecords(page)
  await moveSlider(page, getSlider(/segment size/), -1)
  expect(getSlider(/segment size/)).toHaveAttribute('aria-valuetext', '1,024 B')
  expect(page.getByRole('region', { name: 'Narration' })).toHaveTextContent('Real etcd would need a rebuild')
  expect(getSelect(page, 'File')).toHaveValue(first)
  expect(countRecords(page)).toBe(count)
  await clickButton(page, 'Undo')
  expect(getSlider(/segment size/)).toHaveAttribute('aria-valuetext', '2,048 B')

  for (const [name, setting, value] of [
    [/snapshot-count/, 'snapshotCount', 10],
    [/max-wals/, 'maxWals', 1],
    [/segment size/, 'walSegmentBytes', 1024],
  ] as const) {
    await moveSlider(page, getSlider(name), -1)
    expect(readInputs(page).at(-1)).toEqual({ kind: 'limit', setting, value })
  }
  await advanceTime(page, 3)
  expect(getSelect(page, 'File').value).toMatch(/0{15}1-0{14}[0-9a-f]{2}\.wal$/)
  await page.user.selectOptions(getSelect(page, 'File'), first)
  expect(countRecords(page)).toBeGreaterThan(0)
  await page.user.selectOptions(getSelect(page, 'File'), 'member/snap/db')
  expect(page.getByRole('region', { name: 'The key space, a bbolt file' })).toBeVisible()
  expect(countRecords(page)).toBe(0)
})

test('Show the bytes opens the newest record or the selection, and the panels follow the opened member', async () => {
  const page = await openPage('#seed=7&members=3&set.workload=0&t=9s&motion=reduced')
  expect(page.queryByRole('button', { name: 'Show the bytes' })).toBeNull()
  const releaseStorage = page.holdWorker()
  await page.user.click(page.getByRole('tab', { name: 'Inside' }))
  // The picture and the link both wait until the worker has reported the member's storage.
  expect(readShownView(page)).toBe('Inside')
  expect(page.queryByRole('button', { name: /^Raft log entry 8 |Show the bytes/ })).toBeNull()
  await releaseStorage()
  await clickButton(page, 'Show the bytes')
  expect(within(getPanel(page)).getByRole('region', { name: /^Entry 8, / })).toBeVisible()

  await showDiskOf(page, 'n1')
  await showDiskOf(page, 'n2')
  expect(page.getByRole('toolbar', { name: /^Inside n2/ })).toBeInTheDocument()
  await clickButton(page, 'Close Details')
  await runLine(page, 'etcdctl put 颜色 red')
  await advanceTime(page, 1)
  await clickButton(page, /^Key 颜色/)
  await clickButton(page, 'Show the bytes')
  expect(page.getByRole('region', { name: 'The key space, a bbolt file' })).toBeVisible()
})

test('after one flipped byte, the restart fails with etcd’s CRC error, and the why-card explains it', async () => {
  const page = await openPage(SMALL_WAL)
  const { name } = readMemberInRole(page, 'follower')
  await showDiskOf(page, name)
  await page.user.selectOptions(getSelect(page, 'Record'), 'Entry 5, term 2 · committed and applied')
  const getCard = () => within(getPanel(page)).getByRole('region', { name: /^Entry 5, term 2/ })
  expect(getCard()).toHaveTextContent('the chain is valid')
  await clickButton(page, 'Flip a byte of entry 5', getPanel(page))
  expect(getCard()).toHaveTextContent('does not follow')
  expect(getPanel(page)).toHaveTextContent(/reading ends at byte \d+: walpb: crc mismatch/)
  await clickButton(page, `Crash ${name}`)
  await clickButton(page, `Restart ${name}`)
  expect(readStatuses(page)).toMatch(/exited with this error.*walpb: crc mismatch/)
  expect(page.getByRole('region', { name: 'Narration' })).toHaveTextContent('walpb: crc mismatch')
  await clickButton(page, /^why\?/i, getPanel(page))
  expect(page.getByRole('article')).toHaveTextContent('CRC')
})

test('Corrupt in a member’s card makes its next restart fail', async () => {
  const page = await openPage('#motion=reduced')
  const getNarration = () => page.getByRole('region', { name: 'Narration' })
  await chooseMemberAction(page, 'n1', 'Corrupt')
  expect(getNarration()).toHaveTextContent('A byte of n1’s WAL is corrupted.')
  await clickButton(page, 'Crash n1')
  await clickButton(page, 'Restart n1')
  expect(getNarration()).toHaveTextContent('n1 exits: its WAL is damaged.')
})

test('restoring a backup on every crashed member brings back the old value', async () => {
  const page = await openPage(SMALL_WAL)
  const click = (name: string) => clickButton(page, name, getPanel(page))
  await runLine(page, 'etcdctl put color red')
  await click('Save a backup')
  expect(page.getByText(/saved in backup\.db/)).toBeVisible()
  await runLine(page, 'etcdctl put color blue')
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await clickButton(page, `Crash ${name}`)
    await click('Restore from a backup')
    expect(within(getSelect(page, 'File')).getAllByRole('option', { name: 'db' })).toHaveLength(1)
  }
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await clickButton(page, `Restart ${name}`)
  }
  await runLine(page, 'wait until leader')
  expect((await runLine(page, 'etcdctl get color')).stdout).toBe('color\nred\n')
})

test('every fault button sends its fault, and each toggle can be switched off again', async () => {
  const page = await openPage(SMALL_WAL)
  await showDiskOf(page, 'n1')
  for (const [name, input, disclosure] of [
    ['Fill disk', { kind: 'disk-full', full: true }],
    ['Fill disk', { kind: 'disk-full', full: false }],
    ['Lying fsync', { kind: 'fsync-lies', lies: true }, 'More faults'],
    ['Lying fsync', { kind: 'fsync-lies', lies: false }, 'More faults'],
    ['Slow disk', { kind: 'slow-disk', micros: 100_000 }],
    ['Slow disk', { kind: 'slow-disk', micros: defaultAppClusterConfig(3).fsyncMs * 1000 }],
    ['Keep a copy', { kind: 'copy-dir', as: 'A' }],
    ['Torn write', { kind: 'torn-write' }, 'More faults'],
    ['Shut down', { kind: 'stop' }, 'More faults'],
    ['Wipe', { kind: 'wipe' }],
    ['Restore copy A', { kind: 'restore-dir', copy: 'A' }],
    ['Restart', { kind: 'restart' }],
  ] as const) {
    if (name.includes('copy')) await clickButton(page, name, getPanel(page))
    else await chooseMemberAction(page, 'n1', name, disclosure)
    expect(readInputs(page).at(-1), name).toMatchObject({ ...input, member: 'n1' })
    if (input.kind === 'stop') await advanceTime(page, 2)
  }
})

test('in an exercise without view tabs, the panel opens the WAL, and the button or a tab leads back', async () => {
  const page = await openPage('#exercise=disaster-recovery&motion=reduced')
  await clickTab(page, 'Disk')
  const name = 'Show the WAL on the stage'
  const expectCluster = (): void => {
    expect(page.getByRole('button', { name })).toHaveAttribute('aria-pressed', 'false')
    expect(readShownView(page)).toBeNull()
  }
  expectCluster()
  for (const goBack of [() => clickButton(page, name), () => clickTab(page, 'Cluster')]) {
    await clickButton(page, name)
    expect(readShownView(page)).toBe('WAL')
    await goBack()
    expectCluster()
  }
})

test('Download data dir refuses a wiped member, and says that the cluster’s zip lacks it', async () => {
  const page = await openPage(SMALL_WAL)
  await page.call((api) => api.act('crash n2'))
  await page.call((api) => api.act('wipe n2'))
  await showDiskOf(page, 'n2')
  await clickButton(page, 'n2 only')
  expect(readStatuses(page)).toContain('no data directory for n2')
  expect(page.downloads).toEqual([])
  await clickButton(page, 'All members')
  expect(getPanel(page)).toHaveTextContent('Left out, for lack of a data dir: n2.')
  expect(getPanel(page)).not.toHaveTextContent('--name n2')
})
