import type { Locator, Page } from '@playwright/test'
import { unzipSync } from 'fflate'
import { readFileSync } from 'node:fs'

import { defaultAppClusterConfig } from '../src/model/recording/config.ts'
import { advanceTime, readLastInput, tabTo, locateShownView, chooseFromMenu } from './user-actions.ts'
import { expect, readLeaderName, test } from './site.ts'
import { holdHttpRequests } from './hold-requests.ts'

/** Tests the Disk panel: WAL rotation, limits, corrupted bytes, the errors that etcd then reports, and *Show the bytes*. */

const SMALL_WAL_HASH =
  'v=1&seed=7&members=3&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2&panel=disk&motion=reduced'

function diskPanel(page: Page): Locator {
  return page.getByRole('tabpanel', { name: 'Disk' })
}

function fileSelect(page: Page): Locator {
  return diskPanel(page).getByRole('combobox', { name: 'File' })
}

function recordSelect(page: Page): Locator {
  return diskPanel(page).getByRole('combobox', { name: 'Record' })
}

function records(page: Page): Locator {
  return recordSelect(page).getByRole('option', { name: / · / })
}

async function showDiskOf(page: Page, name: string): Promise<void> {
  const picker = diskPanel(page).getByRole('group', { name: 'Disk to show' })
  await picker.getByRole('button', { name, exact: true }).click()
  await expect(diskPanel(page).getByRole('button', { name: `${name} only` })).toBeVisible()
}

test('a smaller segment size applies from now on, can be undone, and each file can be opened', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  const [first, second] = [/0{16}-0{16}\.wal$/, /0{15}1-0{14}[0-9a-f]{2}\.wal$/]
  await expect(fileSelect(page)).toHaveValue(first)
  await expect(diskPanel(page).getByText(/ of 2,048 B · being written$/)).toBeVisible()
  const count = await records(page).count()
  const slider = diskPanel(page).getByRole('slider', { name: /segment size/ })
  await slider.press('ArrowLeft')
  await expect(slider).toHaveAttribute('aria-valuetext', '1,024 B')
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText(
    'Real etcd would need a rebuild',
  )
  await expect(fileSelect(page)).toHaveValue(first)
  await expect(records(page)).toHaveCount(count)
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect(slider).toHaveAttribute('aria-valuetext', '2,048 B')

  for (const [name, setting, value] of [
    [/snapshot-count/, 'snapshotCount', 10],
    [/max-wals/, 'maxWals', 1],
    [/segment size/, 'walSegmentBytes', 1024],
  ] as const) {
    await diskPanel(page).getByRole('slider', { name }).press('ArrowLeft')
    await expect.poll(() => readLastInput(page)).toEqual({ kind: 'limit', setting, value })
  }
  await advanceTime(page, 3)
  await expect(fileSelect(page)).toHaveValue(second)
  await fileSelect(page).selectOption('member/wal/0000000000000000-0000000000000000.wal')
  await expect(records(page).first()).toBeAttached()
  await fileSelect(page).selectOption('member/snap/db')
  await expect(diskPanel(page).getByRole('region', { name: 'The key space, a bbolt file' })).toBeVisible()
  await expect(records(page)).toHaveCount(0)
})

test('Show the bytes opens the newest record or the selection, and the panels follow the opened member', async ({
  page,
  site,
}) => {
  const link = page.getByRole('button', { name: 'Show the bytes' })
  await page.goto(`${site}#seed=7&members=3&set.workload=0&t=9s&motion=reduced`)
  await readLeaderName(page)
  await expect(link).toHaveCount(0)
  const releaseStorage = await holdHttpRequests(page, /worker\/demo-/)
  await chooseFromMenu(page, 'More views', 'Overview')
  // The picture and the link both wait until the worker has reported the member's storage.
  await expect(locateShownView(page)).toHaveText('Overview')
  await expect(page.getByRole('button', { name: /^Raft log entry 8 / })).toHaveCount(0)
  await expect(link).toHaveCount(0)
  releaseStorage()
  await link.click()
  await expect(diskPanel(page).getByRole('region', { name: /^Entry 8, / })).toBeVisible()

  await showDiskOf(page, 'n1')
  await showDiskOf(page, 'n2')
  await expect(page.getByRole('toolbar', { name: 'Inside n2' })).toBeAttached()
  await page.getByRole('button', { name: 'Close Details' }).click()
  await page.evaluate('etcdscope.act("etcdctl put 颜色 red")')
  await advanceTime(page, 1)
  await page.getByRole('button', { name: 'Key 颜色' }).press('Enter')
  await link.click()
  await expect(diskPanel(page).getByRole('region', { name: 'The key space, a bbolt file' })).toBeVisible()
})

test('after one flipped byte, the restart fails with etcd’s CRC error, and the why-card explains it', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  const leader = await readLeaderName(page)
  const name = leader === 'n1' ? 'n2' : 'n1'
  await showDiskOf(page, name)
  await recordSelect(page).selectOption({ label: 'Entry 5, term 2 · committed and applied' })
  const card = diskPanel(page).getByRole('region', { name: /^Entry 5, term 2/ })
  await expect(card).toContainText('the chain is valid')
  await diskPanel(page).getByRole('button', { name: 'Flip a byte of entry 5' }).click()
  await expect(card).toContainText('does not follow')
  await expect(diskPanel(page).getByText(/^reading ends at byte \d+: walpb: crc mismatch/)).toBeVisible()
  await diskPanel(page).getByRole('button', { name: 'Crash', exact: true }).click()
  await diskPanel(page).getByRole('button', { name: 'Restart', exact: true }).click()
  await expect(
    diskPanel(page).getByRole('status').filter({ hasText: 'exited with this error' }),
  ).toContainText('walpb: crc mismatch')
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText('walpb: crc mismatch')
  await diskPanel(page).getByRole('button', { name: 'why?' }).click()
  await expect(page.getByRole('article')).toContainText('CRC')
})

