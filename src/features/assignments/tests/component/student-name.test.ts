import { expect, test } from 'vitest'

import { openPage, type Page } from '../../../../../tests/support/page/open-page.ts'
import {
  advanceTime,
  clickButton,
  clickTab,
  fill,
  readInputs,
  runLine,
} from '../../../../../tests/support/page/user-actions.ts'
import { parseHashParams } from '../../../../base/hash-params.ts'
import { compressTextForUrl } from '../../../../model/recording/text-link.ts'

const STILL = { reducedMotion: true }
const ASSIGNMENT = `#story=${compressTextForUrl('# Down\n\n~~~lab\ncrash n2\nwait 1s\ngoal n2 is up\n~~~\n\nGo.\n')}`
const UNSOLVED = 'Copy a link to hand it in unsolved'
const SOLVED = 'Copy submission link'

const getName = (page: Page) => page.getByLabelText('Your name')

async function copyName(page: Page, button: string): Promise<string | null> {
  await clickButton(page, button)
  return parseHashParams(await page.readClipboard()).get('by')
}

async function begin(page: Page): Promise<void> {
  await clickButton(page, 'Begin')
  await page.call((api) => api.pause())
  await clickTab(page, 'Task')
}

async function solve(page: Page): Promise<void> {
  await runLine(page, 'restart n2')
  await advanceTime(page, 1)
}

test('a submission needs a name, which outlasts a reload, but not the attempt', async () => {
  const page = await openPage(ASSIGNMENT, STILL)
  await begin(page)
  await fill(page, getName(page), '  ')
  expect(page.getByRole('button', { name: UNSOLVED })).toBeDisabled()
  await fill(page, getName(page), "Ala' (李).")
  await page.runFor(1000)
  await page.reload()
  expect(await copyName(page, UNSOLVED)).toBe("Ala' (李).")
  await solve(page)
  await page.reload()
  expect(await copyName(page, SOLVED)).toBe("Ala' (李).")

  await clickButton(page, 'Try it again')
  await page.runFor(1000)
  expect(page.hash).not.toContain('by=')
  await solve(page)
  expect(getName(page)).toHaveValue('')
  expect(page.getByRole('button', { name: SOLVED })).toBeDisabled()
  await fill(page, getName(page), 'Bo')
  expect(await copyName(page, SOLVED)).toBe('Bo')

  await page.goto(ASSIGNMENT)
  await begin(page)
  expect(getName(page)).toHaveValue('')
})

test('the class link asks each student for a name, and a reload keeps the attempt and the way to hand it in', async () => {
  const link = '#v=1&page=logs&class=877229&variant=2'
  const page = await openPage(link, STILL)
  for (const name of ['Bob Builder', 'Cy Young']) {
    expect(getName(page)).toHaveValue('')
    expect(getName(page)).toHaveAttribute('autocomplete', 'off')
    await page.user.type(getName(page), name)
    await clickButton(page, 'Get my table')
    await clickButton(page, 'Begin')
    await clickButton(page, 'Campaign b')
    await page.runFor(1000)
    await page.reload()
    expect(readInputs(page)).toMatchObject([{ kind: 'campaign' }])
    expect(await copyName(page, UNSOLVED)).toBe(name)
    await page.goto(link)
  }
})
