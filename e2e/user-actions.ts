import { expect, type Locator, type Page } from '@playwright/test'
import { setTimeout as sleep } from 'node:timers/promises'

import {
  joinMarkTexts,
  listMembersInRole,
  memberLabelPattern,
  menuLabelPattern,
  parseMemberStatus,
  type DisplayedMemberStatus,
  type MenuName,
  type PageName,
} from '../tests/support/page-texts.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { readTraceHash, test } from './site.ts'
import { watchForText } from './brief-state.ts'
import { lerpPoint, type Point } from '../src/renderer/graphics/geometry.ts'

/** Helpers that operate and read the page as a user would, through ARIA roles and accessible names only. */

/**
 * Waits until the page has loaded and applied every action so far. The worker answers an action some time after its click,
 * and the answer can move the playhead and the members. Returns at once on a page that only hosts figures.
 */
export async function waitForIdle(page: Page): Promise<void> {
  await page.waitForFunction(
    () =>
      document.documentElement.dataset.etcdscope === undefined || window.etcdscope?.ready().then(() => true),
  )
}

/**
 * Taps `target` once the page is idle, and waits for the click. Playwright only checks where the finger lands. The browser
 * sends the click later, to whatever is at that point by then.
 */
export async function tap(target: Locator, options?: Parameters<Locator['tap']>[0]): Promise<void> {
  const page = target.page()
  await waitForIdle(page)
  const watch = await page.evaluateHandle(() => ({
    // Both come in one task. A menu's trigger prevents the first, and an element that it removes gets no click.
    clicked: new Promise<void>((resolve) => {
      for (const type of ['mousedown', 'click'])
        addEventListener(type, () => resolve(), { capture: true, once: true })
    }),
  }))
  await target.tap(options)
  await watch.evaluate(({ clicked }) => clicked)
}

/** Taps a point of the viewport, in CSS pixels. Unlike `tap`, it waits for nothing. */
export async function tapPoint(page: Page, x: number, y: number): Promise<void> {
  await page.touchscreen.tap(x, y)
}

/** Chromium takes a finger to have stopped after 80 ms without a move. */
const FINGER_REST_MS = 200

/**
 * Moves a finger from one point to another, in `steps` equal moves, and lets it rest before it lifts. A finger that is
 * still moving starts a fling, and the browser spends the next tap on stopping that.
 */
export async function swipe(page: Page, [from, to]: readonly [Point, Point], steps: number): Promise<void> {
  const cdp = await page.context().newCDPSession(page)
  for (let i = 0; i <= steps; i++)
    await cdp.send('Input.dispatchTouchEvent', {
      type: i === 0 ? 'touchStart' : 'touchMove',
      touchPoints: [lerpPoint(from, to, i / steps)],
    })
  await sleep(FINGER_REST_MS)
  await cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
}

/** Clicks `target` once the page is idle, so that an earlier action cannot move it from under the pointer. */
async function click(target: Locator): Promise<void> {
  await waitForIdle(target.page())
  await target.click()
}

/** A string must be the whole accessible name. */
export function locateButton(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true })
}

export function locateMemberButton(page: Page, name: string): Locator {
  return page.getByRole('button', { name: memberLabelPattern(name) })
}

export function locateMemberButtons(page: Page): Locator {
  return page.getByRole('button', { name: memberLabelPattern() })
}

/** Parses the status of every member from the accessible name of its button, in DOM order. */
export async function readMemberStatuses(page: Page): Promise<readonly DisplayedMemberStatus[]> {
  const names = await locateMemberButtons(page).evaluateAll((buttons) =>
    buttons.map((button) => button.getAttribute('aria-label') ?? ''),
  )
  return names.map(parseMemberStatus)
}

/** Returns the running members that consider themselves leader, highest term first. */
export async function readLeaders(page: Page): Promise<readonly DisplayedMemberStatus[]> {
  return listMembersInRole(await readMemberStatuses(page), 'leader')
}

/** Waits for a leader that is not in `excluded`, and returns its name. */
export async function waitForLeader(page: Page, excluded: readonly string[] = []): Promise<string> {
  let found: string | undefined
  await expect
    .poll(async () => {
      found = (await readLeaders(page)).find(({ name }) => !excluded.includes(name))?.name
      return found ?? ''
    })
    .not.toBe('')
  return found!
}

