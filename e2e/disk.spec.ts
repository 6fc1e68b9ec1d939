import type { Locator, Page } from '@playwright/test'
import { unzipSync } from 'fflate'
import { readFileSync } from 'node:fs'

import { defaultAppClusterConfig } from '../src/model/recording/config.ts'
import { advanceTime, pausePlayback, tabTo } from './user-actions.ts'
import { expect, readLeaderName, test } from './site.ts'

/** Tests the Disk panel: WAL rotation, corrupted bytes, power loss, and the errors that etcd then reports. */

const SMALL_WAL_HASH =
  'v=1&seed=7&members=3&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2&panel=disk'

function diskPanel(page: Page): Locator {
  return page.getByRole('tabpanel', { name: 'Disk' })
}

function files(page: Page): Locator {
  return diskPanel(page)
    .getByRole('treeitem')
    .filter({ hasText: /\.wal|\.snap|\.tmp|db/ })
}

function records(page: Page): Locator {
  return diskPanel(page).getByRole('option')
}

/** Locates the preview of what would survive a power loss. */
function powerLossPreview(page: Page): Locator {
  return diskPanel(page).getByRole('region', { name: 'If it lost power now' })
}

async function showDiskOf(page: Page, name: string): Promise<void> {
  const picker = diskPanel(page).getByRole('group', { name: 'Disk to show' })
  await picker.getByRole('button', { name, exact: true }).click()
  await expect(diskPanel(page).getByRole('tree', { name: `Files of ${name}.etcd` })).toBeVisible()
}

test('a full WAL segment is cut, and the next one is named after its sequence number and first index', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&speed=10&play=0`)
  await expect(
    diskPanel(page).getByRole('treeitem', { name: /^0{16}-0{16}\.wal, .*being written/ }),
  ).toBeVisible()
  await page.keyboard.press('Space')
  const second = diskPanel(page).getByRole('treeitem', { name: /^0{15}1-0{14}[0-9a-f]{2}\.wal/ })
  await expect(second).toBeVisible({ timeout: 60_000 })
  await pausePlayback(page)
  await expect(diskPanel(page).getByRole('listbox')).not.toHaveCount(1)
  await expect(diskPanel(page).getByRole('treeitem', { name: /\.tmp, .*becomes segment/ })).toBeVisible()
})

test('the power-loss preview matches what the restart finds', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  const name = await readLeaderName(page)
  await showDiskOf(page, name)
  await expect(powerLossPreview(page)).toContainText(`If ${name} lost power now`)
  const previewText = (await powerLossPreview(page).textContent()) ?? ''
  const [, last, term] = /end with entry (\d+) of term (\d+)/.exec(previewText) ?? []
  expect(Number(last)).toBeGreaterThan(3)
  await diskPanel(page).getByRole('button', { name: 'Crash', exact: true }).click()
  await expect(powerLossPreview(page)).toContainText(`end with entry ${last} of term ${term}`)
  await diskPanel(page).getByRole('button', { name: 'Restart', exact: true }).click()
  await diskPanel(page).getByRole('button', { name: 'Show what startup reads' }).click()
  const replay = diskPanel(page).getByRole('region', { name: 'Replay' })
  await expect(replay).toContainText(/Read at 4\.\d+s: \d+ records/)
  await replay.getByRole('button', { name: 'Last record' }).click()
  await expect(replay.getByRole('status')).toContainText(`last entry ${last} of term ${term}`)
})

test('after one flipped byte, the restart fails with etcd’s CRC error, and the why-card explains it', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  const leader = await readLeaderName(page)
  const name = leader === 'n1' ? 'n2' : 'n1'
  await showDiskOf(page, name)
  await records(page)
    .filter({ has: page.locator('title', { hasText: /^Entry 5, / }) })
    .click()
  const card = diskPanel(page).getByRole('region', { name: /^Entry 5, term 2/ })
  await expect(card).toContainText('the chain is valid')
  await diskPanel(page).getByRole('button', { name: 'Flip a byte of entry 5' }).click()
  await expect(card).toContainText('does not follow')
  await expect(powerLossPreview(page)).toContainText('walpb: crc mismatch')
  await diskPanel(page).getByRole('button', { name: 'Crash', exact: true }).click()
  await diskPanel(page).getByRole('button', { name: 'Restart', exact: true }).click()
  await expect(
    diskPanel(page).getByRole('status').filter({ hasText: 'exited with this error' }),
  ).toContainText('walpb: crc mismatch')
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText('walpb: crc mismatch')
  await diskPanel(page).getByRole('button', { name: 'why?' }).click()
  await expect(page.getByRole('article')).toContainText('CRC')
})

test('the data dirs download as one zip file, along with the commands that boot them', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  await readLeaderName(page)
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

test('the keyboard can select a WAL record and inject a fault', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL_WAL_HASH}&t=4s&play=0`)
  await readLeaderName(page)
  await expect(files(page).first()).toBeVisible()
  const strip = diskPanel(page).getByRole('listbox').first()
  await strip.focus()
  await page.keyboard.press('End')
  const selectedLabel = (): Promise<string | null> =>
    diskPanel(page).getByRole('option', { selected: true }).getAttribute('aria-label')
  const newest = await selectedLabel()
  await page.keyboard.press('ArrowLeft')
  await expect.poll(selectedLabel).not.toBe(newest)
  await tabTo(page, /^Crash$/)
  await page.keyboard.press('Enter')
  await expect(diskPanel(page).getByRole('button', { name: 'Restart', exact: true })).toBeVisible()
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
    await expect(diskPanel(page).getByRole('treeitem', { name: /^db/ })).toBeVisible()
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
  const lastInput = (): Promise<unknown> => page.evaluate('etcdscope.recording().inputs.at(-1)?.input')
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
    await expect.poll(lastInput, name).toMatchObject({ ...input, member: 'n1' })
    if (input.kind === 'stop') await advanceTime(page, 2)
  }
})
