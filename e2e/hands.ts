import { expect, type Locator, type Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/element/api.d.ts'
import { traceHashOf, type test } from './site.ts'

/** What a reader's hand does and what their eye reads, by role and name only. */

export interface MemberFacts {
  readonly name: string
  readonly role: string
  readonly term: number
  readonly log: number
  readonly commit: number
}

const MEMBER = '(leader|follower|candidate|pre-candidate|learner|down|paused|removed|not started)'

export function member(page: Page, name: string): Locator {
  return page.getByRole('button', { name: new RegExp(`^${name}, ${MEMBER}`) })
}

export function members(page: Page): Locator {
  return page.getByRole('button', { name: new RegExp(`^n\\d, ${MEMBER}`) })
}

/** What the members' buttons say of themselves, in order. */
export async function factsOf(page: Page): Promise<readonly MemberFacts[]> {
  const names = await members(page).evaluateAll((buttons) =>
    buttons.map((button) => button.getAttribute('aria-label') ?? ''),
  )
  return names.map((text) => ({
    name: text.slice(0, text.indexOf(',')),
    role: new RegExp(MEMBER).exec(text)?.[0] ?? '',
    term: Number(/term (\d+)/.exec(text)?.[1] ?? Number.NaN),
    log: Number(/log to (\d+)/.exec(text)?.[1] ?? Number.NaN),
    commit: Number(/commit (\d+)/.exec(text)?.[1] ?? Number.NaN),
  }))
}

/** The running leaders, highest term first. */
export async function leadersOf(page: Page): Promise<readonly MemberFacts[]> {
  return (await factsOf(page)).filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)
}

/** Waits until some member but `not` leads, and answers with its name. */
export async function newLeader(page: Page, not: readonly string[] = []): Promise<string> {
  let found: string | undefined
  await expect
    .poll(async () => {
      found = (await leadersOf(page)).find(({ name }) => !not.includes(name))?.name
      return found ?? ''
    })
    .not.toBe('')
  return found!
}

/** The speed is chosen beside the tape, which is unfolded for it. */
export async function setSpeed(page: Page, label: string): Promise<void> {
  const folded = page.getByRole('button', { name: 'Tape', expanded: false })
  if (await folded.isVisible()) await folded.click()
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label })
}

/** The deck: the stage has a tool *Pause* of its own. */
export function deck(page: Page): Locator {
  return page.getByRole('group', { name: 'Playback' })
}

/** Pauses a page that plays; one that stands already stays. */
export async function pause(page: Page): Promise<void> {
  await expect(deck(page).getByRole('button', { name: /^(Play|Pause)$/ })).toBeVisible()
  const button = deck(page).getByRole('button', { name: 'Pause', exact: true })
  if (await button.isVisible()) await button.click()
}

/**
 * Moves a paused cluster forward by `seconds` of virtual time. Prefer this to playing: it draws one frame instead of hundreds, and the
 * run no longer depends on how fast the test clicks.
 */
export async function advance(page: Page, seconds: number): Promise<void> {
  await page.evaluate(async (by) => {
    const { etcdscope } = window as unknown as { etcdscope: Etcdscope }
    await etcdscope.ready()
    await etcdscope.seek(`${(Number.parseFloat(etcdscope.state().at) + by).toFixed(3)}s`)
  }, seconds)
}

/** On a paused page at time 0: waits for a leader, crashes it, and waits for the next one. Resolves to the crashed member. */
export async function crashLeader(page: Page): Promise<string> {
  await advance(page, 2)
  const name = await newLeader(page)
  await member(page, name).click()
  await page.getByRole('button', { name: 'Crash', exact: true }).first().click()
  await expect(member(page, name)).toHaveAccessibleName(/down/)
  await advance(page, 2.5)
  await newLeader(page, [name])
  return name
}

/** Writes `key` = `value` from the client port, to `to` or to whoever leads. */
export async function put(page: Page, key: string, value: string, to?: string): Promise<void> {
  const form = page.getByRole('form', { name: /you/ })
  if (!(await form.isVisible())) await page.getByRole('button', { name: /^you, client/ }).click()
  await form.getByLabel('Key').fill(key)
  await form.getByLabel('Value').fill(value)
  if (to !== undefined) await form.getByLabel('To').selectOption(to)
  await form.getByLabel('Value').press('Enter')
}

