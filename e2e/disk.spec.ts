import type { Locator, Page } from '@playwright/test'
import { unzipSync } from 'fflate'
import { readFileSync } from 'node:fs'

import { pageConfig } from '../src/model/recording/config.ts'
import { advance, pause, tabTo } from './hands.ts'
import { expect, leaderOf, test } from './site.ts'

/** A member's disk on the page: the log is cut, bytes rot, power fails, and what etcd then says. */

const SMALL = 'v=1&seed=7&members=3&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2&lens=disk'

function lens(page: Page): Locator {
  return page.getByRole('tabpanel', { name: 'Disk' })
}

function files(page: Page): Locator {
  return lens(page)
    .getByRole('treeitem')
    .filter({ hasText: /\.wal|\.snap|\.tmp|db/ })
}

function records(page: Page): Locator {
  return lens(page).getByRole('option')
}

/** What the reader is told would be left. */
function power(page: Page): Locator {
  return lens(page).getByRole('region', { name: 'If it lost power now' })
}

async function showDiskOf(page: Page, name: string): Promise<void> {
  const picker = lens(page).getByRole('group', { name: 'Whose disk' })
  await picker.getByRole('button', { name, exact: true }).click()
  await expect(lens(page).getByRole('tree', { name: `Files of ${name}.etcd` })).toBeVisible()
}