/** Locates a member's power button, which crashes it or restarts it. */
export function locatePowerButton(page: Page, name: string): Locator {
  return page.getByRole('group', { name: 'Power buttons' }).getByRole('button', { name })
}

/** Locates the card that a click on a member opens. */
export function locateMemberCard(page: Page, name: string): Locator {
  return page.getByRole('region', { name: `Actions: ${name}` })
}

/** Opens a member's card, and presses one of its buttons. */
export async function chooseMemberAction(page: Page, name: string, action: string): Promise<void> {
  await click(locateMemberButton(page, name))
  await locateMemberCard(page, name).getByRole('button', { name: action, exact: true }).click()
}

/** Selects one of the playground's panels, opening Details first. */
export async function openPanel(page: Page, name: string): Promise<void> {
  if (!(await page.getByRole('button', { name: 'Close Details' }).isVisible()))
    await chooseFromMenu(page, 'More views', 'Details')
  await page.getByRole('tab', { name }).click()
}

/** Locates the tab of the view on the stage, or the menu that names it in a tab's place. */
export function locateShownView(page: Page): Locator {
  return page
    .getByRole('tablist', { name: 'View' })
    .getByRole('tab', { selected: true })
    .or(page.getByRole('button', { name: /^More views: / }))
}

/** Locates the header's link to one of the three pages. */
export function locatePageLink(page: Page, name: PageName): Locator {
  return page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name })
}

export async function chooseFromMenu(page: Page, menu: MenuName, item: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: menuLabelPattern(menu) }).click()
  const options = { name: item, exact: true }
  await page.getByRole('menuitem', options).or(page.getByRole('menuitemcheckbox', options)).click()
}

/** Selects a playback speed from the timeline’s menu. */
export async function selectPlaybackSpeed(page: Page, label: string): Promise<void> {
  await page.getByRole('button', { name: /^Speed: / }).click()
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label })
  await page.keyboard.press('Escape')
}

/** Locates the playback controls. Use it to tell their Pause button from a member's action of the same name. */
export function locatePlaybackControls(page: Page): Locator {
  return page.getByRole('group', { name: 'Playback' })
}

/** Pauses playback. Does nothing if it is already paused. */
export async function pausePlayback(page: Page): Promise<void> {
  await expect(locatePlaybackControls(page).getByRole('button', { name: /^(Play|Pause)$/ })).toBeVisible()
  const button = locatePlaybackControls(page).getByRole('button', { name: 'Pause', exact: true })
  if (await button.isVisible()) await button.click()
}

/**
 * Moves a paused cluster forward by `seconds` of virtual time, from where the actions so far have left it. Prefer this to playing: it
 * draws one frame instead of hundreds, and the run no longer depends on how fast the test clicks.
 */
export async function advanceTime(page: Page, seconds: number): Promise<void> {
  await page.evaluate(async (by) => {
    const etcdscope = window.etcdscope!
    await etcdscope.ready()
    await etcdscope.seek(`${(Number.parseFloat(etcdscope.state().at) + by).toFixed(3)}s`)
  }, seconds)
}

/** Calls `act`, waits until its input is in the recording, and skips the `seconds` in which that takes effect. */
export async function actAndSkip(page: Page, act: () => Promise<unknown>, seconds: number): Promise<void> {
  await waitForIdle(page)
  const before = await countInputs(page)
  await act()
  await expect.poll(() => countInputs(page)).toBeGreaterThan(before)
  await advanceTime(page, seconds)
}

export function countInputs(page: Page): Promise<number> {
  return page.evaluate(() => window.etcdscope!.recording().inputs.length)
}

/** Returns the texts of the drawn marks of one kind, one per line. */
export async function readDrawnTexts(page: Page, kind: string): Promise<string> {
  return joinMarkTexts(await page.evaluate(() => window.etcdscope!.drawn().marks), kind)
}

/** Returns the newest input of the recording, or undefined if it has none. */
export function readLastInput(page: Page): Promise<unknown> {
  return page.evaluate('etcdscope.recording().inputs.at(-1)?.input')
}

/** On a paused page at time 0: waits for a leader, crashes it, and waits for the next one. Resolves to the crashed member. */
export async function crashLeader(page: Page): Promise<string> {
  await advanceTime(page, 2)
  const name = await waitForLeader(page)
  await locatePowerButton(page, name).click()
  await expect(locateMemberButton(page, name)).toHaveAccessibleName(/down/)
  await advanceTime(page, 2.5)
  await waitForLeader(page, [name])
  return name
}

