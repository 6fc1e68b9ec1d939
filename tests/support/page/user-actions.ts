/** Operates and reads a page as a user would, through roles and accessible names. `e2e/user-actions.ts` does so in a browser. */
import { fireEvent, within } from '@testing-library/dom'

import { defined } from '../../../src/base/assert.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { Recording } from '../../../src/model/recording/recording.ts'
import {
  joinMarkTexts,
  listMembersInRole,
  memberLabelPattern,
  menuLabelPattern,
  parseMemberStatus,
  type DisplayedMemberStatus,
  type MenuName,
  type PageName,
} from '../page-texts.ts'
import { storyTitle } from '../story-title.ts'
import type { Page } from './open-page.ts'

/** A string must be the whole accessible name. */
type Name = string | RegExp

/** Clicks the button with this name. Throws unless `scope` has exactly one, and it is enabled. */
export function clickButton(page: Page, name: Name, scope = page.document.body): Promise<void> {
  const button = within(scope).getByRole('button', { name })
  if (button.matches(':disabled')) throw new Error(`The button ${String(name)} is disabled.`)
  return page.user.click(button)
}

export function clickTab(page: Page, name: Name): Promise<void> {
  return page.user.click(page.getByRole('tab', { name }))
}

/** Follows the header's link to one of the three pages. */
export function goToPage(page: Page, name: PageName): Promise<void> {
  return page.user.click(within(page.getByRole('navigation', { name: 'Pages' })).getByRole('link', { name }))
}

export async function chooseFromMenu(page: Page, menu: MenuName, name: Name): Promise<void> {
  await clickButton(page, menuLabelPattern(menu))
  await page.user.click(
    page.queryByRole('menuitemcheckbox', { name }) ?? page.getByRole('menuitem', { name }),
  )
}

/** Selects one of the playground's panels, opening Details first. */
export async function openPanel(page: Page, name: Name): Promise<void> {
  if (page.queryByRole('button', { name: 'Close Details' }) === null)
    await chooseFromMenu(page, 'More views', 'Details')
  await clickTab(page, name)
}

/** Replaces the text of a field by pasting, which is much cheaper than typing. */
export async function fill(page: Page, field: HTMLElement, text: string): Promise<void> {
  await page.user.clear(field)
  if (text !== '') await page.user.paste(text)
}

/** Moves an `<input type="range">` by some steps. user-event has no arrow keys for it. */
export async function moveSlider(page: Page, slider: HTMLElement, steps: number): Promise<void> {
  const { value, step, disabled } = slider as HTMLInputElement
  if (disabled) throw new Error('The slider is disabled.')
  await page.call(() => {
    fireEvent.input(slider, { target: { value: Number(value) + steps * Number(step || 1) } })
    fireEvent.change(slider)
  })
}

export function getMemberButton(page: Page, name: string): HTMLElement {
  return page.getByRole('button', { name: memberLabelPattern(name) })
}

/** Returns the status of every member on the stage, in document order. */
export function readMembers(page: Page): readonly DisplayedMemberStatus[] {
  return page
    .queryAllByRole('button', { name: memberLabelPattern() })
    .map((button) => parseMemberStatus(button.getAttribute('aria-label') ?? ''))
}

/** Returns the member in a role, or of several the first with the highest term. Throws if there is none. */
export function readMemberInRole(page: Page, role: 'leader' | 'follower'): DisplayedMemberStatus {
  return defined(listMembersInRole(readMembers(page), role)[0], `there is a ${role}`)
}

/** Clicks a member's power button, which crashes it or restarts it. */
export function clickPowerButton(page: Page, name: string): Promise<void> {
  return clickButton(page, new RegExp(name), page.getByRole('group', { name: 'Power buttons' }))
}

/** Opens a member's card, and clicks one of its buttons. `disclosure` names the part of the card to open first. */
export async function chooseMemberAction(
  page: Page,
  name: string,
  action: Name,
  disclosure?: string,
): Promise<void> {
  await page.user.click(getMemberButton(page, name))
  const card = page.getByRole('region', { name: `Actions: ${name}` })
  if (disclosure !== undefined) await clickButton(page, disclosure, card)
  await clickButton(page, action, card)
}

