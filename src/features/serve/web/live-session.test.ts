import { expect, test } from 'vitest'

import { START_POS } from '../../../model/position.ts'
import { LiveConsole } from './live-session.ts'

test('a line waits, listens or ends, and a lost connection fails only those that are running', async () => {
  const terminal = new LiveConsole()
  const [, watch] = ['get', 'watch', 'put'].map((text) => terminal.add(text, START_POS))
  terminal.receive({ kind: 'output', line: 1, stdout: 'PUT', stderr: '', isStreaming: true, exit: null })
  terminal.receive({ kind: 'output', line: 2, stdout: 'OK', stderr: '', isStreaming: false, exit: 0 })
  expect(terminal.read().lines.map(({ state }) => state)).toEqual(['waits', 'listens', 'ended'])
  expect(terminal.newestRunning()).toBe(1)
  terminal.fail('closed')
  expect(terminal.read().lines.map(({ exit }) => exit)).toEqual([2, 2, 0])
  expect(await watch?.ended).toMatchObject({ stdout: 'PUT', stderr: 'closed\n' })
})