/** Puts `key` = `value` through the client form, sending it to the member `to` or by default to the leader. */
export async function putKey(page: Page, key: string, value: string, to?: string): Promise<void> {
  const form = page.getByRole('form', { name: /you/ })
  if (!(await form.isVisible())) await chooseFromMenu(page, 'More actions', 'Custom request…')
  await form.getByLabel('Key').fill(key)
  await form.getByLabel('Value').fill(value)
  if (to !== undefined) await form.getByLabel('To').selectOption(to)
  await form.getByLabel('Value').press('Enter')
}

/** Locates the table of the Logs view. */
export function locateLogsTable(page: Page): Locator {
  return page.getByRole('table', { name: 'Raft logs' })
}

/** Counts the members that have an entry with this content, by switching to the Logs view and back. */
export async function countLogEntries(page: Page, content: string): Promise<number> {
  await page.evaluate(`etcdscope.show({ view: 'logs' })`)
  await locateLogsTable(page).waitFor({ state: 'attached' })
  const count = await locateLogsTable(page)
    .getByRole('button', { name: `, ${content}, ` })
    .count()
  await page.evaluate(`etcdscope.show({ view: 'cluster' })`)
  return count
}

/** Waits until the last index and the commit index of every running member have reached `index`. */
export async function waitForCommitOnAll(page: Page, index: number): Promise<void> {
  await expect
    .poll(async () =>
      (await readMemberStatuses(page))
        .filter(({ role }) => !['down', 'removed', 'not started'].includes(role))
        .every(({ log, commit }) => log >= index && commit >= index),
    )
    .toBe(true)
}

/**
 * Moves the focus with the keyboard until the focused element's name matches `name`. With `maxPresses` it presses Tab at
 * most that often. Otherwise it takes Shift+Tab if the control comes before the focus, and allows two rounds of the
 * playground's 80 tab stops, because a control may appear just after the focus has passed it.
 */
export async function tabTo(page: Page, name: RegExp, maxPresses?: number): Promise<void> {
  const locate = () =>
    page.evaluate((pattern) => {
      const matches = (element: Element): boolean => {
        const label = (element as Partial<HTMLInputElement>).labels?.[0]
        return pattern.test((element.getAttribute('aria-label') ?? (label ?? element).textContent).trim())
      }
      const focused = document.activeElement ?? document.body
      const controls = [...document.querySelectorAll('a, button, input, select, summary, [tabindex]')]
      const last = controls.findLastIndex(matches)
      return { isFocused: matches(focused), isBehind: last >= 0 && last < controls.indexOf(focused) }
    }, name)
  const key = maxPresses === undefined && (await locate()).isBehind ? 'Shift+Tab' : 'Tab'
  for (let i = 0; i < (maxPresses ?? 200); i++) {
    await page.keyboard.press(key)
    if ((await locate()).isFocused) return
  }
  throw new Error(`tabbing never reached ${String(name)}`)
}

/** An input method (pointer, keyboard or touch), for tests of flows that must work with all three. */
export interface InputDeviceDriver {
  readonly name: 'by pointer' | 'by keyboard' | 'by touch'
  /** Browser options for this input method, to pass to `test.use`. */
  readonly use: Parameters<typeof test.use>[0]
  readonly press: (target: Locator) => Promise<void>
  /** Selects a radio button. */
  readonly choose: (target: Locator) => Promise<void>
  /** Chooses an item of the open menu. */
  readonly pick: (item: Locator) => Promise<void>
  /** Types a command into the console and submits it. */
  readonly type: (page: Page, line: string) => Promise<void>
}

const POINTER: InputDeviceDriver = {
  name: 'by pointer',
  use: { viewport: { width: 1440, height: 900 } },
  press: click,
  choose: click,
  pick: click,
  async type(page, line) {
    await page.getByRole('textbox').click()
    await page.keyboard.type(line)
    await page.getByRole('button', { name: 'Run', exact: true }).click()
  },
}