test('the files can be downloaded, and browsed by keyboard', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  await readLeaderName(page)

  await test.step('the data dirs download as one zip file, along with the commands that boot them', async () => {
    const downloadPromise = page.waitForEvent('download')
    await diskPanel(page).getByRole('button', { name: 'All members' }).click()
    const download = await downloadPromise
    expect(download.suggestedFilename()).toMatch(/^etcd-cluster-4\.000s\.zip$/)
    const zip = unzipSync(readFileSync(await download.path()))
    const dirs = new Set(Object.keys(zip).map((path) => path.split('/')[0]))
    expect([...dirs].sort()).toEqual(['n1', 'n2', 'n3'])
    expect(Object.keys(zip).some((path) => /^n1\/member\/wal\/0{16}-0{16}\.wal$/.test(path))).toBe(true)
    await expect(diskPanel(page).getByRole('status')).toContainText('etcd --name n1 --data-dir n1')
  })

  await test.step('the keyboard can select a WAL record and inject a fault', async () => {
    await expect(records(page).first()).toBeAttached()
    const offsetOf = (position: number) => records(page).nth(position).getAttribute('value')
    await tabTo(page, /^Previous record$/)
    for (const position of [-1, -2]) {
      await page.keyboard.press('Enter')
      await expect(recordSelect(page)).toHaveValue((await offsetOf(position)) ?? 'a record')
    }
    await tabTo(page, /^Next record$/)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('button', { name: 'Next record' })).toBeDisabled()
    await expect(diskPanel(page).getByRole('group', { name: 'Bytes' })).toBeVisible()
    await tabTo(page, /^Crash$/)
    await page.keyboard.press('Enter')
    await expect(diskPanel(page).getByRole('button', { name: 'Restart', exact: true })).toBeVisible()
  })
})

test('restoring a backup on every crashed member brings back the old value', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  await readLeaderName(page)
  const press = (name: string): Promise<void> =>
    diskPanel(page).getByRole('button', { name, exact: true }).click()
  const runCommand = (line: string): Promise<{ readonly stdout: string }> =>
    page.evaluate(
      (text) =>
        (
          window as unknown as { etcdscope: { act(line: string): Promise<{ stdout: string }> } }
        ).etcdscope.act(text),
      line,
    )
  await runCommand('etcdctl put color red')
  await press('Save a backup')
  await expect(page.getByText('saved in backup.db')).toBeVisible()
  await runCommand('etcdctl put color blue')
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await press('Crash')
    await press('Restore from a backup')
    await expect(fileSelect(page).getByRole('option', { name: 'db', exact: true })).toHaveCount(1)
  }
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await press('Restart')
  }
  await runCommand('wait until leader')
  expect((await runCommand('etcdctl get color')).stdout).toBe('color\nred\n')
})

test('every fault button sends its fault, and each toggle can be switched off again', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  await showDiskOf(page, 'n1')
  const faults = diskPanel(page).getByRole('group', { name: 'Faults' })
  for (const [name, input] of [
    ['Disk full', { kind: 'disk-full', full: true }],
    ['Free space', { kind: 'disk-full', full: false }],
    ['Let fsync lie', { kind: 'fsync-lies', lies: true }],
    ['Honest fsync', { kind: 'fsync-lies', lies: false }],
    ['Slow disk', { kind: 'slow-disk', micros: 200_000 }],
    ['Normal disk', { kind: 'slow-disk', micros: defaultAppClusterConfig(3).fsyncMs * 1000 }],
    ['Keep a copy', { kind: 'copy-dir', as: 'A' }],
    ['Torn write', { kind: 'torn-write' }],
    ['Stop cleanly', { kind: 'stop' }],
    ['Wipe data dir', { kind: 'wipe' }],
    ['Restore copy A', { kind: 'restore-dir', copy: 'A' }],
    ['Restart', { kind: 'restart' }],
  ] as const) {
    await faults.getByRole('button', { name, exact: true }).click()
    await expect.poll(() => readLastInput(page), name).toMatchObject({ ...input, member: 'n1' })
    if (input.kind === 'stop') await advanceTime(page, 2)
  }
})

test('in an exercise without view tabs, the panel opens the WAL, and the button or a tab leads back', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#exercise=dead-member&motion=reduced`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const tabs = page.getByRole('tablist', { name: 'View' })
  await page.getByRole('tab', { name: 'Disk' }).click()
  const button = page.getByRole('button', { name: 'Show the WAL on the stage' })
  await expect(button).toHaveAttribute('aria-pressed', 'false')
  await expect(locateShownView(page)).toHaveCount(0)
  for (const back of [button, tabs.getByRole('tab', { name: 'Cluster' })]) {
    await button.click()
    await expect(locateShownView(page)).toHaveText('WAL')
    await back.click()
    await expect(button).toHaveAttribute('aria-pressed', 'false')
    await expect(locateShownView(page)).toHaveCount(0)
  }
})
