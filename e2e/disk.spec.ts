import type { Locator, Page } from '@playwright/test'
import { unzipSync } from 'fflate'
import { readFileSync } from 'node:fs'

import { readLastInput, tabTo } from './user-actions.ts'
import { expect, readLeaderName, test } from './site.ts'

/** Tests the Disk panel's download and its tab order. Its logic is in `tests/component/disk.test.ts`. */

const SMALL_WAL_HASH =
  'v=1&seed=7&members=3&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2&panel=disk&motion=reduced'

function diskPanel(page: Page): Locator {
  return page.getByRole('tabpanel', { name: 'Disk' })
}

function recordSelect(page: Page): Locator {
  return diskPanel(page).getByRole('combobox', { name: 'Record' })
}

function records(page: Page): Locator {
  return recordSelect(page).getByRole('option', { name: / · / })
}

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

  await test.step('an arrow key moves a slider, and not the playhead', async () => {
    await diskPanel(page)
      .getByRole('slider', { name: /max-wals/ })
      .press('ArrowLeft')
    await expect.poll(() => readLastInput(page)).toEqual({ kind: 'limit', setting: 'maxWals', value: 1 })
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
    await tabTo(page, /^Flip a byte/)
    await page.keyboard.press('Enter')
    await expect.poll(() => readLastInput(page)).toMatchObject({ kind: 'flip-byte' })
  })
})
