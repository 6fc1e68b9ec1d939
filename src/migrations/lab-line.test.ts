import { expect, test } from 'vitest'

import { migrateRecording } from './recording.ts'

function migrateLine(line: object): unknown {
  const recording = { config: { initialCluster: [] }, inputs: [], typed: [line] }
  return (migrateRecording(recording, 6) as { typed: { command?: string }[] }).typed[0]?.command
}

test.each([
  ['sudo etcdctl put a 1', 'etcdctl sudo etcdctl put a 1'],
  ['root@cp-1:~# ./etcdctl put a 1', 'root@cp-1:~# etcdctl ./etcdctl put a 1'],
  ['export ETCDCTL_API=3', 'etcdctl export ETCDCTL_API=3'],
  ['ETCDCTL_API=3 bin/etcdctl put a 1', 'ETCDCTL_API=3 etcdctl bin/etcdctl put a 1'],
  ['put pet cat', undefined],
  ['$ put /registry/etcd sudo', undefined],
])('the console line %j of version 6 stays what it was', (text, command) => {
  expect(migrateLine({ text })).toBe(command)
})

test('a line break in a script’s line of version 6 still separates words, unless it is quoted', () => {
  expect(migrateLine({ text: "etcdctl put\nk 'a\nb'\\\nc", apart: true })).toBe("etcdctl put k 'a\nb''\n'c")
})

test('a quoted line of version 6 that looks like a prompt stays text', () => {
  expect(migrateLine({ text: '$ etcdctl put k "a\n> b"', apart: true })).toBe('$ etcdctl put k "a\n""> b"')
})
