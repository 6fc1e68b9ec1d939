import { expect, test } from 'vitest'

import type { CodeBlockResult } from '../model/doc-blocks.ts'
import { DocsPageSession } from './page-session.ts'
import { parseCodeBlock } from './parse-code-block.ts'

const sessionOf = (...texts: string[]): DocsPageSession =>
  new DocsPageSession(
    texts.map((text) => ({ text, runnable: text.includes('etcdctl'), before: null })),
    '3.6.17',
  )

function outputOf(answers: readonly CodeBlockResult[], block: number): string {
  const pieces = answers.find((one) => one.block === block)?.lines.flatMap((line) => line.pieces) ?? []
  return pieces
    .map((one) => (one.to === 'note' ? `(${one.note.kind})` : one.to === 'log' ? '(log)' : one.text))
    .join('')
}

test.each([
  ['me@host:~$ etcdctl put a \\\n> 1\nOK\n$', ['etcdctl put a \\\n1'], 'OK'],
  ['[root@m1 ~]# etcdctl get a\na\n1', ['etcdctl get a'], 'a\n1'],
  [
    'time etcdctl put t 1\n"$BIN"/etcdctl put u 1\nOK',
    ['time etcdctl put t 1', '"$BIN"/etcdctl put u 1'],
    'OK',
  ],
  ['# etcdctl get a\na', ['etcdctl get a'], 'a'],
  ['# read it\n  A=1\n  etcdctl get a\n<<COMMENT\na=1\nCOMMENT', ['A=1', 'etcdctl get a'], 'a=1'],
  [
    '$ etcdctl txn -i\ncompares:\nmod("a") > "0"\n\nsuccess requests (get, put, del):\nget a\n\nSUCCESS',
    ['etcdctl txn -i', 'mod("a") > "0"\n', '\n', 'get a\n', '\n', '\n'],
    'SUCCESS',
  ],
])('separates commands from output in %j', (text, typed, printed) => {
  const steps = parseCodeBlock(text)
  expect(steps.map((step) => step.text)).toEqual(typed)
  expect(
    steps
      .map((step) => step.printed)
      .join('')
      .trim(),
  ).toBe(printed)
})

test('a block lists the earlier blocks that were skipped if one changes state, and runs them on request', () => {
  const session = sessionOf(
    'etcdctl get a',
    'K=a',
    'etcdctl get b',
    'etcdctl put $K 1',
    'etcdctl lock m',
    'etcdctl get $K',
  )
  expect(session.act({ action: 'run', block: 2 })).toMatchObject([{ skipped: [] }])
  expect(session.act({ action: 'run', block: 5 })[1]).toMatchObject({ skipped: [1, 3, 4] })
  const answers = session.act({ action: 'catch-up', block: 5 })
  expect(outputOf(answers, 5)).toBe('a\n1\n')
  expect(answers.map(({ state, skipped }) => [state, ...skipped].join())).toEqual(Array(5).fill('ended'))
})

test('a second lock command acquires the lock when the first is stopped', () => {
  const session = sessionOf('etcdctl lock m', 'etcdctl lock m')
  session.act({ action: 'run', block: 0 })
  expect(outputOf(session.act({ action: 'run', block: 1 }), 1)).toBe('')
  expect(outputOf(session.act({ action: 'stop', block: 0 }), 1)).toMatch(/^m\/[0-9a-f]+\n/)
})

test('a lease ID from the page is replaced with the real one and noted once; its TTL runs only while commands do', () => {
  const session = sessionOf(
    '$ etcdctl lease grant 5\nlease 32695410dcc0ca06 granted with TTL(5s)\n$ etcdctl put a 1 --lease=32695410dcc0ca06',
    'ETCDCTL_API=3 etcdctl lease timetolive 32695410dcc0ca06\nsleep 6\netcdctl get a',
  )
  expect(outputOf(session.act({ action: 'run', block: 0 }), 0)).toMatch(/granted.*\n\(substituted\)OK\n$/)
  expect(outputOf(session.act({ action: 'run', block: 1 }), 1)).toMatch(
    /^\(log\)lease \w+ granted with TTL\(5s\), remaining\(4s\)\n$/,
  )
})

test('addresses map to members in the order in which the page mentions them', () => {
  const session = sessionOf(
    'etcdctl --endpoints=10.0.0.7:2379 get a',
    'etcdctl --endpoints db2:2379 endpoint status',
  )
  expect(outputOf(session.act({ action: 'run', block: 1 }), 1)).toMatch(
    /^\(substituted\)127.0.0.1:22379, 91bc3c398fb3c146, /,
  )
})

test('input for a placeholder is quoted as a single word', () => {
  const session = sessionOf('etcdctl put <key> 1\netcdctl get <key>')
  expect(session.act({ action: 'run', block: 0 })).toMatchObject([{ state: 'reads' }])
  expect(outputOf(session.act({ action: 'type', block: 0, text: "it's; $(a)" }), 0)).toContain(
    "OK\nit's; $(a)\n1\n",
  )
})

test('an unknown flag before the command consumes the next word', () => {
  const session = sessionOf('etcdctl --cluster endpoint hashkv', 'etcdctl --limit 1 get a')
  expect(outputOf(session.act({ action: 'run', block: 0 }), 0)).toContain('unknown command "hashkv"')
  expect(outputOf(session.act({ action: 'run', block: 1 }), 1)).toBe('')
})

test('after a page removes its own endpoint, commands use another member, and its etcd line starts the replacement', () => {
  const session = sessionOf(
    'etcdctl member remove 8211f1d0f64f3269',
    'etcdctl member add m4 --peer-urls=http://10.0.0.4:2380',
    'export ETCD_INITIAL_CLUSTER_STATE=existing\netcd [flags] # then etcdctl',
    'etcdctl member list',
  )
  const answers = session.act({ action: 'catch-up', block: 3 })
  expect(outputOf(answers, 1)).toMatch(/^\(substituted\)Member +\w+ added/)
  expect(outputOf(answers, 2)).toBe('(joined)')
  expect(outputOf(answers, 3)).toContain('started, m4, http://10.0.0.4:2380')
})
