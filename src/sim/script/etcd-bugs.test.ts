import { readFileSync } from 'node:fs'
import { expect, it, test } from 'vitest'

import { BUGS } from '../../model/releases/bugs.ts'
import type { Release } from '../../model/releases/releases.ts'
import { CHECKERS } from '../cluster/checkers/index.ts'
import { play } from '../../../tests/support/play.ts'

/** Stories that were played on real servers of both releases, and ended there as they do here. */
const STORIES: readonly (readonly [
  bug: keyof typeof BUGS,
  story: string,
  having: Release,
  mended: Release,
])[] = [
  ['drops-reads-of-txn', 'members-differ', '3.6.17', '3.7.0'],
  ['asks-again-by-old-id', 'stale-read', '3.6.8', '3.6.9'],
  ['applies-before-save', 'lone-write', '3.5.4', '3.5.5'],
  ['forgets-compacted-revision', 'revision-goes-back', '3.5.13', '3.5.14'],
  ['saves-index-before-rows', 'index-before-data', '3.5.2', '3.5.3'],
  ['watches-from-the-start', 'watch-back-in-time', '3.5.7', '3.5.22'],
  ['leads-unasked', 'old-leader-revokes', '3.5.12', '3.5.13'],
]

function played(story: string, release: Release): ReturnType<typeof play> {
  const script = readFileSync(new URL(`../../../tests/fixtures/bugs/${story}.lab`, import.meta.url), 'utf8')
  return play(script.replace(/^set release=.*$/m, `set release=${release}`))
}

it.each(STORIES)('%s: %s breaks a promise on etcd %s, and none on %s', (bug, story, before, after) => {
  expect(played(story, before).rules).toContain(BUGS[bug].breaks)
  expect(played(story, after).rules).toEqual([])
})

test('a delete at the revision of a compaction is told to who watches from there, where the release keeps it', () => {
  const heard = (release: Release): string | undefined =>
    play(`set release=${release}
set members=1
wait until leader
etcdctl put color red
etcdctl del color
etcdctl compact 3
wait 200ms
etcdctl watch color --rev=3 &
wait 300ms`).results.at(-2)?.stdout
  expect([heard('3.5.15'), heard('3.5.16')]).toEqual(['', 'DELETE\ncolor\n\n'])
})

test('asked for its alarms, etcd 3.5.4 takes a snapshot from which it cannot start', () => {
  const last = (release: Release): ReturnType<typeof play> =>
    play(`set release=${release}
set members=1
set snapshotCount=2
wait until leader
etcdctl put color red
etcdctl alarm list
etcdctl alarm list
etcdctl alarm list
etcdctl alarm list
crash n1
restart n1
wait 2s`)
  expect(last('3.5.4').rules).toEqual([BUGS['leaves-index-behind'].breaks])
  expect(last('3.5.5').rules).toEqual([])
})

it('names the promise that each bug breaks as its checker does', () => {
  const names = CHECKERS.map(({ name }) => name)
  expect(Object.values(BUGS).filter(({ breaks }) => breaks !== null && !names.includes(breaks))).toEqual([])
})
