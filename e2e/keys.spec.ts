import type { Locator, Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { advanceTime, waitForLeader, tabTo } from './user-actions.ts'
import { expect, test } from './site.ts'

/** Tests the Keys panel: values, historical reads, compaction, watches, leases and its links to the close-ups. */

const RUN = 'v=1&seed=7&members=3&set.workload=0&t=3s&motion=reduced&panel=keys'

function keysPanel(page: Page): Locator {
  return page.getByRole('region', { name: 'Keys' })
}

function row(page: Page, key: string): Locator {
  return keysPanel(page)
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name: key, exact: true }) })
}

function readAt(page: Page): Locator {
  return keysPanel(page).getByRole('spinbutton', { name: 'Read at revision' })
}

function reply(page: Page): Locator {
  return keysPanel(page).getByRole('group', { name: 'Last response' })
}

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
  await expect(row(page, key).getByRole('cell')).toHaveText(value)
}

test('a recreated key starts at version 1, old revisions can be read, and compaction removes them', async ({
  page,
  site,
}) => {
  await openKeysPanel(page, site)
  await put(page, 'a', 'one')
  await put(page, 'a', 'two')
  await sendRequest(page, 'del', { key: 'a' }, /^1$/)
  await expect(row(page, 'a').getByRole('cell')).toHaveText('–')
  await put(page, 'a', 'three')
  await row(page, 'a').getByRole('radio').check()
  await expect(keysPanel(page)).toContainText('create_revision 5 · mod_revision 5 · version 1')
  await readAt(page).fill('4')
  await expect(keysPanel(page)).toContainText('deleted at revision 4 · version 0')
  await readAt(page).fill('3')
  await expect(row(page, 'a').getByRole('cell')).toHaveText('two')
  await expect(keysPanel(page)).toContainText('create_revision 2 · mod_revision 3 · version 2')

  await sendRequest(page, 'compaction', { Revision: '4' }, /^compacted revision 4$/)
  await expect(keysPanel(page).getByText(/required revision has been compacted$/)).toHaveText(
    'get --rev=3 → Error: etcdserver: mvcc: required revision has been compacted',
  )
  // Since 3.5.16 a tombstone at the compacted revision survives, so that a watch from there still sees the delete.
  await readAt(page).fill('4')
  await expect(keysPanel(page)).toContainText('deleted at revision 4')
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

test('the keyboard can put a key, read an older revision, select the key and jump to its log entry', async ({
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
    await expect(row(page, 'colour').getByRole('cell')).toHaveText(value)
  }

  await tabTo(page, /^Read at revision$/)
  await page.keyboard.type('4')
  await expect(keysPanel(page).getByText(/future revision$/)).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('ArrowDown')
  await expect(keysPanel(page).getByRole('columnheader', { name: 'value at revision 2' })).toBeVisible()
  await expect(row(page, 'colour').getByRole('cell')).toHaveText('red')

  await tabTo(page, /^colour$/)
  await page.keyboard.press('Space')
  // Each revision links to the entry that wrote it.
  const link = keysPanel(page).getByRole('button', { name: /^Show entry/ })
  const index = Number(/\d+/.exec((await link.getAttribute('aria-label')) ?? ''))
  await readAt(page).press('ArrowUp')
  await expect(link).toHaveAccessibleName(new RegExp(`^Show entry ${index + 1} `))
  await tabTo(page, /^Show entry \d+ of term \d+ in the log$/)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tab', { name: 'Logs', selected: true })).toBeVisible()
  await expect(page.getByRole('region', { name: `Entry ${index + 1}` })).toBeVisible()
  expect(await axeViolations(page)).toEqual([])
})

test('a transaction writes several keys in one revision, and a lease counts down', async ({ page, site }) => {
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
  await row(page, 'a').getByRole('radio').check()
  for (const detail of ['a = 1', 'b = 2', 'c = 3']) {
    await expect(keysPanel(page)).toContainText(`${detail}create_revision 2`)
    await page.keyboard.press('ArrowDown')
  }
  await sendRequest(
    page,
    'lease-grant',
    { 'TTL in seconds': '30' },
    /^lease [0-9a-f]+ granted with TTL\(30s\)$/,
  )
  await expect(keysPanel(page).getByRole('list', { name: 'Leases' })).toContainText(/\d+ s of 30 left/)
  expect(await axeViolations(page)).toEqual([])
})

test('a long list of keys scrolls with the wheel', async ({ page, site }) => {
  await openKeysPanel(page, site)
  await page.evaluate(async () => {
    for (let i = 10; i < 50; i++) await window.etcdscope!.act(`etcdctl put k${i} 1`)
  })
  await expect(row(page, 'k49')).toBeAttached()
  await expect(row(page, 'k49')).not.toBeInViewport()
  await row(page, 'k10').hover()
  await page.mouse.wheel(0, 5000)
  await expect(row(page, 'k49')).toBeInViewport()
})

test('in an exercise without view tabs, a panel opens a close-up, and the button or a tab leads back', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#exercise=dead-member&motion=reduced`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const tabs = page.getByRole('tablist').filter({ has: page.getByRole('tab', { name: 'Cluster' }) })
  await page.getByRole('tab', { name: 'Keys' }).click()
  const button = keysPanel(page).getByRole('button', { name: 'Show the revisions on the stage' })
  await expect(button).toHaveAttribute('aria-pressed', 'false')
  await expect(tabs).toHaveCount(0)
  for (const back of [button, tabs.getByRole('tab', { name: 'Cluster' })]) {
    await button.click()
    await expect(tabs.getByRole('tab', { name: /^Inside/, selected: true })).toBeVisible()
    await back.click()
    await expect(button).toHaveAttribute('aria-pressed', 'false')
    await expect(tabs).toHaveCount(0)
  }
})
