import { readFileSync } from 'node:fs'
import { expect, it, test } from 'vitest'

import { ETCD_BUGS } from '../../model/releases/bugs.ts'
import type { EtcdRelease } from '../../model/releases/releases.ts'
import { INVARIANT_CHECKERS } from '../cluster/checkers/index.ts'
import { playLabScript } from '../../../tests/support/play.ts'

/** Scripts that were also run on real servers of both releases, with the same results as here. */
const STORIES: readonly (readonly [
  bug: keyof typeof ETCD_BUGS,
  story: string,
  having: EtcdRelease,
  fixedIn: EtcdRelease,
])[] = [
  ['txn-drops-reads', 'members-differ', '3.6.17', '3.7.0'],
  ['read-index-reuses-id', 'stale-read', '3.6.8', '3.6.9'],
  ['applies-before-save', 'lone-write', '3.5.4', '3.5.5'],
  ['forgets-compacted-revision', 'revision-goes-back', '3.5.13', '3.5.14'],
  ['saves-index-before-rows', 'index-before-data', '3.5.2', '3.5.3'],
  ['watches-from-the-start', 'watch-back-in-time', '3.5.7', '3.5.22'],
  ['stale-leader-revokes-leases', 'old-leader-revokes', '3.5.12', '3.5.13'],
]

function played(story: string, release: EtcdRelease): ReturnType<typeof playLabScript> {
  const script = readFileSync(new URL(`../../../tests/fixtures/bugs/${story}.lab`, import.meta.url), 'utf8')
  return playLabScript(script.replace(/^set release=.*$/m, `set release=${release}`))
}

it.each(STORIES)('%s: %s violates an invariant on etcd %s, and none on %s', (bug, story, before, after) => {
  expect(played(story, before).rules).toContain(ETCD_BUGS[bug].violates)
  expect(played(story, after).rules).toEqual([])
})

// On real servers, the removed and isolated leader answered on 3.4.23, 3.6.18 and 3.7.5, and not on 3.5.37.
test.each(['3.4.23', '3.5.35', '3.6.18', '3.7.5'] as const)(
  'a removed leader serves a stale read on etcd %s',
  (release) => {
    const { results, rules, causes } = played('removed-leader-read', release)
    expect(results.at(-1)?.stdout).toBe('k\nold\n')
    expect(rules).toEqual(['linearizability'])
    expect(causes).toEqual([{ kind: 'bug', bug: 'removed-leader-serves-reads', issue: 22652 }])
  },
)

test.each(['3.5.36', '3.5.37'] as const)(
  'a removed leader serves no read by itself on etcd %s',
  (release) => {
    const { results, rules } = played('removed-leader-read', release)
    expect(results.at(-1)).toMatchObject({ stdout: '', exit: 1 })
    expect(rules).toEqual([])
  },
)

test('a watch from the compaction revision receives a delete at that revision, in releases that keep it', () => {
  const watchOutput = (release: EtcdRelease): string | undefined =>
    playLabScript(`set release=${release}
set members=1
wait until leader
etcdctl put color red
etcdctl del color
etcdctl compact 3
wait 200ms
etcdctl watch color --rev=3 &
wait 300ms`).results.at(-2)?.stdout
  expect([watchOutput('3.5.15'), watchOutput('3.5.16')]).toEqual(['', 'DELETE\ncolor\n\n'])
})

test('after alarm list requests, etcd 3.5.4 takes a snapshot that it cannot restart from', () => {
  const last = (release: EtcdRelease, start = 'restart n1'): ReturnType<typeof playLabScript> =>
    playLabScript(`set release=${release}
set members=1
set snapshotCount=2
wait until leader
etcdctl put color red
etcdctl alarm list
etcdctl alarm list
etcdctl alarm list
etcdctl alarm list
crash n1
${start}
wait 2s`)
  expect(last('3.5.4', 'etcd --name n1').rules).toEqual([ETCD_BUGS['leaves-index-behind'].violates])
  expect(last('3.5.4').rules).toEqual([ETCD_BUGS['leaves-index-behind'].violates])
  expect(last('3.5.5').rules).toEqual([])
})

it('each bug names its violated invariant by the checker’s name', () => {
  const names = INVARIANT_CHECKERS.map(({ name }) => name)
  expect(
    Object.values(ETCD_BUGS).filter(({ violates }) => violates !== null && !names.includes(violates)),
  ).toEqual([])
})
