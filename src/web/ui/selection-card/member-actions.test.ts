import { expect, test } from 'vitest'

import { createStaticSession } from '../../../../tests/support/static-session.tsx'
import {
  createHealthyTestWorld,
  createTestMemberView,
  createTestWorld,
} from '../../../../tests/support/worlds.ts'
import { getTranslator } from '../../../i18n/translator.ts'
import type { MemberView, NetworkLinksView } from '../../../model/frames/world.ts'
import { SLOW_FSYNC_MICROS } from '../../session/fault-inputs.ts'
import { listMemberFaults, listRoleActions } from './member-actions.ts'

const t = getTranslator('en')
const SLOW_DISK = { ...createTestMemberView('n1').disk, fsyncMicros: 200_000 }
const STALE = { status: 'down', last: { index: 0, term: 0 }, commit: 0 } as const

/** Lists the actions for n1, in a cluster that n2 leads. */
function listActions(
  n1: Partial<MemberView>,
  groups: NetworkLinksView['groups'] = null,
  { hidesHints = false } = {},
) {
  const member = createTestMemberView('n1', n1)
  const { links } = createHealthyTestWorld(3)
  const world = createTestWorld(
    [member, createTestMemberView('n2', { role: 'leader' }), createTestMemberView('n3')],
    {
      links: { ...links, groups },
    },
  )
  Object.assign(world.cluster.committed, { last: 1 })
  return [
    ...listRoleActions(member, world, t, { hidesHints, voteOffer: null }),
    ...Object.values(listMemberFaults(member, world, t, 4000)).flat(),
  ]
}

const RUNNING_FAULTS =
  'Crash, Pause, Isolate, Slow disk, Fill disk, Corrupt, Shut down, Torn write, Lying fsync'

test.each<[Partial<MemberView>, string]>([
  [{}, `Campaign, Make leader, Remove, ${RUNNING_FAULTS}`],
  [{ role: 'leader' }, `Remove, ${RUNNING_FAULTS}`],
  [{ status: 'down' }, 'Remove, Replace, Restart, Wipe, Isolate, Slow disk, Fill disk, Corrupt, Lying fsync'],
  [
    { status: 'paused' },
    'Remove, Crash, Resume, Isolate, Slow disk, Fill disk, Corrupt, Torn write, Lying fsync',
  ],
  [{ isVoter: false, isLearner: true }, `Promote, Remove, ${RUNNING_FAULTS}`],
  [{ status: 'down', unstarted: true }, 'Remove, Start'],
  [{ isVoter: false }, 'Crash, Pause, Shut down, Torn write'],
])('a member with %j offers "%s"', (changes, labels) => {
  expect(
    listActions(changes)
      .filter(({ peer }) => peer === undefined)
      .map(({ label }) => label)
      .join(', '),
  ).toBe(labels)
})

test('an exercise has no button that does its steps for the student', () => {
  expect(listActions(STALE, null, { hidesHints: true }).map(({ label }) => label)).not.toContain('Replace')
  const learner = listActions({ isVoter: false, isLearner: true }, null, { hidesHints: true })
  expect(learner.filter(({ isPrimary }) => isPrimary === true)).toEqual([])
})

test.each<[string, Partial<MemberView>, NetworkLinksView['groups'], object]>([
  ['Pause', {}, null, { kind: 'pause', member: 'n1' }],
  ['Resume', { status: 'paused' }, null, { kind: 'resume', member: 'n1' }],
  ['Campaign', {}, null, { kind: 'campaign', member: 'n1' }],
  ['Make leader', {}, null, { kind: 'transfer', member: 'n1' }],
  ['Promote', { isVoter: false, isLearner: true }, null, { request: { verb: 'member-promote' } }],
  ['Slow disk', {}, null, { kind: 'slow-disk', member: 'n1', micros: SLOW_FSYNC_MICROS }],
  ['Slow disk', { disk: SLOW_DISK }, null, { kind: 'slow-disk', member: 'n1', micros: 4000 }],
  ['Isolate', {}, null, { kind: 'partition', groups: [['n2', 'n3'], ['n1']] }],
  ['Switch sides', {}, [['n1', 'n2'], ['n3']], { kind: 'partition', groups: [['n2'], ['n3', 'n1']] }],
  ['Switch sides', {}, [['n2', 'n3'], ['n1']], { kind: 'heal' }],
])('%s with %j and the partition %j sends %j', async (label, changes, groups, input) => {
  const session = createStaticSession()
  await listActions(changes, groups)
    .find((action) => action.label === label)
    ?.run(session)
  expect(session.sent).toMatchObject([input])
})
