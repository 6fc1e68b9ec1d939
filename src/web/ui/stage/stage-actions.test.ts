import { expect, test } from 'vitest'

import { texts } from '../../i18n/texts.ts'
import { aMember, aWorld, calmWorld } from '../../../../tests/support/worlds.ts'
import { actionsOn } from './stage-actions.ts'
import { SLOW_MICROS, wallInput } from './stage-inputs.ts'

const t = texts('en')
const labels = (...args: Parameters<typeof actionsOn>): string[] =>
  actionsOn(...args).map((action) => action.label)

test('a member’s first action is to crash it, and to restart it when it is down', () => {
  const world = aWorld([aMember('n1'), aMember('n2', { role: 'leader' }), aMember('n3', { status: 'down' })])
  const on = (member: string): string[] => labels({ kind: 'member', member }, world, t, 4000)
  expect(on('n1')).toEqual(['Crash', 'Pause', 'Isolate', 'Write…', 'Campaign', 'Slow disk', 'Server log'])
  expect(on('n2')).toEqual(['Crash', 'Pause', 'Isolate', 'Write…', 'Slow disk', 'Server log'])
  expect(on('n3')).toEqual(['Restart', 'Isolate', 'Slow disk', 'Server log'])
})

test('a member whose etcd is not the newest is offered the next one, until it has it', () => {
  const calm = calmWorld(2)
  const standing = (name: string, release: '3.6.17' | '3.7.4') => ({
    name,
    standing: 'voter' as const,
    unstarted: false,
    release,
    peerURLs: [],
    connectedSince: null,
    countsAfter: null,
  })
  const standings = [standing('n1', '3.6.17'), standing('n2', '3.7.4')]
  const world = { ...calm, cluster: { ...calm.cluster, standings, version: '3.6.0' } }
  const upgrade = (member: string) =>
    actionsOn({ kind: 'member', member }, world, t, 4000).find(({ id }) => id === 'upgrade')
  expect(upgrade('n1')).toMatchObject({
    label: 'Upgrade to 3.7',
    inputs: [{ kind: 'upgrade', member: 'n1', release: '3.7.4' }],
  })
  expect(upgrade('n2')).toBeUndefined()
})

test('a paused member can be resumed, a slow disk made normal, a lonely member let back', () => {
  const disk = { fsyncMicros: 100_000, sync: null, walBytes: 0, durableBytes: 0 }
  const world = aWorld([aMember('n1', { status: 'paused', disk }), aMember('n2'), aMember('n3')], {
    links: { groups: [['n2', 'n3'], ['n1']], cuts: [], lossPermille: 0 },
  })
  expect(labels({ kind: 'member', member: 'n1' }, world, t, 4000)).toEqual([
    'Crash',
    'Resume',
    'Heal',
    'Normal disk',
    'Server log',
  ])
})

test('a link is cut both ways first, and what is cut is mended', () => {
  const whole = calmWorld(3)
  const link = { kind: 'link', a: 'n1', b: 'n3' } as const
  expect(actionsOn(link, whole, t, 4000)[0]).toMatchObject({
    label: 'Cut both',
    inputs: [
      { kind: 'cut', from: 'n1', to: 'n3' },
      { kind: 'cut', from: 'n3', to: 'n1' },
    ],
  })
  const half = aWorld(whole.members, {
    links: { groups: null, cuts: [{ from: 'n1', to: 'n3' }], lossPermille: 0 },
  })
  expect(labels(link, half, t, 4000)).toEqual(['Mend', 'Mend n1 → n3', 'Cut n3 → n1'])
})

test('a wall puts the picked members on one side and everybody else on the other', () => {
  expect(wallInput(calmWorld(5), ['n2', 'n4'])).toEqual({
    kind: 'partition',
    groups: [
      ['n1', 'n3', 'n5'],
      ['n2', 'n4'],
    ],
  })
})

test('a member that was added is started, and of one that was removed only the log can be read', () => {
  const calm = calmWorld(3)
  const standing = (name: string, over: object) => ({
    name,
    standing: 'voter' as const,
    unstarted: false,
    release: '3.7.4' as const,
    peerURLs: [],
    connectedSince: null,
    countsAfter: null,
    ...over,
  })
  const standings = [standing('n2', { unstarted: true }), standing('n3', { standing: 'removed' as const })]
  const world = { ...calm, cluster: { ...calm.cluster, standings } }
  expect(labels({ kind: 'member', member: 'n2' }, world, t, 4000)).toEqual(['Start n2'])
  expect(labels({ kind: 'member', member: 'n3' }, world, t, 4000)).toEqual(['Server log'])
})

test('every action on a member or a message sends the input that its label names', () => {
  const disk = { fsyncMicros: 200_000, sync: null, walBytes: 0, durableBytes: 0 }
  const world = aWorld([
    aMember('n1'),
    aMember('n2', { status: 'paused', disk }),
    aMember('n3', { status: 'down' }),
  ])
  const inputs = (target: Parameters<typeof actionsOn>[0]) =>
    Object.fromEntries(actionsOn(target, world, t, 4000).map(({ label, inputs: [input] }) => [label, input]))
  expect(inputs({ kind: 'member', member: 'n1' })).toMatchObject({
    Crash: { kind: 'crash', member: 'n1' },
    Pause: { kind: 'pause', member: 'n1' },
    Isolate: { kind: 'partition', groups: [['n2', 'n3'], ['n1']] },
    Campaign: { kind: 'campaign', member: 'n1' },
    'Slow disk': { kind: 'slow-disk', member: 'n1', micros: SLOW_MICROS },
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