/** The keyboard input method. It moves focus only with keys, never by calling `focus()`. */
const KEYBOARD: InputDeviceDriver = {
  name: 'by keyboard',
  use: { viewport: { width: 1366, height: 768 } },
  async press(target) {
    await waitForIdle(target.page())
    await pressUntilFocused('Tab', target)
    await target.page().keyboard.press('Enter')
  },
  async choose(target) {
    await pressUntilFocused('Tab', target.page().getByRole('radio', { checked: true }))
    await pressUntilFocused('ArrowDown', target)
  },
  async pick(item) {
    await pressUntilFocused('ArrowDown', item)
    await item.page().keyboard.press('Enter')
  },
  async type(page, line) {
    await expect(page.getByRole('textbox')).toBeFocused()
    await page.keyboard.type(line)
    await page.keyboard.press('Enter')
  },
}

const TOUCH: InputDeviceDriver = {
  name: 'by touch',
  use: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  press: tap,
  choose: tap,
  pick: tap,
  async type(page, line) {
    await tap(page.getByRole('textbox'))
    await page.keyboard.type(line)
    await tap(page.getByRole('button', { name: 'Run', exact: true }))
  },
}

/** Calls `declare` in a test group for the input method that `row` chooses, or in the nightly job for each. */
export function forEachInputDevice(row: number, declare: (device: InputDeviceDriver) => void): void {
  for (const device of rotateColumns(row, [POINTER, KEYBOARD, TOUCH]))
    test.describe(device.name, () => {
      test.use(device.use)
      declare(device)
    })
}

/** Presses `key` repeatedly until `target` has focus. Tab becomes Shift+Tab if `target` comes before the focus. */
export async function pressUntilFocused(key: 'Tab' | 'ArrowDown', target: Locator): Promise<void> {
  await expect(target).toBeVisible()
  // Resolving a locator by role scans the whole page, so do it once and not after every key.
  const handle = await target.elementHandle()
  const hasFocus = (): Promise<boolean> => handle.evaluate((element) => element === document.activeElement)
  const isBehind = await handle.evaluate(
    (element) =>
      element.compareDocumentPosition(document.activeElement!) === Node.DOCUMENT_POSITION_FOLLOWING,
  )
  for (let i = 0; i < 150 && !(await hasFocus()); i++) {
    await target.page().keyboard.press(key === 'Tab' && isBehind ? 'Shift+Tab' : key)
    // Radix moves the focus in a timer.
    if (key === 'ArrowDown') await target.page().evaluate(() => new Promise((resolve) => setTimeout(resolve)))
  }
  await expect(target).toBeFocused()
}

/** Calls `press`, waits until `button` has said "Copied", which it does only briefly, and returns the copied link. */
export async function copyLink(button: Locator, press = () => button.click()): Promise<string> {
  const waitForCopied = await watchForText(button, 'Copied')
  await press()
  await waitForCopied()
  return button.page().evaluate(() => navigator.clipboard.readText())
}

/**
 * Opens the link that Share just copied in a new page, verifies that it has the same trace hash, and returns that page.
 */
export async function openSharedLink(page: Page): Promise<Page> {
  await expect(page.getByRole('status').filter({ hasText: 'Link copied' })).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const hash = await readTraceHash(page)
  expect(hash).toMatch(/^[0-9a-f]{16}$/)
  const other = await page.context().newPage()
  await other.goto(link)
  await expect(locateMemberButtons(other)).toHaveCount(5)
  await expect.poll(() => readTraceHash(other)).toBe(hash)
  return other
}

/** Returns the ends of a line across the ring that cuts off `side`, whose members must be neighbors. */
export async function findPartitionLine(
  page: Page,
  side: readonly string[],
): Promise<readonly [Point, Point]> {
  await waitForIdle(page)
  const members = (await page.evaluate(() => window.etcdscope!.drawn().marks))
    .filter(({ kind }) => kind === 'member')
    .map(({ member = '', box: [x, y, width, height] }) => ({
      isIn: side.includes(member),
      x: x + width / 2,
      y: y + height / 2,
    }))
  // The line runs through the two gaps between neighbors of different sides.
  const [from, to] = members.flatMap((one, i) => {
    const next = members[(i + 1) % members.length]!
    return one.isIn === next.isIn ? [] : lerpPoint(one, next, 0.5)
  })
  return [from!, to!]
}

/** Partitions `side` from the other members by drawing a line with the mouse. */
export async function drawPartition(page: Page, side: readonly string[]): Promise<void> {
  const [from, to] = await findPartitionLine(page, side)
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 4 })
  await page.mouse.up()
}