test('a segment that is full is cut, and the next one takes its name from what follows', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL}&speed=10&play=0`)
  await expect(lens(page).getByRole('treeitem', { name: /^0{16}-0{16}\.wal, .*being written/ })).toBeVisible()
  await page.keyboard.press('Space')
  const second = lens(page).getByRole('treeitem', { name: /^0{15}1-0{14}[0-9a-f]{2}\.wal/ })
  await expect(second).toBeVisible({ timeout: 60_000 })
  await pause(page)
  await expect(lens(page).getByRole('listbox')).not.toHaveCount(1)
  await expect(lens(page).getByRole('treeitem', { name: /\.tmp, .*becomes segment/ })).toBeVisible()
})

test('what it says would be left after a power loss is what the restart finds', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  const name = await leaderOf(page)
  await showDiskOf(page, name)
  await expect(power(page)).toContainText(`If ${name} lost power now`)
  const told = (await power(page).textContent()) ?? ''
  const [, last, term] = /end with entry (\d+) of term (\d+)/.exec(told) ?? []
  expect(Number(last)).toBeGreaterThan(3)
  await lens(page).getByRole('button', { name: 'Crash', exact: true }).click()
  await expect(power(page)).toContainText(`end with entry ${last} of term ${term}`)
  await lens(page).getByRole('button', { name: 'Restart', exact: true }).click()
  await lens(page).getByRole('button', { name: 'Show what a start reads' }).click()
  const replay = lens(page).getByRole('region', { name: 'Replay' })
  await expect(replay).toContainText(/Read at 4\.\d+s: \d+ records/)
  await replay.getByRole('button', { name: 'Last record' }).click()
  await expect(replay.getByRole('status')).toContainText(`last entry ${last} of term ${term}`)
})

test('one wrong byte, and the next start ends with etcd’s own line; the card says why', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  const leader = await leaderOf(page)
  const name = leader === 'n1' ? 'n2' : 'n1'
  await showDiskOf(page, name)
  await records(page)
    .filter({ has: page.locator('title', { hasText: /^Entry 5, / }) })
    .click()
  const card = lens(page).getByRole('region', { name: /^Entry 5, term 2/ })
  await expect(card).toContainText('the chain holds')
  await lens(page).getByRole('button', { name: 'Flip a byte of entry 5' }).click()
  await expect(card).toContainText('does not follow')
  await expect(power(page)).toContainText('walpb: crc mismatch')
  await lens(page).getByRole('button', { name: 'Crash', exact: true }).click()
  await lens(page).getByRole('button', { name: 'Restart', exact: true }).click()
  await expect(lens(page).getByRole('status').filter({ hasText: 'died with this line' })).toContainText(
    'walpb: crc mismatch',
  )
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText('walpb: crc mismatch')
  await lens(page).getByRole('button', { name: 'why?' }).click()
  await expect(page.getByRole('article')).toContainText('CRC')
})

test('the data dirs are downloaded as one zip, with the lines that boot them', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  await leaderOf(page)
  const coming = page.waitForEvent('download')
  await lens(page).getByRole('button', { name: 'Of all members' }).click()
  const download = await coming
  expect(download.suggestedFilename()).toMatch(/^etcd-cluster-4\.000s\.zip$/)
  const zip = unzipSync(readFileSync(await download.path()))
  const dirs = new Set(Object.keys(zip).map((path) => path.split('/')[0]))
  expect([...dirs].sort()).toEqual(['n1', 'n2', 'n3'])
  expect(Object.keys(zip).some((path) => /^n1\/member\/wal\/0{16}-0{16}\.wal$/.test(path))).toBe(true)
  await expect(lens(page).getByRole('status')).toContainText('etcd --name n1 --data-dir n1')
})

test('by keyboard: a file, a record, a fault', async ({ page, site }) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  await leaderOf(page)
  await expect(files(page).first()).toBeVisible()
  const strip = lens(page).getByRole('listbox').first()
  await strip.focus()
  await page.keyboard.press('End')
  const chosen = (): Promise<string | null> =>
    lens(page).getByRole('option', { selected: true }).getAttribute('aria-label')
  const newest = await chosen()
  await page.keyboard.press('ArrowLeft')
  await expect.poll(chosen).not.toBe(newest)
  await tabTo(page, /^Crash$/)
  await page.keyboard.press('Enter')
  await expect(lens(page).getByRole('button', { name: 'Restart', exact: true })).toBeVisible()
})

test('a restore drill by pointer: every member crashes and gets the backup, and the old key is read', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  await leaderOf(page)
  const press = (name: string): Promise<void> => lens(page).getByRole('button', { name, exact: true }).click()
  const ask = (line: string): Promise<{ readonly stdout: string }> =>
    page.evaluate(
      (text) =>
        (
          window as unknown as { etcdscope: { act(line: string): Promise<{ stdout: string }> } }
        ).etcdscope.act(text),
      line,
    )
  await ask('etcdctl put color red')
  await press('Save a backup')
  await expect(page.getByText('saved in backup.db')).toBeVisible()
  await ask('etcdctl put color blue')
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await press('Crash')
    await press('Restore from a backup')
    await expect(lens(page).getByRole('treeitem', { name: /^db/ })).toBeVisible()
  }
  for (const name of ['n1', 'n2', 'n3']) {
    await showDiskOf(page, name)
    await press('Restart')
  }
  await ask('wait until leader')
  expect((await ask('etcdctl get color')).stdout).toBe('color\nred\n')
})

test('every fault button sends its fault, and each toggle can be switched off again', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${SMALL}&t=4s&play=0`)
  await showDiskOf(page, 'n1')
  const faults = lens(page).getByRole('group', { name: 'Faults' })
  const lastInput = (): Promise<unknown> => page.evaluate('etcdscope.recording().inputs.at(-1)?.input')
  for (const [name, input] of [
    ['Disk full', { kind: 'disk-full', full: true }],
    ['Make room', { kind: 'disk-full', full: false }],
    ['Let fsync lie', { kind: 'fsync-lies', lies: true }],
    ['Honest fsync', { kind: 'fsync-lies', lies: false }],
    ['Slow disk', { kind: 'slow-disk', micros: 200_000 }],
    ['Normal disk', { kind: 'slow-disk', micros: pageConfig(3).fsyncMs * 1000 }],
    ['Keep a copy', { kind: 'copy-dir', as: 'A' }],
    ['Torn write', { kind: 'torn-write' }],
    ['Stop cleanly', { kind: 'stop' }],
    ['Wipe the dir', { kind: 'wipe' }],
    ['Put copy A back', { kind: 'put-back', copy: 'A' }],
    ['Restart', { kind: 'restart' }],
  ] as const) {
    await faults.getByRole('button', { name, exact: true }).click()
    await expect.poll(lastInput, name).toMatchObject({ ...input, member: 'n1' })
    if (input.kind === 'stop') await advance(page, 2)
  }
})
