import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { readSession } from './read-session.ts'
import { parseSession, printSession } from './session-file.ts'

test.each([
  ['a last line that does not end', 'one\ntwo'],
  ['empty lines', '\n\na\n\n'],
  ['blanks at the end of a line', 'a \n\t\n'],
  ['what nobody sees', 'a\0b\r\n\x1b[0m\n'],
  ['what looks like a sign', '"a"*3\n> b\n'],
  ['a large value', 'y'.repeat(20_000)],
])('%s is the same when it is read again', (_, text) => {
  const [first] = casesOf('== a\n$ etcdctl get a\n')
  const cases = [
    {
      ...first!,
      argv: ['etcdctl', 'put', "it's", text.slice(0, 99)],
      stdin: text,
      stdout: text,
      stderr: text,
    },
  ]
  expect(casesOf(printSession(cases))).toEqual(cases)
})

test('an id that a line created is known in the lines after it', () => {
  const [, second] = casesOf(
    '== a\n$ etcdctl lease grant 9\nbinds lease1=75cc\n== b\n$ etcdctl lease revoke 75cc\n',
  )
  expect(second?.uses).toEqual({ lease1: '75cc' })
})

test('a line that cannot be read is named', () => {
  expect(parseSession('== a\n$ etcdctl get a\nexit well\n')).toEqual({
    ok: false,
    error: 'line 3: exit takes a number, or interrupted',
  })
  expect(parseSession('== a\n$ etcdctl get a\n+ 1\n')).toEqual({ ok: false, error: 'line 3: what is "+"?' })
  expect(parseSession('== a\n')).toEqual({ ok: false, error: 'a has no command line' })
})

test('a folder with a JSON file for each case is a session, too', () => {
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-session-'))
  const record = {
    case: '01',
    in_scope: true,
    cluster: 'single member s1',
    argv: ['etcdctl', 'get', 'a'],
    exit: 0,
    stdout: '1\n',
  }
  writeFileSync(join(dir, '01.json'), JSON.stringify(record))
  expect(readSession(dir)).toEqual({
    ok: true,
    value: casesOf('cluster single member s1\n== 01\n$ etcdctl get a\n> 1\n'),
  })
  rmSync(dir, { recursive: true })
})

function casesOf(text: string): Extract<ReturnType<typeof parseSession>, { ok: true }>['value'] {
  const read = parseSession(text)
  if (!read.ok) throw new Error(read.error)
  return read.value
}
