import { expect, test } from 'vitest'

import { Rng } from '../../base/rng.ts'
import { randomFuzzInput } from '../../../tests/support/fuzz/random-input.ts'
import { formatInputAsLabLine } from '../../model/input/input-line.ts'
import { SIM_INPUT_KINDS, getSimInputSpec, type Input } from '../../model/input/input.ts'
import { isLabVerb, parseLabLine, parseLabScript, type LabScriptAction } from './lab-script.ts'

/** Parses a line and returns its input, its script action, or the error message. */
function actionOf(text: string): LabScriptAction | Input | string {
  const line = parseLabLine(text, 1)
  if (!line.ok) return line.error
  const { action } = line.value
  return action.kind === 'input' ? action.input : action
}

test.each<[string, LabScriptAction | Input]>([
  ['', { kind: 'nothing' }],
  ['   # only a comment', { kind: 'nothing' }],
  ['wait 2s', { kind: 'wait', micros: 2_000_000 }],
  ['wait until leader # soon', { kind: 'wait-until', what: 'leader' }],
  ['crash leader', { kind: 'crash', member: 'leader' }],
  ['campaign n3', { kind: 'campaign', member: 'n3' }],
  [
    'partition n1 n2 | n3 n4 n5',
    {
      kind: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    },
  ],
  ['partition n1|n2 n3', { kind: 'partition', groups: [['n1'], ['n2', 'n3']] }],
  ['heal', { kind: 'heal' }],
  ['start n6', { kind: 'start', member: 'n6' }],
  ['start n2 --force-new-cluster', { kind: 'restart', member: 'n2', forceNewCluster: true }],
  ['cut n1 -> n2', { kind: 'cut', from: 'n1', to: 'n2' }],
  ['restore-link n1->n2', { kind: 'restore-link', from: 'n1', to: 'n2' }],
  [
    'delay next MsgApp from n1 to n2 by 200ms',
    { kind: 'delay-next', type: 'MsgApp', from: 'n1', to: 'n2', micros: 200_000 },
  ],
  ['drop next MsgVote from n1 to n3', { kind: 'drop-next', type: 'MsgVote', from: 'n1', to: 'n3' }],
  ['slow-disk n2 200ms', { kind: 'slow-disk', member: 'n2', micros: 200_000 }],
  ['stop n2', { kind: 'stop', member: 'n2' }],
  ['torn-write follower', { kind: 'torn-write', member: 'follower' }],
  ['wipe n2', { kind: 'wipe', member: 'n2' }],
  ['disk-full n2', { kind: 'disk-full', member: 'n2', full: true }],
  ['disk-full n2 off', { kind: 'disk-full', member: 'n2', full: false }],
  ['flip-byte n2 wal 4100', { kind: 'flip-byte', member: 'n2', file: 'wal', offset: 4100 }],
  ['bit-rot n2 db', { kind: 'bit-rot', member: 'n2', file: 'db' }],
  ['copy-dir n2 as A', { kind: 'copy-dir', member: 'n2', as: 'A' }],
  ['restore-dir n2 A', { kind: 'restore-dir', member: 'n2', copy: 'A' }],
  [
    'restore n1 from backup.db --bump-revision=1000',
    { kind: 'restore', client: null, member: 'n1', path: 'backup.db', bump: 1000 },
  ],
  [
    'ETCD_NAME="n4" as c2 etcd --initial-cluster-state existing &',
    {
      kind: 'etcd',
      client: 'c2',
      argv: [['--initial-cluster-state'], ['existing']],
      variables: new Map([['NAME', 'n4']]),
    },
  ],
  ['loss 5%', { kind: 'loss', permille: 50 }],
  ['loss 0.5%', { kind: 'loss', permille: 5 }],
  ['latency n1 -> n2 80ms', { kind: 'latency', from: 'n1', to: 'n2', micros: 80_000 }],
  ['jitter 20ms', { kind: 'jitter', micros: 20_000 }],
  ['set workload=3', { kind: 'set', assignment: 'workload=3' }],
  [
    'etcdctl get k',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['get'], ['k']],
      stdin: null,
      background: false,
    },
  ],
  ['interrupt', { kind: 'interrupt', client: null }],
  ['interrupt c2', { kind: 'interrupt', client: 'c2' }],
  [
    'as c2 etcdctl get k',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: 'c2',
      argv: [['get'], ['k']],
      stdin: null,
      background: false,
    },
  ],
  [
    String.raw`printf 'x\nput lock A --lease=$lease\n' | as c2 etcdctl txn &`,
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: 'c2',
      argv: [['txn']],
      stdin: ['x\nput lock A --lease=', { variable: 'lease' }, '\n'],
      background: true,
    },
  ],
  [
    String.raw`printf 'a\n\nget k\n\n\n' | etcdctl txn &`,
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['txn']],
      stdin: ['a\n\nget k\n\n\n'],
      background: true,
    },
  ],
  [
    'echo a "b c" | etcdctl put k',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['put'], ['k']],
      stdin: ['a', ' ', 'b c', '\n'],
      background: false,
    },
  ],
  [
    'ETCDCTL_API=3 etcdctl get k',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['get'], ['k']],
      stdin: null,
      background: false,
    },
  ],
  [
    'ETCDCTL_API=3 ETCDCTL_WRITE_OUT=json etcdctl get k',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['--write-out=json'], ['get'], ['k']],
      stdin: null,
      background: false,
    },
  ],
  [
    'etcdctl put k v &',
    {
      kind: 'etcdctl',
      tool: 'etcdctl',
      client: null,
      argv: [['put'], ['k'], ['v']],
      stdin: null,
      background: true,
    },
  ],
])('parses %s', (text, action) => {
  expect(actionOf(text)).toEqual(action)
})

