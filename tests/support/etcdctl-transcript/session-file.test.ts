import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { readEtcdctlTranscript } from './read-session.ts'
import { parseEtcdctlTranscript, formatEtcdctlTranscript } from './session-file.ts'

test.each([
  ['an unterminated last line', 'one\ntwo'],
  ['empty lines', '\n\na\n\n'],
  ['trailing whitespace', 'a \n\t\n'],
  ['a control character', 'a\0b\r\n\x1b[0m\n'],
  ['text that looks like a line prefix', '"a"*3\n> b\n'],
  ['a large value', 'y'.repeat(20_000)],
])('%s survives a round trip', (_, text) => {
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
  expect(casesOf(formatEtcdctlTranscript(cases))).toEqual(cases)
})

test('an ID bound by one case is tracked in later cases', () => {
  const [, second] = casesOf(
    '== a\n$ etcdctl lease grant 9\nbinds lease1=75cc\n== b\n$ etcdctl lease revoke 75cc\n',
  )
  expect(second?.uses).toEqual({ lease1: '75cc' })
})

test('a parse error names the line', () => {
  expect(parseEtcdctlTranscript('== a\n$ etcdctl get a\nexit well\n')).toEqual({
    ok: false,
    error: 'line 3: exit takes a number, or interrupted',
  })
  expect(parseEtcdctlTranscript('== a\n$ etcdctl get a\n+ 1\n')).toEqual({
    ok: false,
    error: 'line 3: what is "+"?',
  })
  expect(parseEtcdctlTranscript('== a\n')).toEqual({ ok: false, error: 'a has no command line' })
})

test('a folder with one JSON file per case is read as a session', () => {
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
  expect(readEtcdctlTranscript(dir)).toEqual({
    ok: true,
    value: casesOf('cluster single member s1\n== 01\n$ etcdctl get a\n> 1\n'),
  })
  rmSync(dir, { recursive: true })
})

function casesOf(text: string): Extract<ReturnType<typeof parseEtcdctlTranscript>, { ok: true }>['value'] {
  const read = parseEtcdctlTranscript(text)
  if (!read.ok) throw new Error(read.error)
  return read.value
}
