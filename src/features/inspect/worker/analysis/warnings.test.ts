import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { decodeUtf8 } from '../../../../base/bytes.ts'
import { BoltDb } from '../../../../etcd/backend/bolt-db.ts'
import { openBolt } from '../../../../etcd/backend/bolt-reader.ts'
import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { decodeMember, encodeMember } from '../../../../model/pb/membership.ts'
import type { DataDirWarning } from '../../model/dir-warning.ts'
import { type DataDirFile, createDataDirFile } from '../../../../etcd/datadir/data-file.ts'
import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { openDataDirs } from './inspect.ts'

/** Loads the files of a sample data directory archive. */
function sample(path: string): readonly DataDirFile[] {
  const url = new URL(`../../../../../tests/fixtures/${path}.tar.gz`, import.meta.url)
  const files = extractIfArchive(path, byteSourceFromArray(readFileSync(url)))
  if (!files.ok) throw new Error(files.error)
  return files.value
}

const THREE = sample('datadir/b-three')
const SOLO = sample('datadir/a-single')
const memberFiles = (name: string): readonly DataDirFile[] =>
  THREE.filter(({ path }) => path.includes(`${name}/`))
const renamed = (files: readonly DataDirFile[], name: string): readonly DataDirFile[] =>
  files.map((file) => ({ ...file, path: file.path.replace(/^.*?(?=member\/)/, `${name}/`) }))

function warnings(files: readonly DataDirFile[]): readonly DataDirWarning[] {
  const opened = openDataDirs(files)
  return (opened.ok ? opened.value.verdict?.warnings : null) ?? []
}

const isUpgradeWarning = ({ kind }: DataDirWarning): boolean => kind === 'snapshot-before-3.7'

it('a complete cluster gives no warning except the one about upgrading to 3.7', () => {
  expect(warnings(THREE).filter((one) => !isUpgradeWarning(one))).toEqual([])
  expect(warnings(SOLO).filter((one) => !isUpgradeWarning(one))).toEqual([])
})

it('warns that one member out of three has no quorum', () => {
  expect(warnings(memberFiles('m2'))).toContainEqual({ kind: 'no-quorum', here: 1, voters: 3 })
})

it('warns about directories from different clusters, and about two copies of one member', () => {
  const [other] = warnings([...memberFiles('m1'), ...SOLO]).filter(({ kind }) => kind === 'other-cluster')
  expect(other).toMatchObject({ clusters: [{ dirs: ['m1'] }, { dirs: ['solo'] }] })
  expect(warnings([...memberFiles('m1'), ...renamed(memberFiles('m1'), 'copy')])).toContainEqual({
    kind: 'same-member',
    dirs: ['copy', 'm1'],
  })
})

it('warns that a db copied from another cluster lists different voters than the WAL', () => {
  const isDb = ({ path }: DataDirFile): boolean => path.endsWith('snap/db')
  const mixed = [...memberFiles('m1').filter((file) => !isDb(file)), ...renamed(SOLO.filter(isDb), 'm1')]
  const at = memberFiles('m1')[0]?.path.replace(/member\/.*$/, 'member/snap/db') ?? ''
  const placed = mixed.map((file) => (isDb(file) ? { ...file, path: at } : file))
  expect(warnings(placed)).toContainEqual({
    kind: 'voters-differ',
    dir: 'm1',
    db: ['solo'],
    log: ['m1', 'm2', 'm3'],
  })
})

it('a db that missed promotions and removals is reported as stale rather than foreign, and 3.6 does not boot on it', () => {
  const old = memberFiles('m1').map((file) => {
    if (!file.path.endsWith('snap/db')) return file
    const read = openBolt(file.source.read(0, file.source.size))
    if (!read.ok) throw new Error(read.error)
    const txn = BoltDb.open(file.source.read(0, file.source.size), read.value).begin()
    for (const { key, value } of read.value.buckets.get('members') ?? []) {
      const member = decodeMember(value)
      if (member.ok) txn.put('members', decodeUtf8(key), encodeMember({ ...member.value, isLearner: true }))
    }
    return createDataDirFile(file.path, txn.commit().bytes())
  })
  expect(warnings(old)[0]).toMatchObject({ kind: 'old-members', learners: ['m1', 'm2', 'm3'], removed: [] })
  const opened = openDataDirs(old)
  expect(opened.ok && opened.value.verdict?.byRelease['3.6'].fatal).toBe(
    'discovery failed: membership: too many learner members in cluster',
  )
})

it('a member that has committed its own removal does not boot, and is reported as removed', () => {
  const removed = sample('datadir-more/removed')
  const opened = openDataDirs(removed)
  const verdict = opened.ok ? opened.value.verdict : null
  expect(verdict).toMatchObject({
    boots: false,
    fatal: 'server error: the member has been permanently removed from the cluster',
  })
  expect(verdict?.warnings).toEqual([{ kind: 'removed', dir: 'c' }])
})

it('warns about a member whose WAL is truncated or missing, since it may have acknowledged entries it no longer has', () => {
  const cut = THREE.map((file) =>
    /m1\/.*\.wal$/.test(file.path) ? createDataDirFile(file.path, file.source.read(0, 2000)) : file,
  )
  expect(warnings(cut)[0]).toEqual({ kind: 'log-cut', dirs: ['m1'] })
  const gone = THREE.filter(({ path }) => !/m1\/.*\.wal$/.test(path))
  expect(warnings(gone)[0]).toEqual({ kind: 'log-cut', dirs: ['m1'] })
})

it('names the member that fails on a corrupt db, while the others keep serving', () => {
  const damaged = THREE.map((file) =>
    file.path.endsWith('m2/member/snap/db') ? createDataDirFile(file.path, new Uint8Array(32_768)) : file,
  )
  const opened = openDataDirs(damaged)
  const verdict = opened.ok ? opened.value.verdict : null
  expect(verdict?.warnings[0]).toEqual({ kind: 'dies', dirs: ['m2'] })
  expect(verdict).toMatchObject({ boots: false, serves: true, answers: 'all' })
})
