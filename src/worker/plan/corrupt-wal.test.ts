import { expect, test } from 'vitest'

import { openPlayground } from '../../../tests/support/plans.ts'
import { planCorruptWal } from './corrupt-wal.ts'
import { Rehearsal } from './rehearsal.ts'
import { sampleWrite } from './storage-actions.ts'

test.each([1, 2])('after %i corruptions amid writes, rotations and snapshots, a restart fails', (presses) => {
  const run = new Rehearsal(openPlayground().sim)
  for (let i = 0; i < 90; i++) {
    if (i % 3 === 0) run.send(sampleWrite(run), 'n3')
    run.wait(7000)
    const trial = run.clone()
    for (let press = 0; press < presses; press++) expect(planCorruptWal(trial, 'n1').ok).toBe(true)
    for (const kind of ['crash', 'restart'] as const) trial.act({ kind, member: 'n1' })
    expect(trial.sim.member('n1').fatalError).toContain('crc mismatch')
  }
})

test('a wiped member has nothing to corrupt', () => {
  const run = new Rehearsal(openPlayground().sim)
  for (const kind of ['crash', 'wipe'] as const) run.act({ kind, member: 'n1' })
  expect(planCorruptWal(run, 'n1')).toMatchObject({ error: { why: 'nothing-to-corrupt' } })
})