test('reconfigure takes the new voters, an --explicit flag, or leave', () => {
  expect(actionOf('reconfigure n1 n4 n5')).toEqual({
    kind: 'reconfigure',
    voters: ['n1', 'n4', 'n5'],
    explicit: false,
  })
  expect(actionOf('reconfigure leader n4 --explicit')).toMatchObject({ explicit: true })
  expect(actionOf('reconfigure leave')).toEqual({ kind: 'leave-joint' })
  expect(actionOf('reconfigure')).toContain('reconfigure n1 n4 n5')
})

test('words are quoted as in a POSIX shell, and $n4 is an ID placeholder', () => {
  expect(actionOf(`etcdctl put 'a b' "c \\" $n4 \\x" d\\ e f'$n1'g ''`)).toEqual({
    kind: 'etcdctl',
    tool: 'etcdctl',
    client: null,
    argv: [['put'], ['a b'], ['c " ', { variable: 'n4' }, ' \\x'], ['d e'], ['f$n1g'], ['']],
    stdin: null,
    background: false,
  })
  expect(actionOf('etcdctl put cost 5$ a#b')).toMatchObject({ argv: [['put'], ['cost'], ['5$'], ['a#b']] })
})

test.each([
  ['dance', 'there is no verb "dance"'],
  ['restore n2', 'restore n1 from backup.db'],
  ['restore n2 from', 'restore n1 from backup.db'],
  ['etcd --name n2 | cat', '"|" has no meaning in an etcd line'],
  ['start n2 --force', 'usage: start n2 --force-new-cluster, or start n2 --quota-backend-bytes 2147483648'],
  ['heal n2', 'usage: heal'],
  ['disk-full n2 on', 'disk-full n2'],
  ['flip-byte n2 wal', 'flip-byte n2 wal 4100'],
  ['flip-byte n2 ../x 1', 'flip-byte n2 wal 4100'],
  ['bit-rot n2 keys', 'bit-rot n2 db'],
  ['copy-dir n2 A', 'copy-dir n2 as A'],
  ['restore-dir n2', 'restore-dir n2 A'],
  ['crash', 'usage: crash n2'],
  ['crash n1 n2', 'usage: crash n2'],
  ['crash $n1', 'only in etcdctl lines'],
  ['crash n1 &', 'only in etcdctl lines'],
  ['wait', 'wait 2s'],
  ['wait 2', '"2" is not a time'],
  ['wait 2d', '"2d" is not a time'],
  ['wait until dawn', 'leader, committed or healthy'],
  ['partition n1 n2', 'partition n1 n2 | n3 n4 n5'],
  ['cut n1 n2', 'cut n1 -> n2'],
  ['cut n1 -> n1', 'cut n1 -> n2'],
  ['drop next MsgLove from n1 to n2', 'no message type "MsgLove"'],
  ['loss 101%', 'loss 5%'],
  ['loss 5', 'loss 5%'],
  ['etcdctl put "k v', 'a " is not closed'],
  ['etcdctl put k v & get k', '"&" is allowed only at the end'],
  ['etcdctl get a | wc', 'a pipe'],
  ['echo & touch a | etcdctl put a', "usage: echo '…' | etcdctl"],
  ['echo <<< a | etcdctl put a', "usage: echo '…' | etcdctl"],
  ['echo a | wc', "usage: echo '…' | etcdctl"],
  ['as n1 etcdctl get a', 'with c1 to c9'],
  ['as c2 get a', 'usage: as c2 etcdctl'],
  ['interrupt n1', 'interrupt c2'],
])('rejects %s', (text, expectedError) => {
  expect(actionOf(text)).toContain(expectedError)
})

