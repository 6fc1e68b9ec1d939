import { expect, test } from 'vitest'

import type { ConsoleView } from '../../../../model/panels/console.ts'
import { mentionsEndpoints, insertEndpointAtCaret, tabCompletionLabel } from './ConsolePrompt.tsx'

const endpoints = [
  { member: 'n1', address: '127.0.0.1:2379' },
  { member: 'n2', address: '127.0.0.1:22379' },
]
const consoleView: ConsoleView = { lines: [], next: 'command', foreground: null, endpoints }

test("inserts an address with the --endpoints flag, or alone if the caret is in the flag's value", () => {
  const insert = (draft: string, caret = draft.length): string =>
    insertEndpointAtCaret(draft, caret, 'h:1').line
  expect(insert('')).toBe('etcdctl --endpoints=h:1 ')
  expect(insert('get a')).toBe('get a --endpoints=h:1 ')
  expect(insert('get a ')).toBe('get a --endpoints=h:1 ')
  expect(insert('get a --endpoints=')).toBe('get a --endpoints=h:1')
  expect(insert('get a --endpoints ')).toBe('get a --endpoints h:1')
  expect(insert('get a --endpoints=x:2,')).toBe('get a --endpoints=x:2,h:1')
  expect(insertEndpointAtCaret('get  a', 4, 'h:1')).toEqual({ line: 'get --endpoints=h:1  a', at: 20 })
})

test('a completion that is an address is labeled with its member', () => {
  expect(tabCompletionLabel('127.0.0.1:22379', endpoints)).toBe('n2 = 127.0.0.1:22379')
  expect(tabCompletionLabel('--endpoints=', endpoints)).toBe('--endpoints=')
})

test('endpoints count as mentioned once an address is printed or --endpoints is typed', () => {
  expect(mentionsEndpoints(consoleView, 'get a')).toBe(false)
  expect(mentionsEndpoints(consoleView, 'get a --endpoints=')).toBe(true)
  const line = {
    number: 0,
    text: 'endpoint health',
    typedAt: { at: 0, seq: 0 },
    startedAt: { at: 0, seq: 0 },
    endedAt: null,
    state: 'waits',
    exit: null,
    pieces: [{ to: 'out', text: '127.0.0.1:2379 is healthy' }],
    sendsRequest: true,
    target: null,
  } as const
  expect(mentionsEndpoints({ ...consoleView, lines: [line] }, '')).toBe(true)
})
