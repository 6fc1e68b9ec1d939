import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { textOf } from '../../base/bytes.ts'
import { BoltDb } from '../backend/bolt-db.ts'
import { openBolt } from '../backend/bolt-reader.ts'
import { bytesSource } from '../../base/byte-source.ts'
import { decodeMember, encodeMember } from '../../model/pb/membership.ts'
import type { DirWarning } from '../../model/data-dirs/dir-warning.ts'
import { type DataFile, dataFile } from './data-file.ts'
import { filesIn, openDirs } from './inspect.ts'

/** Files of a sample without the zeros of preallocation, under another name if one is given. */
function sample(path: string): readonly DataFile[] {
  const url = new URL(`../../../tests/fixtures/${path}.tar.gz`, import.meta.url)
  const files = filesIn(path, bytesSource(readFileSync(url)))
  if (!files.ok) throw new Error(files.error)
  return files.value
}

const THREE = sample('datadir/b-three')
const SOLO = sample('datadir/a-single')
const of = (name: string): readonly DataFile[] => THREE.filter(({ path }) => path.includes(`${name}/`))
const renamed = (files: readonly DataFile[], name: string): readonly DataFile[] =>
  files.map((file) => ({ ...file, path: file.path.replace(/^.*?(?=member\/)/, `${name}/`) }))

function warnings(files: readonly DataFile[]): readonly DirWarning[] {
  const opened = openDirs(files)
  return (opened.ok ? opened.value.verdict?.warnings : null) ?? []
}

const isTrap = ({ kind }: DirWarning): boolean => kind === 'snapshot-before-3.7'

it('all members of a cluster are nothing to warn of but the trap before 3.7', () => {
  expect(warnings(THREE).filter((one) => !isTrap(one))).toEqual([])
  expect(warnings(SOLO).filter((one) => !isTrap(one))).toEqual([])
})

it('one of three cannot elect a leader', () => {
  expect(warnings(of('m2'))).toContainEqual({ kind: 'no-quorum', here: 1, voters: 3 })
})

it('directories of two clusters, and two of one member, are told apart', () => {
  const [other] = warnings([...of('m1'), ...SOLO]).filter(({ kind }) => kind === 'other-cluster')
  expect(other).toMatchObject({ clusters: [{ dirs: ['m1'] }, { dirs: ['solo'] }] })
  expect(warnings([...of('m1'), ...renamed(of('m1'), 'copy')])).toContainEqual({
    kind: 'same-member',
    dirs: ['copy', 'm1'],
  })
})

it('a db that was copied from another cluster names other voters than the log', () => {
  const isDb = ({ path }: DataFile): boolean => path.endsWith('snap/db')
  const mixed = [...of('m1').filter((file) => !isDb(file)), ...renamed(SOLO.filter(isDb), 'm1')]
  const at = of('m1')[0]?.path.replace(/member\/.*$/, 'member/snap/db') ?? ''
  const placed = mixed.map((file) => (isDb(file) ? { ...file, path: at } : file))
  expect(warnings(placed)).toContainEqual({
    kind: 'voters-differ',
    dir: 'm1',
    db: ['solo'],
    log: ['m1', 'm2', 'm3'],
  })
})

it('a db that has forgotten promotions and removals is not foreign, and 3.6 does not start on it', () => {
  const old = of('m1').map((file) => {
    if (!file.path.endsWith('snap/db')) return file
    const read = openBolt(file.source.read(0, file.source.size))
    if (!read.ok) throw new Error(read.error)
    const txn = BoltDb.opened(file.source.read(0, file.source.size), read.value).begin()
    for (const { key, value } of read.value.buckets.get('members') ?? []) {
      const member = decodeMember(value)
      if (member.ok) txn.put('members', textOf(key), encodeMember({ ...member.value, isLearner: true }))
    }
    return dataFile(file.path, txn.commit().bytes())
  })
  expect(warnings(old)[0]).toMatchObject({ kind: 'old-members', learners: ['m1', 'm2', 'm3'], removed: [] })
  const opened = openDirs(old)
  expect(opened.ok && opened.value.verdict?.byRelease['3.6'].fatal).toBe(
    'discovery failed: membership: too many learner members in cluster',
  )
})

it('a member that knows of its removal starts on no release, and the others go on without it', () => {
  const removed = sample('datadir-more/removed')
  const opened = openDirs(removed)
  const verdict = opened.ok ? opened.value.verdict : null
  expect(verdict).toMatchObject({
    boots: false,
    fatal: 'server error: the member has been permanently removed from the cluster',
  })
  expect(verdict?.warnings).toEqual([{ kind: 'removed', dir: 'c' }])
})

it('a member whose log was cut must not start beside the others: they may have been told more than it knows', () => {
  const cut = THREE.map((file) =>
    /m1\/.*\.wal$/.test(file.path) ? dataFile(file.path, file.source.read(0, 2000)) : file,
  )
  expect(warnings(cut)[0]).toEqual({ kind: 'log-cut', dirs: ['m1'] })
  const gone = THREE.filter(({ path }) => !/m1\/.*\.wal$/.test(path))
  expect(warnings(gone)[0]).toEqual({ kind: 'log-cut', dirs: ['m1'] })
})

it('who dies of damage is told apart from the others, who go on', () => {
  const damaged = THREE.map((file) =>
    file.path.endsWith('m2/member/snap/db') ? dataFile(file.path, new Uint8Array(32_768)) : file,
  )
  const opened = openDirs(damaged)
  const verdict = opened.ok ? opened.value.verdict : null
  expect(verdict?.warnings[0]).toEqual({ kind: 'dies', dirs: ['m2'] })
  expect(verdict).toMatchObject({ boots: false, serves: true, answers: 'all' })
})
