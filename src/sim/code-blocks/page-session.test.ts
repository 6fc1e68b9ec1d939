import { expect, test } from 'vitest'

import type { BlockAnswer } from '../../model/blocks.ts'
import { PageSession } from './page-session.ts'
import { readBlock } from './read-block.ts'

const sessionOf = (...texts: string[]): PageSession =>
  new PageSession(
    texts.map((text) => ({ text, runs: text.includes('etcdctl'), before: null })),
    '3.6.17',
  )

function shown(answers: readonly BlockAnswer[], block: number): string {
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
])('what is typed and what is printed in %j', (text, typed, printed) => {
  const steps = readBlock(text)
  expect(steps.map((step) => step.text)).toEqual(typed)
  expect(
    steps
      .map((step) => step.printed)
      .join('')
      .trim(),
  ).toBe(printed)
})

test('a block tells which earlier ones were not run, if one of them changes something, and runs them on request', () => {
  const session = sessionOf(
    'etcdctl get a',
    'K=a',
    'etcdctl get b',
    'etcdctl put $K 1',
    'etcdctl lock m',
    'etcdctl get $K',
  )
  expect(session.act({ does: 'run', block: 2 })).toMatchObject([{ skipped: [] }])
  expect(session.act({ does: 'run', block: 5 })[1]).toMatchObject({ skipped: [1, 3, 4] })
  const answers = session.act({ does: 'catch-up', block: 5 })
  expect(shown(answers, 5)).toBe('a\n1\n')
  expect(answers.map(({ state, skipped }) => [state, ...skipped].join())).toEqual(Array(5).fill('ended'))
})

test('the second who wants a lock gets it when the first is stopped', () => {
  const session = sessionOf('etcdctl lock m', 'etcdctl lock m')
  session.act({ does: 'run', block: 0 })
  expect(shown(session.act({ does: 'run', block: 1 }), 1)).toBe('')
  expect(shown(session.act({ does: 'stop', block: 0 }), 1)).toMatch(/^m\/[0-9a-f]+\n/)
})

test('a lease that the page prints stands for the own one, which is said once; it lasts as long as no command takes time', () => {
  const session = sessionOf(
    '$ etcdctl lease grant 5\nlease 32695410dcc0ca06 granted with TTL(5s)\n$ etcdctl put a 1 --lease=32695410dcc0ca06',
    'ETCDCTL_API=3 etcdctl lease timetolive 32695410dcc0ca06\nsleep 6\netcdctl get a',
  )
  expect(shown(session.act({ does: 'run', block: 0 }), 0)).toMatch(/granted.*\n\(stands-for\)OK\n$/)
  expect(shown(session.act({ does: 'run', block: 1 }), 1)).toMatch(
    /^\(log\)lease \w+ granted with TTL\(5s\), remaining\(4s\)\n$/,
  )
})

test('addresses stand for members in the order in which the page names them', () => {
  const session = sessionOf(
    'etcdctl --endpoints=10.0.0.7:2379 get a',
    'etcdctl --endpoints db2:2379 endpoint status',
  )
  expect(shown(session.act({ does: 'run', block: 1 }), 1)).toMatch(
    /^\(stands-for\)127.0.0.1:22379, 91bc3c398fb3c146, /,
  )
})

test('what is typed for a placeholder is one word, whatever it holds', () => {
  const session = sessionOf('etcdctl put <key> 1\netcdctl get <key>')
  expect(session.act({ does: 'run', block: 0 })).toMatchObject([{ state: 'reads' }])
  expect(shown(session.act({ does: 'type', block: 0, text: "it's; $(a)" }), 0)).toContain(
    "OK\nit's; $(a)\n1\n",
  )
})

test('an unknown flag before the command takes the next word with it', () => {
  const session = sessionOf('etcdctl --cluster endpoint hashkv', 'etcdctl --limit 1 get a')
  expect(shown(session.act({ does: 'run', block: 0 }), 0)).toContain('unknown command "hashkv"')
  expect(shown(session.act({ does: 'run', block: 1 }), 1)).toBe('')
})

test('a page that replaces the member that it asks goes on at another, and its own line starts the new one', () => {
  const session = sessionOf(
    'etcdctl member remove 8211f1d0f64f3269',
    'etcdctl member add m4 --peer-urls=http://10.0.0.4:2380',
    'export ETCD_INITIAL_CLUSTER_STATE=existing\netcd [flags] # then etcdctl',
    'etcdctl member list',
  )
  const answers = session.act({ does: 'catch-up', block: 3 })
  expect(shown(answers, 1)).toMatch(/^\(stands-for\)Member +\w+ added/)
  expect(shown(answers, 2)).toBe('(joined)')
  expect(shown(answers, 3)).toContain('started, m4, http://10.0.0.4:2380')
})
