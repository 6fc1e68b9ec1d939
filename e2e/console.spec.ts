import type { Locator, Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { locatePlaybackControls, locateMemberButtons, waitForLeader, tap } from './user-actions.ts'
import { expect, test } from './site.ts'

const RUN = '#v=1&seed=12&set.workload=0'

const prompt = (page: Page): Locator => page.getByRole('textbox', { name: /^(Command line|Command input)$/ })
/** Locates the console item that contains `text`: the command line together with its output. */
const commandItem = (page: Page, text: string): Locator =>
  page.locator('[role=log] > ol > li').filter({ has: page.getByText(text, { exact: false }) })

/** Opens a paused cluster with a leader, and focuses the console. Each command plays until it ends. */
async function openConsole(page: Page, site: string): Promise<void> {
  await page.goto(`${site}${RUN}&t=3s&play=0&speed=1`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await waitForLeader(page)
  await page.keyboard.press('/')
  await expect(prompt(page)).toBeFocused()
}

async function type(page: Page, line: string): Promise<void> {
  await page.keyboard.insertText(line)
  await page.keyboard.press('Enter')
}

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.keyboard.press('Control+V')
}

test('the console runs commands, reads input, streams watches and follows the playhead, using only the keyboard', async ({
  page,
  site,
}) => {
  await openConsole(page, site)

  await test.step('put and get print the same output as etcdctl', async () => {
    await type(page, 'put tea green')
    await expect(commandItem(page, 'put tea green')).toContainText('OK')
    await type(page, 'get tea --consistency=l')
    await expect.poll(() => commandItem(page, 'get tea --consistency=l').innerText()).toContain('tea\ngreen')
    await type(page, 'etcdctl get tea -w json')
    await expect(commandItem(page, 'get tea -w json')).toContainText('"key":"dGVh"')
    await expect(commandItem(page, 'get tea -w json')).toContainText('"value":"Z3JlZW4="')
  })

  await test.step('a failed command shows its error message and exit code', async () => {
    await type(page, 'get tea --rev=99')
    const line = commandItem(page, 'get tea --rev=99')
    await expect(line).toContainText('Error: etcdserver: mvcc: required revision is a future revision')
    await expect(line).toContainText('exit 1')
    await type(page, 'brew tea')
    await expect(commandItem(page, 'brew tea')).toContainText('unknown command "brew" for "etcdctl"')
  })

  await test.step('an interactive transaction reads its input line by line', async () => {
    await type(page, 'txn -i')
    await expect(page.getByRole('textbox', { name: 'Command input' })).toBeFocused()
    for (const input of ['value("tea") = "green"', '', 'put tea black', '', '']) await type(page, input)
    await expect(commandItem(page, 'txn -i')).toContainText('SUCCESS')
    await expect(page.getByRole('textbox', { name: 'Command line' })).toBeFocused()
  })

  await test.step('a watch prints events as they arrive, and Ctrl-C stops it', async () => {
    await type(page, 'watch tea &')
    await type(page, 'put tea white')
    await expect(commandItem(page, 'watch tea &')).toContainText('PUT')
    await expect(commandItem(page, 'watch tea &')).toContainText('watching')
    await page.keyboard.press('Control+C')
    await expect(commandItem(page, 'watch tea &')).toContainText('exit 130')
  })

  await test.step('three pasted lines run in order', async () => {
    await paste(page, 'put cup one\nput cup two\nget cup --print-value-only\n')
    await expect(commandItem(page, 'get cup --print-value-only')).toContainText('two')
  })

  await test.step('the arrow keys recall history, and Tab completes a command', async () => {
    await page.keyboard.press('ArrowUp')
    await expect(prompt(page)).toHaveValue('get cup --print-value-only')
    await page.keyboard.press('ArrowUp')
    await expect(prompt(page)).toHaveValue('put cup two')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('ArrowDown')
    await expect(prompt(page)).toHaveValue('')
    await page.keyboard.insertText('compa')
    await page.keyboard.press('Tab')
    await expect(prompt(page)).toHaveValue('compaction ')
    await page.keyboard.press('Control+C')
    await expect(prompt(page)).toHaveValue('')
  })

  await test.step('playback pauses after the last command, and a queued command shows that it is waiting', async () => {
    await expect(
      locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true }),
    ).toBeVisible()
    await type(page, 'watch a')
    await type(page, 'put a 2')
    await expect(commandItem(page, 'put a 2')).toContainText('waiting for the command above')
    await page.keyboard.press('Control+C')
    await expect(commandItem(page, 'put a 2')).toContainText('OK')
  })

  await test.step('selecting a command seeks to its start and hides later commands', async () => {
    const all = await page.locator('[role=log] > ol > li').count()
    await page.keyboard.press('Escape')
    await expect(prompt(page)).not.toBeFocused()
    const line = page.getByRole('button', { name: 'put tea green: trace it through the cluster' })
    await line.focus()
    await page.keyboard.press('Enter')
    await expect(
      locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true }),
    ).toBeVisible()
    await expect(page.locator('[role=log] > ol > li')).toHaveCount(1)
    expect(all).toBeGreaterThan(8)
    await expect(commandItem(page, 'put tea green').first()).toContainText('waiting')
    const lifecycle = page.getByRole('list', { name: 'Trace of put tea green' })
    await expect(lifecycle.getByRole('button', { name: /quorum/ })).toBeVisible()
    await lifecycle.getByRole('button', { name: /gets the response/ }).focus()
    await page.keyboard.press('Enter')
    await expect(commandItem(page, 'put tea green').first()).toContainText('OK')
  })

  await test.step('a new command discards the later history, and undo removes the command', async () => {
    await page.keyboard.press('/')
    await expect(prompt(page)).toBeFocused()
    await type(page, 'get tea')
    await expect(commandItem(page, 'get tea')).toContainText('green')
    await expect(page.locator('[role=log] > ol > li')).toHaveCount(2)
    await page.keyboard.press('Escape')
    await page.keyboard.press('Control+Z')
    await expect(page.locator('[role=log] > ol > li')).toHaveCount(1)
  })
  expect(await axeViolations(page)).toEqual([])
})

test.describe('by touch on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a command can be entered, run, interrupted and inspected by touch', async ({ page, site }) => {
    await page.goto(`${site}${RUN}&t=3s&play=0&speed=1&panel=console`)
    await waitForLeader(page)
    await tap(prompt(page))
    await prompt(page).fill('watch tea &')
    await tap(page.getByRole('button', { name: 'Run', exact: true }))
    await expect(commandItem(page, 'watch tea &')).toContainText('watching')
    await prompt(page).fill('put tea green')
    await tap(page.getByRole('button', { name: 'Run', exact: true }))
    await expect(commandItem(page, 'watch tea &')).toContainText('PUT')
    await tap(page.getByRole('button', { name: 'Ctrl-C: interrupt watch tea &' }))
    await expect(commandItem(page, 'watch tea &')).toContainText('exit 130')
    await page.evaluate('etcdscope.pause()')
    await tap(page.getByRole('button', { name: 'put tea green: trace it through the cluster' }))
    await tap(
      page.getByRole('list', { name: 'Trace of put tea green' }).getByRole('button', { name: /committed/ }),
    )
    await expect(page.getByRole('list', { name: 'Trace of put tea green' })).toBeVisible()
    expect(await axeViolations(page)).toEqual([])
  })
})
