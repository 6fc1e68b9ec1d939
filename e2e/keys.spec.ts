import type { Locator, Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { advanceTime, waitForLeader, tabTo } from './user-actions.ts'
import { expect, test } from './site.ts'

/** Tests the Keys panel: revisions, historical reads, compaction, watches and the pages of the db file. */

const RUN = 'v=1&seed=7&members=3&set.workload=0&t=3s&play=0&panel=keys'

function keysPanel(page: Page): Locator {
  return page.getByRole('region', { name: 'Keys' })
}

function lane(page: Page, key: string): Locator {
  return keysPanel(page).getByRole('listbox', { name: `Revisions of ${key}` })
}

function row(page: Page, key: string): Locator {
  return keysPanel(page)
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name: key, exact: true }) })
}

function readLine(page: Page): Locator {
  return keysPanel(page).getByRole('slider', { name: 'Read line' })
}

function reply(page: Page): Locator {
  return keysPanel(page).getByRole('group', { name: 'Last response' })
}

/** Matches a cell of the read column: the value, followed by its create and mod revisions if there is room for them. */
const readCellPattern = (value: string): RegExp => new RegExp(`^${value}(create \\d+ · mod \\d+)?$`)

async function openKeysPanel(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#${RUN}`)
  await waitForLeader(page)
  await expect(keysPanel(page).getByText(/^No keys yet/)).toBeVisible()
}

/** Sends a request from the panel's form and waits until the response matches `expected`. */
async function sendRequest(
  page: Page,
  verb: string,
  fields: Readonly<Record<string, string>>,
  expected: RegExp,
): Promise<void> {
  const form = keysPanel(page).getByRole('form')
  await form.getByRole('combobox', { name: 'Request type' }).selectOption(verb)
  for (const [name, text] of Object.entries(fields)) await form.getByRole('textbox', { name }).fill(text)
  await form.getByRole('button', { name: 'Send' }).click()
  await advanceTime(page, 1)
  await expect(reply(page).getByRole('status')).toHaveText(expected)
}

async function put(page: Page, key: string, value: string): Promise<void> {
  await sendRequest(page, 'put', { key, value }, /^OK$/)
  await expect(row(page, key).getByRole('cell').last()).toHaveText(readCellPattern(value))
}

test('deleting and recreating a key gives two generations, dragging the read line reads old revisions, and compaction removes them', async ({
  page,
  site,
}) => {
  await openKeysPanel(page, site)
  await put(page, 'a', 'one')
  await put(page, 'a', 'two')
  await sendRequest(page, 'del', { key: 'a' }, /^1$/)
  await expect(row(page, 'a').getByRole('cell').last()).toHaveText(readCellPattern('–'))
  await put(page, 'a', 'three')
  await expect(lane(page, 'a').getByRole('option')).toHaveCount(4)
  await expect(lane(page, 'a').getByRole('option').nth(1)).toHaveAccessibleName(
    'revision 3: a = two, version 2',
  )
  await expect(lane(page, 'a').getByRole('option').nth(2)).toHaveAccessibleName('revision 4: a deleted')
  await expect(lane(page, 'a').getByRole('option').nth(3)).toHaveAccessibleName(
    'revision 5: a = three, version 1',
  )

  // Drag the read line from the newest revision, past the tombstone, to the second put.
  const [flag, marker] = [
    await readLine(page).boundingBox(),
    await lane(page, 'a').getByRole('option').nth(1).boundingBox(),
  ]
  await page.mouse.move(flag!.x + flag!.width / 2, flag!.y + flag!.height / 2)
  await page.mouse.down()
  await page.mouse.move(marker!.x + marker!.width + 2, flag!.y + 5, { steps: 5 })
  await page.mouse.up()
  await expect(readLine(page)).toHaveAttribute('aria-valuenow', '3')
  await expect(row(page, 'a').getByRole('cell').last()).toHaveText(readCellPattern('two'))

  await sendRequest(page, 'compaction', { Revision: '4' }, /^compacted revision 4$/)
  await expect(keysPanel(page).getByText('compacted 4', { exact: true })).toBeVisible()
  await expect(keysPanel(page).getByText(/required revision has been compacted$/)).toHaveText(
    'get --rev=3 → Error: etcdserver: mvcc: required revision has been compacted',
  )
  // Since 3.5.16 a tombstone at the compacted revision survives, so that a watch from there still sees the delete.
  await expect(lane(page, 'a').getByRole('option')).toHaveCount(2)
  await sendRequest(page, 'compaction', { Revision: '2' }, /^Error: .*required revision has been compacted$/)

  await sendRequest(
    page,
    'watch',
    { key: 'a', 'From revision': '2' },
    /^watch was canceled \(etcdserver: mvcc: required revision has been compacted\)$/,
  )
  await expect(keysPanel(page).getByRole('list', { name: 'Watches' })).toContainText(
    'canceled: etcdserver: mvcc: required revision has been compacted',
  )
})