/** Moves the playhead forward by `seconds` of simulated time. Prefer this to playing, which draws every frame. */
export function advanceTime(page: Page, seconds: number): Promise<void> {
  return page.call((api) => api.seek(`${(Number.parseFloat(api.state().at) + seconds).toFixed(3)}s`))
}

/** Runs a line of lab script to its end. */
export function runLine(page: Page, line: string) {
  return page.call((api) => api.act(line))
}

/** Returns the inputs of the recording, including those ahead of the playhead. */
export function readInputs(page: Page): readonly Input[] {
  return (page.api.recording() as Recording).inputs.map(({ input }) => input)
}

/** Returns the name of the view on the stage, from its tab or from the menu in a tab's place. Null without view tabs. */
export function readShownView(page: Page): string | null {
  const tabs = page.queryByRole('tablist', { name: 'View' })
  const tab = tabs && within(tabs).queryByRole('tab', { selected: true })
  return (tab ?? page.queryByRole('button', { name: /^More views: / }))?.textContent ?? null
}

/** Returns the texts of the status regions, which include the notice, one per line. */
export function readStatuses(page: Page): string {
  return readTexts(page.queryAllByRole('status')).join('\n')
}

export function readTexts(elements: Iterable<Element>): readonly string[] {
  return Array.from(elements, ({ textContent }) => textContent.replaceAll(/\s+/g, ' ').trim())
}

/** Returns the state of the open story or exercise, such as `here`, `takenOver` or `solved`, or null. */
export function readStoryState(page: Page): string | null {
  const dataset = page.document.querySelector<HTMLElement>('[data-story], [data-exercise]')?.dataset
  return dataset?.exercise ?? dataset?.story ?? null
}

/** Returns a story's Next button, whose label changes at its end. */
export function getNextButton(page: Page): HTMLElement {
  return defined(
    page.document.querySelector<HTMLElement>('[aria-keyshortcuts=ArrowRight]'),
    'there is a Next button',
  )
}

/** Returns the text of the status pill, such as `5 of 5 up, 3 needed`. */
export function readClusterStatus(page: Page): string {
  return page.getByRole('status', { name: 'Cluster status' }).textContent
}

export function getNarration(page: Page): HTMLElement {
  return page.getByRole('region', { name: 'Narration' })
}

/** Returns the texts of the drawn marks of one kind, one per line. */
export function readDrawnTexts(page: Page, kind: string): string {
  return joinMarkTexts(page.api.drawn().marks, kind)
}

/** Puts `key` = `value` through the request form, opening it first. */
export async function putKey(page: Page, key: string, value: string): Promise<void> {
  if (page.queryByRole('form', { name: /you/ }) === null)
    await chooseFromMenu(page, 'More actions', 'Custom request…')
  await fill(page, page.getByRole('textbox', { name: 'Key' }), key)
  await fill(page, page.getByRole('textbox', { name: 'Value' }), value)
  await page.user.keyboard('{Enter}')
}

/** Focuses an element, and presses keys in user-event's notation, such as `{Home}{ArrowRight}`. */
export async function pressOn(page: Page, element: HTMLElement, keys: string): Promise<void> {
  await page.call(() => element.focus())
  await page.user.keyboard(keys)
}

/** Clicks the first button that opens a story of the guide, such as `lesson-votes`. */
export function clickStory(page: Page, name: string, scope = page.document.body): Promise<void> {
  const [button] = within(scope).getAllByRole('button', { name: (label) => label.includes(storyTitle(name)) })
  return page.user.click(button!)
}

/** Drops a file on the page. */
export async function dropFile(page: Page, name: string, bytes: Uint8Array<ArrayBuffer>): Promise<void> {
  const file = new page.window.File([bytes], name)
  const items = [{ webkitGetAsEntry: () => null, getAsFile: () => file }]
  const event = Object.assign(new page.window.Event('drop', { cancelable: true }), {
    dataTransfer: { types: ['Files'], items },
  })
  await page.call(() => page.window.dispatchEvent(event))
}
