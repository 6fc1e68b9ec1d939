import { expect, test } from 'vitest'

import { openPlayground } from '../../../tests/support/plans.ts'
import { Rehearsal } from './rehearsal.ts'
import { STORAGE_ACTIONS } from './storage-actions.ts'

test('a full disk is exhausted even if no write fills a WAL segment or causes a snapshot', () => {
  const run = new Rehearsal(openPlayground().sim)
  for (const setting of ['walSegmentBytes', 'snapshotCount'] as const)
    expect(run.act({ kind: 'limit', setting, value: 1_000_000 })).toBe(true)
  run.act({ kind: 'disk-full', member: 'n1', full: true })
  STORAGE_ACTIONS['exhaust-disk'](run, 'n1')
  expect(run.sim.member('n1').fatalError).toContain('no space left on device')
})