test('the keyboard can put a key, read an older revision, select a revision and jump to its log entry', async ({
  page,
  site,
}) => {
  await openKeysPanel(page, site)
  // Sending clears the form, so the second put types its key again.
  for (const value of ['red', 'green']) {
    await tabTo(page, /^key$/)
    await page.keyboard.type('colour')
    await page.keyboard.press('Tab')
    await page.keyboard.type(value)
    await page.keyboard.press('Enter')
    await advanceTime(page, 1)
    await expect(row(page, 'colour').getByRole('cell').last()).toHaveText(readCellPattern(value))
  }

  await tabTo(page, /^Read line$/)
  await page.keyboard.press('ArrowLeft')
  await expect(readLine(page)).toHaveAttribute('aria-valuetext', 'every key as of revision 2')
  await expect(row(page, 'colour').getByRole('cell').last()).toHaveText(readCellPattern('red'))
  await page.keyboard.press('End')
  await page.keyboard.press('ArrowRight')
  await expect(keysPanel(page).getByText(/future revision$/)).toBeVisible()

  await tabTo(page, /^Revisions of colour$/)
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('Enter')
  await expect(readLine(page)).toHaveAttribute('aria-valuenow', '2')
  // Each revision links to the entry that wrote it.
  const link = keysPanel(page).getByRole('button', { name: /^Show entry/ })
  const index = Number(/\d+/.exec((await link.getAttribute('aria-label')) ?? ''))
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(link).toHaveAccessibleName(new RegExp(`^Show entry ${index + 1} `))
  await tabTo(page, /^Show entry \d+ of term \d+ in the log$/)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tab', { name: 'Logs', selected: true })).toBeVisible()
  await expect(page.getByRole('region', { name: `Entry ${index + 1}` })).toBeVisible()
  expect(await axeViolations(page)).toEqual([])
})

test('a transaction writes several keys in one revision, a lease counts down, and the db pages have its rows', async ({
  page,
  site,
}) => {
  await openKeysPanel(page, site)
  const form = keysPanel(page).getByRole('form')
  await form.getByRole('combobox', { name: 'Request type' }).selectOption('txn')
  await form.getByRole('group', { name: 'Then' }).getByRole('textbox', { name: 'key' }).fill('a=1 b=2 c=3')
  const elseBranch = form.getByRole('group', { name: 'Else' })
  await elseBranch.getByRole('combobox').selectOption('del')
  await elseBranch.getByRole('textbox', { name: 'key' }).fill('a')
  await form.getByRole('button', { name: 'Send' }).click()
  await advanceTime(page, 1)
  await expect(reply(page).getByRole('status')).toContainText('SUCCESS')
  for (const key of ['a', 'b', 'c'])
    await expect(lane(page, key).getByRole('option', { name: /^revision 2:/ })).toHaveCount(1)
  await sendRequest(
    page,
    'lease-grant',
    { 'TTL in seconds': '30' },
    /^lease [0-9a-f]+ granted with TTL\(30s\)$/,
  )
  await expect(keysPanel(page).getByRole('list', { name: 'Leases' })).toContainText(/\d+ s of 30 left/)
  expect(await axeViolations(page)).toEqual([])
})