/** Entries with this label in the Log lens, one a member that has it. */
export function entries(page: Page, label: string): Locator {
  return page.getByRole('tabpanel', { name: 'Log' }).getByTitle(label, { exact: true })
}

/** Every running member's log and commit have passed `index`. */
export async function everywhere(page: Page, index: number): Promise<void> {
  await expect
    .poll(async () =>
      (await factsOf(page))
        .filter(({ role }) => !['down', 'removed', 'not started'].includes(role))
        .every(({ log, commit }) => log >= index && commit >= index),
    )
    .toBe(true)
}

/** Tabs on until something with this name has the focus. */
export async function tabTo(page: Page, name: RegExp, most = 80): Promise<void> {
  for (let i = 0; i < most; i++) {
    await page.keyboard.press('Tab')
    const focused = await page.evaluate(() => {
      const element = document.activeElement
      if (element === null) return ''
      const labels =
        element instanceof HTMLInputElement || element instanceof HTMLSelectElement ? element.labels : null
      return element.getAttribute('aria-label') ?? labels?.[0]?.textContent ?? element.textContent ?? ''
    })
    if (name.test(focused.trim())) return
  }
  throw new Error(`no Tab leads to ${String(name)}`)
}

/** One way to use the page, for stories that everybody must be able to walk through. */
export interface Way {
  readonly name: 'by pointer' | 'by keyboard' | 'by touch'
  /** The browser that it needs, for `test.use`. */
  readonly use: Parameters<typeof test.use>[0]
  readonly press: (target: Locator) => Promise<void>
  /** One of several radio buttons. */
  readonly choose: (target: Locator) => Promise<void>
  /** Types a line of the console and sends it. */
  readonly type: (page: Page, line: string) => Promise<void>
}

const POINTER: Way = {
  name: 'by pointer',
  use: { viewport: { width: 1440, height: 900 } },
  press: (target) => target.click(),
  choose: (target) => target.click(),
  async type(page, line) {
    await page.getByRole('textbox').click()
    await page.keyboard.type(line)
    await page.getByRole('button', { name: 'Run', exact: true }).click()
  },
}

/** Nothing is given the focus but by Tab, and by the page itself. */
const KEYBOARD: Way = {
  name: 'by keyboard',
  use: { viewport: { width: 1366, height: 768 } },
  async press(target) {
    await pressUntil('Tab', target)
    await target.page().keyboard.press('Enter')
  },
  async choose(target) {
    await pressUntil('Tab', target.page().getByRole('radio', { checked: true }))
    await pressUntil('ArrowDown', target)
  },
  async type(page, line) {
    await expect(page.getByRole('textbox')).toBeFocused()
    await page.keyboard.type(line)
    await page.keyboard.press('Enter')
  },
}

const TOUCH: Way = {
  name: 'by touch',
  use: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  press: (target) => target.tap(),
  choose: (target) => target.tap(),
  async type(page, line) {
    await page.getByRole('textbox').tap()
    await page.keyboard.type(line)
    await page.getByRole('button', { name: 'Run', exact: true }).tap()
  },
}

export const WAYS: readonly Way[] = [POINTER, KEYBOARD, TOUCH]

/** Presses a key again and again, until it has led there. */
async function pressUntil(key: 'Tab' | 'ArrowDown', target: Locator): Promise<void> {
  await expect(target).toBeVisible()
  // Resolving a locator by role scans the whole page, so do it once and not after every key.
  const handle = await target.elementHandle()
  const hasFocus = (): Promise<boolean> => handle.evaluate((element) => element === document.activeElement)
  for (let i = 0; i < 150 && !(await hasFocus()); i++) await target.page().keyboard.press(key)
  await expect(target).toBeFocused()
}

/** Their link, copied by *Share* just now, opens a page that shows the same moment of the same run. */
export async function opensElsewhere(page: Page): Promise<Page> {
  await expect(page.getByRole('status').filter({ hasText: 'Link copied' })).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const hash = await traceHashOf(page)
  expect(hash).toMatch(/^[0-9a-f]{16}$/)
  const other = await page.context().newPage()
  await other.goto(link)
  await expect(members(other)).toHaveCount(5)
  await expect.poll(() => traceHashOf(other)).toBe(hash)
  return other
}
