import { expect, test } from 'vitest'

import { getTranslator } from '../../../../i18n/translator.ts'
import {
  createTestMemberView,
  createTestWorld,
  createHealthyTestWorld,
} from '../../../../../tests/support/worlds.ts'
import { getStageActions } from './stage-actions.ts'
import { SLOW_FSYNC_MICROS, createPartitionFault } from '../../shared/fault-inputs.ts'

const t = getTranslator('en')
const labels = (...args: Parameters<typeof getStageActions>): string[] =>
  getStageActions(...args).map((action) => action.label)

test("a member's first action is Crash, or Restart if it is down", () => {
  const world = createTestWorld([
    createTestMemberView('n1'),
    createTestMemberView('n2', { role: 'leader' }),
    createTestMemberView('n3', { status: 'down' }),
  ])
  const on = (member: string): string[] => labels({ kind: 'member', member }, world, t, 4000)
  expect(on('n1')).toEqual([
    'Crash',
    'Look inside',
    'Pause',
    'Isolate',
    'State',
    'Write…',
    'Campaign',
    'Slow disk',
    'Remove member',
    'Server log',
  ])
  expect(on('n2')).toEqual([
    'Crash',
    'Look inside',
    'Pause',
    'Isolate',
    'State',
    'Write…',
    'Slow disk',
    'Remove member',
    'Server log',
  ])
  expect(on('n3')).toEqual([
    'Restart',
    'Look inside',
    'Replace member',
    'Isolate',
    'State',
    'Slow disk',
    'Remove member',
    'Server log',
  ])
})

test('a paused, slow and isolated member offers Resume, Normal disk and Heal', () => {
  const disk = {
    fsyncMicros: 100_000,
    sync: null,
    walBytes: 0,
    durableBytes: 0,
    segmentFill: 0,
    segments: [],
  }
  const world = createTestWorld(
    [
      createTestMemberView('n1', { status: 'paused', disk }),
      createTestMemberView('n2'),
      createTestMemberView('n3'),
    ],
    {
      links: { groups: [['n2', 'n3'], ['n1']], cuts: [], lossPermille: 0 },
    },
  )
  expect(labels({ kind: 'member', member: 'n1' }, world, t, 4000)).toEqual([
    'Crash',
    'Look inside',
    'Resume',
    'Heal',
    'State',
    'Normal disk',
    'Remove member',
    'Server log',
  ])
  // The other side of the partition is not isolated.
  for (const member of ['n2', 'n3'])
    expect(labels({ kind: 'member', member }, world, t, 4000)).toContain('Isolate')
})

test("a link's first action cuts both directions, and a cut link can be restored", () => {
  const connected = createHealthyTestWorld(3)
  const link = { kind: 'link', a: 'n1', b: 'n3' } as const
  expect(getStageActions(link, connected, t, 4000)[0]).toMatchObject({
    label: 'Cut both',
    inputs: [
      { kind: 'cut', from: 'n1', to: 'n3' },
      { kind: 'cut', from: 'n3', to: 'n1' },
    ],
  })
  const half = createTestWorld(connected.members, {
    links: { groups: null, cuts: [{ from: 'n1', to: 'n3' }], lossPermille: 0 },
  })
  expect(labels(link, half, t, 4000)).toEqual(['Restore link', 'Restore n1 → n3', 'Cut n3 → n1'])
})

test('a partition separates the picked members from all the others', () => {
  expect(createPartitionFault(createHealthyTestWorld(5), ['n2', 'n4'])).toEqual({
    kind: 'partition',
    groups: [
      ['n1', 'n3', 'n5'],
      ['n2', 'n4'],
    ],
  })
})

test('an added member can only be started or removed, and a removed member only shows its log', () => {
  const idle = createHealthyTestWorld(3)
  const standing = (name: string, over: object) => ({
    name,
    membership: 'voter' as const,
    unstarted: false,
    peerURLs: [],
    connectedSince: null,
    countsAfter: null,
    ...over,
  })
  const memberships = [
    standing('n2', { unstarted: true }),
    standing('n3', { membership: 'removed' as const }),
  ]
  const world = { ...idle, cluster: { ...idle.cluster, memberships } }
  expect(labels({ kind: 'member', member: 'n2' }, world, t, 4000)).toEqual(['Start n2', 'Remove member'])
  expect(labels({ kind: 'member', member: 'n3' }, world, t, 4000)).toEqual(['Server log'])
})

test('every action on a member or a message sends the input that its label names', () => {
  const disk = {
    fsyncMicros: 200_000,
    sync: null,
    walBytes: 0,
    durableBytes: 0,
    segmentFill: 0,
    segments: [],
  }
  const world = createTestWorld([
    createTestMemberView('n1'),
    createTestMemberView('n2', { status: 'paused', disk }),
    createTestMemberView('n3', { status: 'down' }),
  ])
  const inputs = (target: Parameters<typeof getStageActions>[0]) =>
    Object.fromEntries(
      getStageActions(target, world, t, 4000).map(({ label, inputs: [input] }) => [label, input]),
    )
  expect(inputs({ kind: 'member', member: 'n1' })).toMatchObject({
    Crash: { kind: 'crash', member: 'n1' },
    Pause: { kind: 'pause', member: 'n1' },
    Isolate: { kind: 'partition', groups: [['n2', 'n3'], ['n1']] },
    Campaign: { kind: 'campaign', member: 'n1' },
    'Slow disk': { kind: 'slow-disk', member: 'n1', micros: SLOW_FSYNC_MICROS },
  })
  expect(inputs({ kind: 'member', member: 'n2' })).toMatchObject({
    Resume: { kind: 'resume', member: 'n2' },
    'Normal disk': { kind: 'slow-disk', member: 'n2', micros: 4000 },
  })
  expect(inputs({ kind: 'member', member: 'n3' })).toMatchObject({
    Restart: { kind: 'restart', member: 'n3' },
  })
  expect(inputs({ kind: 'message', id: 9 })).toEqual({
    [t('stage.drop')]: { kind: 'drop', message: 9 },
    [t('stage.duplicate')]: { kind: 'duplicate', message: 9 },
    [t('stage.delay')]: { kind: 'delay', message: 9, micros: 50_000 },
  })
})
