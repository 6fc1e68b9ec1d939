import type { Locator, Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import {
  locateMemberButtons,
  locateMemberButton,
  openPanel,
  pausePlayback,
  waitForLeader,
  tap,
} from './user-actions.ts'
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

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.keyboard.press('Control+V')
}

test('the console takes pasted lines, Tab and Ctrl-C from a real keyboard, and is accessible', async ({
  page,
  site,
}) => {
  await openConsole(page, site)
  await paste(page, 'put cup two\nget cup --print-value-only\n')
  await expect(commandItem(page, 'get cup --print-value-only')).toContainText('two')
  await page.keyboard.insertText('compa')
  await page.keyboard.press('Tab')
  await expect(prompt(page)).toHaveValue('compaction ')
  await page.keyboard.press('Control+C')
  await expect(prompt(page)).toHaveValue('')
  expect(await axeViolations(page)).toEqual([])
})

test('a tutorial’s session runs when it is pasted, and its JSON wraps', async ({ page, site }) => {
  await openConsole(page, site)
  await paste(page, '$ etcdctl put color red\n$ etcdctl get color -w json\n')
  const output = commandItem(page, 'get color -w json').locator('pre')
  await expect(output).toContainText('"mod_revision"')
  expect(await output.evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0)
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

  test('an exercise’s console shows the reply to each command, even after scrolling up', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#exercise=disaster-recovery&motion=reduced`)
    await expect(page.getByRole('button', { name: 'Hint', exact: true })).toBeEnabled()
    for (const command of ['help', 'version']) {
      await prompt(page).fill(`etcdctl ${command}`)
      await prompt(page).press('Enter')
      await expect(commandItem(page, `etcdctl ${command}`).locator('pre')).toBeInViewport()
      await page.getByRole('log').evaluate((log) => log.parentElement?.scrollTo(0, 0))
    }
    expect(await page.getByRole('log').evaluate((log) => log.parentElement?.clientHeight)).toBeGreaterThan(
      100,
    )
  })

  test('the console’s buttons do not overlap while a command is pending', async ({ page, site }) => {
    // At this speed, the command cannot time out before the test pauses it.
    await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&speed=0.01&motion=reduced`)
    const leader = await waitForLeader(page)
    await tap(locateMemberButton(page, leader))
    await tap(page.getByRole('button', { name: 'Isolate', exact: true }))
    await openPanel(page, 'Console')
    await page.getByRole('textbox').fill('put fruit mango')
    await tap(page.getByRole('button', { name: 'Run', exact: true }))
    await expect(page.getByText(/^waiting, /)).toBeVisible()
    await pausePlayback(page)
    const stop = page.getByRole('button', { name: 'Ctrl-C', exact: true })
    await expect(stop).toBeInViewport()
    const keys = await stop.locator('xpath=..').getByRole('button').all()
    let right = -Infinity
    for (const key of keys) {
      const textBounds = await key.evaluate((button) => {
        const range = document.createRange()
        range.selectNodeContents(button)
        const { left, right } = range.getBoundingClientRect()
        return { left, right }
      })
      expect(textBounds.left).toBeGreaterThan(right)
      right = textBounds.right
    }
  })
})
