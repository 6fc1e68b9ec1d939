import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { readDataDirFixture } from '../../../../tests/datadir.ts'
import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { extractIfArchive } from '../../../etcd/datadir/archive.ts'
import { openDataDirs } from './analysis/inspect.ts'
import { buildRecoveryPlan } from './analysis/recovery-plan.ts'
import { formatRecoveryCommands } from '../i18n/inspect-report.ts'
import { inspectTexts } from '../i18n/inspect.ts'
import { createCatalogTranslator } from '../../../web/i18n/translator.ts'
import { usesMarkCompacted } from '../model/recovery-plan.ts'
import { planAndTestRecovery } from './recovery.ts'

/** Plans a recovery from the data dirs of three real etcd 3.4 members, using only the files that `keep` accepts. */
function planOf(keep: (path: string) => boolean, rename = (path: string): string => path) {
  const files = [...readDataDirFixture('b-three')].filter(([path]) => keep(path))
  const opened = openDataDirs(
    files.map(([path, bytes]) => ({ path: rename(path), source: byteSourceFromArray(bytes) })),
  )
  const found = opened.ok ? planAndTestRecovery(opened.value) : null
  if (found === null) throw new Error('no recovery plan')
  return {
    way: found.plan.strategy,
    does: found.plan.steps.map(({ action, member }) => `${action} ${member}`),
    found,
  }
}

const RECOVERED = { members: 3, revision: 15, keys: 12 }

test('one of three members restarts alone, and the others join it', () => {
  const { way, does, found } = planOf((path) => path.startsWith('m1/'))
  expect([way, ...does]).toEqual([
    'alone',
    'keep m1',
    'alone m1',
    'again m1',
    'add m2',
    'join m2',
    'add m3',
    'join m3',
  ])
  expect(found.trial).toMatchObject(RECOVERED)
  expect(found.plan.steps[3]?.command).toBe(
    'etcdctl --endpoints=http://127.0.0.1:42479 member add m2 --peer-urls=http://127.0.0.1:42580',
  )
})

test('two of three members restart, and a new member replaces the third', () => {
  const { way, does, found } = planOf((path) => !path.startsWith('m3/') || path.endsWith('.snap'))
  expect([way, ...does]).toEqual([
    'start',
    'keep m1',
    'keep m2',
    'start m1',
    'start m2',
    'remove m3',
    'add m3',
    'join m3',
  ])
  expect(found.trial).toMatchObject(RECOVERED)
})

test('all three members are restored from a single db file', () => {
  const { way, does, found } = planOf(
    (path) => path === 'm2/member/snap/db',
    () => 'saved.db',
  )
  expect([way, does.length]).toEqual(['restore', 6])
  expect(found.trial).toMatchObject({ members: 3 })
  expect(found.plan.steps[0]?.command).toContain(
    'etcdctl snapshot restore saved.db --name m1 --data-dir m1.etcd',
  )
  expect(found.plan.steps[0]?.command).toContain('--skip-hash-check')
})

test('a damaged data dir is backed up first, and never overwritten by the restore', () => {
  const file = '../../../../tests/fixtures/started/log-zeroed-35.tar.gz'
  const archive = byteSourceFromArray(readFileSync(new URL(file, import.meta.url)))
  const files = extractIfArchive('log-zeroed-35', archive)
  const planFor = (dir: string) => {
    const renamed = files.ok ? files.value.map((one) => ({ ...one, path: one.path.replace(/^m1/, dir) })) : []
    const opened = openDataDirs(renamed)
    const plan = opened.ok ? buildRecoveryPlan(opened.value) : null
    return plan?.steps.map(({ command }) => command) ?? []
  }
  expect(planFor('m1')[0]).toBe('cp -a m1 m1.before')
  expect(planFor('m1')[1]).toContain('--data-dir m1.etcd ')
  expect(planFor('m1.etcd')[1]).toContain('--data-dir m1.new.etcd ')
})

test('the copied plan shows which machine each command is for', () => {
  const { found } = planOf((path) => path.startsWith('m1/'))
  const lines = formatRecoveryCommands(found.plan, createCatalogTranslator(inspectTexts, 'en')).split('\n')
  expect(lines.filter((line) => /^(###|etcd)/.test(line)).map((line) => line.slice(0, 20))).toEqual([
    '### On m1',
    'etcd --name m1 --dat',
    'etcd --name m1 --dat',
    'etcdctl --endpoints=',
    '### On m2',
    'etcd --name m2 --dat',
    '### On m1',
    'etcdctl --endpoints=',
    '### On m3',
    'etcd --name m3 --dat',
  ])
})

const OF_3_4 = readDataDirFixture('b-three').get('m2/member/snap/db') ?? new Uint8Array(0)
const NEWER = readFileSync(new URL('../../../../tests/fixtures/backup/saved.db', import.meta.url))

test.each([
  ['a backup of 3.4', OF_3_4, false],
  ['a newer one', NEWER, true],
])(
  '%s: the restore bumps the revision so that clients notice the loss, if the release supports it',
  (_, bytes, bumps) => {
    const opened = openDataDirs([{ path: 'saved.db', source: byteSourceFromArray(bytes) }])
    const plan = opened.ok ? buildRecoveryPlan(opened.value) : null
    const [restore] = plan?.steps ?? []
    expect(restore?.command.includes('--bump-revision 1000000000 --mark-compacted')).toBe(bumps)
    expect(plan !== null && usesMarkCompacted(plan)).toBe(bumps)
  },
)
