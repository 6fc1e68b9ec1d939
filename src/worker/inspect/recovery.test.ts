import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { readDatadir } from '../../../tests/datadir.ts'
import { bytesSource } from '../../base/byte-source.ts'
import { filesIn, openDirs } from '../../etcd/datadir/inspect.ts'
import { recoveryPlan } from '../../etcd/datadir/recovery-plan.ts'
import { inspect as en } from '../../web/i18n/en/inspect.ts'
import { planLines } from '../../web/i18n/inspect-words.ts'
import { areaTexts } from '../../web/i18n/texts.ts'
import { inspect as zh } from '../../web/i18n/zh/inspect.ts'
import { tellsOfLoss } from '../../model/data-dirs/recovery-plan.ts'
import { triedPlan } from './recovery.ts'

/** Three members that a real etcd 3.4 left behind; of these the files that `stays` wants. */
function planOf(stays: (path: string) => boolean, rename = (path: string): string => path) {
  const files = [...readDatadir('b-three')].filter(([path]) => stays(path))
  const opened = openDirs(files.map(([path, bytes]) => ({ path: rename(path), source: bytesSource(bytes) })))
  const found = opened.ok ? triedPlan(opened.value) : null
  if (found === null) throw new Error('there is a way back')
  return { way: found.plan.way, does: found.plan.steps.map(({ does, member }) => `${does} ${member}`), found }
}

const WHOLE = { members: 3, revision: 15, keys: 12 }

test('one of three goes on alone, and the others join it', () => {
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
  expect(found.tried).toMatchObject(WHOLE)
  expect(found.plan.steps[3]?.command).toBe(
    'etcdctl --endpoints=http://127.0.0.1:42479 member add m2 --peer-urls=http://127.0.0.1:42580',
  )
})

test('two of three agree, and a new member takes the place of the third', () => {
  const { way, does, found } = planOf((path) => !path.startsWith('m3/') || path.endsWith('.snap'))
  expect([way, ...does]).toEqual(['start', 'start m1', 'start m2', 'remove m3', 'add m3', 'join m3'])
  expect(found.tried).toMatchObject(WHOLE)
})

test('of a db alone all three are made anew', () => {
  const { way, does, found } = planOf(
    (path) => path === 'm2/member/snap/db',
    () => 'saved.db',
  )
  expect([way, does.length]).toEqual(['restore', 6])
  expect(found.tried).toMatchObject({ members: 3 })
  expect(found.plan.steps[0]?.command).toContain(
    'etcdctl snapshot restore saved.db --name m1 --data-dir m1.etcd',
  )
  expect(found.plan.steps[0]?.command).toContain('--skip-hash-check')
})

test('of a damaged disk a copy is kept before anything else, and nothing is restored over it', () => {
  const file = '../../../tests/fixtures/started/log-zeroed-35.tar.gz'
  const archive = bytesSource(readFileSync(new URL(file, import.meta.url)))
  const files = filesIn('log-zeroed-35', archive)
  const planFor = (dir: string) => {
    const renamed = files.ok ? files.value.map((one) => ({ ...one, path: one.path.replace(/^m1/, dir) })) : []
    const opened = openDirs(renamed)
    const plan = opened.ok ? recoveryPlan(opened.value) : null
    return plan?.steps.map(({ command }) => command) ?? []
  }
  expect(planFor('m1')[0]).toBe('cp -a m1 m1.before')
  expect(planFor('m1')[1]).toContain('--data-dir m1.etcd ')
  expect(planFor('m1.etcd')[1]).toContain('--data-dir m1.new.etcd ')
})

test('whoever copies all of it sees for which machine each line is', () => {
  const { found } = planOf((path) => path.startsWith('m1/'))
  const lines = planLines(found.plan, areaTexts({ en, zh }, 'en')).split('\n')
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

const OF_3_4 = readDatadir('b-three').get('m2/member/snap/db') ?? new Uint8Array(0)
const NEWER = readFileSync(new URL('../../../tests/fixtures/backup/saved.db', import.meta.url))

test.each([
  ['a backup of 3.4', OF_3_4, false],
  ['a newer one', NEWER, true],
])('%s: clients that remember what is lost are told so, where the release can', (_, bytes, tells) => {
  const opened = openDirs([{ path: 'saved.db', source: bytesSource(bytes) }])
  const plan = opened.ok ? recoveryPlan(opened.value) : null
  const [restore] = plan?.steps ?? []
  expect(restore?.command.includes('--bump-revision 1000000000 --mark-compacted')).toBe(tells)
  expect(plan !== null && tellsOfLoss(plan)).toBe(tells)
})
