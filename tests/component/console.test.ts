import { fireEvent, within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import { clickButton, pressOn } from '../support/page/user-actions.ts'

const getPrompt = (page: Page) => page.getByRole('textbox', { name: /^(Command line|Command input)$/ })
const listItems = (page: Page) => [...page.document.querySelectorAll('[role=log] > ol > li')]

/** Returns the text of the first item that contains `line`: the command line together with its output. */
const readItem = (page: Page, line: string) =>
  listItems(page).find(({ textContent }) => textContent.includes(line))?.textContent

/** Opens a paused cluster with a leader, and focuses the console. */
async function openConsole(): Promise<Page> {
  const page = await openPage('#seed=12&members=3&set.workload=0&t=3s&play=0&speed=1')
  await page.user.keyboard('/')
  expect(getPrompt(page)).toHaveFocus()
  return page
}

/** Enters a line, and plays for as long as a request takes. */
async function enter(page: Page, line: string): Promise<void> {
  if (line !== '') await page.user.paste(line)
  await page.user.keyboard('{Enter}')
  await page.runFor(500)
}

async function interrupt(page: Page): Promise<void> {
  await page.user.keyboard('{Control>}c{/Control}')
  await page.runFor(500)
}

test('commands print the same output, errors and exit codes as etcdctl, and playback pauses after the last', async () => {
  const page = await openConsole()
  for (const [line, ...texts] of [
    ['put tea green', 'OK'],
    ['get tea --consistency=l', 'tea\ngreen'],
    ['etcdctl get tea -w json', '"key":"dGVh"', '"value":"Z3JlZW4="'],
    ['get tea --rev=99', 'Error: etcdserver: mvcc: required revision is a future revision', 'exit 1'],
    ['brew tea', 'unknown command "brew" for "etcdctl"'],
  ] as const) {
    await enter(page, line)
    for (const text of texts) expect(readItem(page, line)).toContain(text)
  }
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
})

test('an interactive transaction reads its input line by line', async () => {
  const page = await openConsole()
  await enter(page, 'put tea green')
  await enter(page, 'txn -i')
  expect(page.getByRole('textbox', { name: 'Command input' })).toHaveFocus()
  for (const input of ['value("tea") = "green"', '', 'put tea black', '', '']) await enter(page, input)
  expect(readItem(page, 'txn -i')).toContain('SUCCESS')
  expect(page.getByRole('textbox', { name: 'Command line' })).toHaveFocus()
})

test('a watch prints events until Ctrl-C, and in the foreground makes the next command wait', async () => {
  const page = await openConsole()
  await enter(page, 'watch tea &')
  await enter(page, 'put tea white')
  for (const text of ['PUT', 'watching']) expect(readItem(page, 'watch tea &')).toContain(text)
  await interrupt(page)
  expect(readItem(page, 'watch tea &')).toContain('exit 130')
  await enter(page, 'watch a')
  await enter(page, 'put a 2')
  expect(readItem(page, 'put a 2')).toContain('waiting for the command above')
  await interrupt(page)
  expect(readItem(page, 'put a 2')).toContain('OK')
})

test('pasted lines run in order, the arrow keys recall them, and Tab completes a command', async () => {
  const page = await openConsole()
  await page.user.paste('put cup one\nput cup two\nget cup --print-value-only\n')
  await page.runUntil(() => !page.api.state().playing)
  expect(readItem(page, 'get cup --print-value-only')).toContain('two')
  for (const [keys, value] of [
    ['{ArrowUp}', 'get cup --print-value-only'],
    ['{ArrowUp}', 'put cup two'],
    ['{ArrowDown}{ArrowDown}', ''],
    ['compa{ArrowDown}{ArrowUp}{ArrowDown}', 'compa'],
    ['{Tab}', 'compaction '],
    ['{Control>}c{/Control}', ''],
  ] as const) {
    await page.user.keyboard(keys)
    expect(getPrompt(page), keys).toHaveValue(value)
  }
})

test('selecting a command seeks to its start, a new command there discards the later ones, and Undo removes it', async () => {
  const page = await openConsole()
  for (const line of ['put tea green', 'put tea black', 'put tea white']) await enter(page, line)
  expect(listItems(page)).toHaveLength(3)
  await page.user.keyboard('{Escape}')
  expect(getPrompt(page).closest('aside')).toHaveFocus()
  await pressOn(
    page,
    page.getByRole('button', { name: 'put tea green: trace it through the cluster' }),
    '{Enter}',
  )
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  expect(listItems(page)).toHaveLength(1)
  expect(readItem(page, 'put tea green')).toContain('waiting')
  const trace = within(page.getByRole('list', { name: 'Trace of put tea green' }))
  expect(trace.getByRole('button', { name: /quorum/ })).toBeVisible()
  await pressOn(page, trace.getByRole('button', { name: /gets the response/ }), '{Enter}')
  expect(readItem(page, 'put tea green')).toContain('OK')

  await page.user.keyboard('/')
  await enter(page, 'get tea')
  expect(readItem(page, 'get tea')).toContain('green')
  expect(listItems(page)).toHaveLength(2)
  await page.user.keyboard('{Escape}{Control>}z{/Control}')
  expect(listItems(page)).toHaveLength(1)
})

test('playback waits while the user types a command, and resumes when it is sent', async () => {
  const page = await openConsole()
  await page.call((api) => api.play())
  await page.user.keyboard('put a 1')
  const heldAt = page.api.state().at
  await page.runFor(1000)
  expect(page.api.state().at).toBe(heldAt)
  await enter(page, '')
  expect(readItem(page, 'put a 1')).toContain('OK')
})

test('`clear` hides the earlier commands, but not those that take their numbers after an Undo or a Reset', async () => {
  const page = await openConsole()
  for (const leave of [
    () => page.user.keyboard('{Escape}{Control>}z{/Control}'),
    () => clickButton(page, 'Reset'),
  ]) {
    await enter(page, 'put tea green')
    await enter(page, 'clear')
    expect(listItems(page)).toHaveLength(0)
    await leave()
    await page.user.keyboard('/')
    await enter(page, 'put tea green')
    expect(listItems(page)).toHaveLength(1)
  }
})

test('a completion that arrives after more has been typed is dropped', async () => {
  const page = await openConsole()
  await page.user.keyboard('compa')
  fireEvent.keyDown(getPrompt(page), { key: 'Tab' })
  fireEvent.input(getPrompt(page), { target: { value: 'compaction 5' } })
  await page.runFor(100)
  expect(getPrompt(page)).toHaveValue('compaction 5')
})

const TRANSACTION = 'mod("city") > "0"\n\nput city oslo\n\nput city lima\nput pet cat\n\n'

async function paste(page: Page, text: string): Promise<void> {
  await page.user.paste(text)
  await page.runUntil(() => !page.api.state().playing)
}

const readKeys = async (page: Page) => (await page.call((api) => api.act('etcdctl get "" --prefix'))).stdout

test.each([
  ['a here-string', `etcdctl txn <<<'${TRANSACTION}'\n`],
  ['a here-document', `txn <<EOF\r\n${TRANSACTION.replaceAll('\n', '\r\n')}EOF\r\n`],
  ['lines of input', `txn -i\n${TRANSACTION}`],
])('a pasted transaction with %s runs one branch', async (_, text) => {
  const page = await openConsole()
  await enter(page, 'put city rome')
  await paste(page, text)
  expect(readItem(page, 'txn')).toContain('SUCCESS')
  expect(await readKeys(page)).toBe('city\noslo\n')
})

test.each([
  ['put a 1\nget a | jq\nput b 2\n', 2],
  ['txn -i\n\nput a 1\n\n\nput b 2; put c 3\n', 6],
  ['if etcdctl get lock\nthen\nput a 1\nfi\n', 1],
  ['watch a\nput a <value>\n', 2],
  ['set members=1\nput a 1\nput b 2 > out\n', 3],
])('nothing of the paste %j runs, because of line %i', async (text, line) => {
  const page = await openConsole()
  await paste(page, text)
  expect(page.getByText(new RegExp(`nothing ran, because of line ${line}: `))).toBeVisible()
  expect(listItems(page)).toEqual([])
  expect(page.api.state().members).toHaveLength(3)
  expect(await readKeys(page)).toBe('')
})

test('an unfinished paste waits for its end, is recalled whole, and Ctrl-C discards it', async () => {
  const page = await openConsole()
  await paste(page, 'put a 1\nput b "x\n')
  expect(page.getByText(/^Nothing has run yet/)).toHaveTextContent('put a 1 put b "x')
  expect(listItems(page)).toEqual([])
  await enter(page, 'y"')
  await page.user.keyboard('{ArrowUp}')
  expect(page.getByText(/^Nothing has run yet/)).toHaveTextContent('put b "x')
  expect(getPrompt(page)).toHaveValue('y"')
  await interrupt(page)
  await paste(page, 'put c 3\nput d 4')
  expect(getPrompt(page)).toHaveValue('put d 4')
  await interrupt(page)
  expect(page.queryByText(/^Nothing has run yet/)).toBeNull()
  expect(await readKeys(page)).toBe('a\n1\nb\nx\ny\n')
})

test('act() runs all of its commands, or none', async () => {
  const page = await openConsole()
  const act = (text: string) => page.call((api) => api.act(text))
  expect((await act('etcdctl put a 1\nbrew tea')).stderr).toContain('nothing ran, because of line 2')
  expect(await act('etcdctl put b \\\n 2\netcdctl get "" --prefix\n')).toEqual({
    stdout: 'OK\nb\n2\n',
    stderr: '',
    exit: 0,
  })
})