test('a script error gives the number of the first invalid line', () => {
  expect(parseLabScript('# one\nwait 1s\n\ncrash\ndance\n')).toEqual({
    ok: false,
    error: 'line 4: usage: crash n2',
  })
  const lines = parseLabScript('# one\r\nwait 1s\r\n\r\nheal\r\n')
  expect(lines.ok && lines.value.map(({ lineNumber, text }) => [lineNumber, text])).toEqual([
    [2, 'wait 1s'],
    [4, 'heal'],
  ])
})

test('a line that starts with an etcdctl variable is recognized as lab script', () => {
  expect(['ETCDCTL_API=3', 'etcdctl', 'printf', 'crash', 'put', 'A=b'].map(isLabVerb)).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
  ])
  expect(parseLabLine('ETCDCTL_API=3 put a 1', 1)).toEqual({
    ok: false,
    error: 'a variable must match its command: ETCDCTL_ for etcdctl, ETCD_ for etcd',
  })
})

test('every input that lab script can express round-trips through its line', () => {
  const rng = Rng.fromSeed(1)
  const names = ['n1', 'n2', 'n3']
  const fuzzedKinds = SIM_INPUT_KINDS.filter(
    (kind) => getSimInputSpec(kind).fuzzWeight > 0 && getSimInputSpec(kind).lines.length > 0,
  )
  expect(fuzzedKinds.length).toBeGreaterThan(12)
  for (const kind of fuzzedKinds) {
    for (let i = 0; i < 20; i++) {
      const input = randomFuzzInput(kind, rng, names)
      // Skip partitions with an empty group, which lab script cannot express.
      if (input?.kind === 'partition' && input.groups.some((group) => group.length === 0)) continue
      if (input !== null) expect(actionOf(formatInputAsLabLine(input) ?? '')).toEqual(input)
    }
  }
})

test.each([
  'start n2 --force-new-cluster',
  'restart n2',
  'reconfigure n1 n4 --explicit',
  'disk-full n2',
  'disk-full n2 off',
  'flip-byte n2 wal 4100',
  'restore-dir n2 A',
  'loss 0.5%',
  'slow-disk n1 1.5s',
])('%s round-trips through parsing and formatting', (text) => {
  expect(formatInputAsLabLine(actionOf(text) as Input)).toBe(text)
})

test('an input that targets one in-flight message has no lab script line', () => {
  expect(formatInputAsLabLine({ kind: 'drop', message: 7 })).toBeNull()
})

test('the length of a script and the words of a line are limited', () => {
  expect(parseLabScript('\n'.repeat(1_000_001))).toMatchObject({
    error: 'a script has at most 1000000 characters',
  })
  expect(parseLabLine(`etcdctl${' a'.repeat(4095)}`, 1).ok).toBe(true)
  expect(actionOf(`etcdctl${' a'.repeat(4096)}`)).toBe('a line has at most 4096 words')
})
