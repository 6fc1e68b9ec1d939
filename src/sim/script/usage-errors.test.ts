import { expect, it } from 'vitest'

import type { ReleaseName } from '../../model/releases/releases.ts'
import { playLabScript } from '../../../tests/support/play.ts'

const SAVED = 'etcdctl snapshot save ./s.db\netcdutl snapshot restore'

/** Each case was also run with the real binaries of that release. */
const CASES: readonly (readonly [release: ReleaseName, script: string, last: string])[] = [
  [
    '3.4',
    'stop n1\netcd --name n1 --auto-compaction-retention=-1',
    'error parsing CompactionRetention: time: missing unit in duration "-1"\n',
  ],
  [
    '3.4',
    'stop n1\netcd --name n1 --auto-compaction-mode=weekly',
    `error verifying flags, unknown auto-compaction-mode "weekly". See 'etcd --help'.\n`,
  ],
  ['3.4', 'etcd --name n1', 'n1: listen tcp 127.0.0.1:2380: bind: address already in use\n'],
  [
    '3.5',
    'etcd --name n1',
    'n1: discovery failed: listen tcp 127.0.0.1:2380: bind: address already in use\n',
  ],
  ['3.5', 'etcd --name n1 --pre-vote false', `failed to verify flags: 'false' is not a valid flag\n`],
  [
    '3.7',
    'stop n1\nETCD_NAME=n1 etcd --name n1',
    'conflicting environment variable is shadowed by corresponding command-line flag',
  ],
  [
    '3.7',
    'etcd --name n1 --election-timeout=100',
    'failed to verify flags: --election-timeout[100ms] should be at least as 5 times as --heartbeat-interval[100ms]\n',
  ],
  [
    '3.7',
    'etcd --name n1 --heartbeat-interval=abc',
    'invalid value "abc" for flag -heartbeat-interval: parse error\n',
  ],
  ['3.7', 'etcdctl snapshot save n1.etcd', 'Error: could not rename n1.etcd.part to n1.etcd'],
  [
    '3.7',
    `${SAVED} s.db --data-dir x/\netcdutl snapshot restore s.db --data-dir ./x`,
    'Error: data-dir "./x" not empty',
  ],
  ['3.7', `${SAVED} s.db --wal-dir n1.etcd`, 'Error: wal-dir "n1.etcd" exists\n'],
  [
    '3.7',
    `${SAVED} s.db --initial-cluster default=http://localhost:2380,b=http://localhost:2380`,
    'Error: initial cluster b=http://localhost:2380,default=http://localhost:2380 has duplicate url\n',
  ],
  ['3.7', `printf 'mod("a") >= "0"\\n\\n\\n\\n' | etcdctl txn`, 'panic: Unknown result op\n'],
  ['3.7', `printf 'mod("a") valueOf "0"\\n\\n\\n\\n' | etcdctl txn`, 'panic: Unknown result op\n'],
]

const last = (release: ReleaseName, script: string): string | undefined =>
  playLabScript(`set release=${release}\nset members=1\nwait until leader\n${script}`).out.at(-1)

it.each(CASES)('etcd %s prints its own error for %j', (release, script, expected) => {
  expect(last(release, script)?.slice(0, expected.length)).toBe(expected)
})

it('a quota of 0 means the default', () => {
  const script =
    'stop n1\netcd --name n1 --quota-backend-bytes=0\nwait until leader\netcdctl endpoint status -w fields'
  expect(last('3.7', script)).toContain('"DBSizeQuota" : 2147483648')
})
