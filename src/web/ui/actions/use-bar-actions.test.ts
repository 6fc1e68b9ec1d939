import { expect, onTestFinished, test, vi } from 'vitest'

import { createStaticSession, renderHook } from '../../../../tests/support/static-session.tsx'
import { createHealthyTestWorld } from '../../../../tests/support/worlds.ts'
import { useBarActions } from './use-bar-actions.ts'

test.each([
  [{}, 'Partition'],
  [{ groups: [['n1'], ['n2', 'n3']] }, 'Heal'],
  [{ cuts: [{ from: 'n1', to: 'n2' }] }, 'Heal'],
])('a network with %j offers %j', (faults, label) => {
  const world = createHealthyTestWorld(3)
  const session = createStaticSession({ ...world, links: { ...world.links, ...faults } })
  expect(renderHook(useBarActions, session).partition.label).toBe(label)
})

test('Partition cuts off the selected member, or else the leader, in one press', () => {
  const session = createStaticSession(createHealthyTestWorld(3))
  const press = () => renderHook(useBarActions, session).partition.run()
  press()
  session.select({ kind: 'member', member: 'n3' })
  press()
  const { leader } = createHealthyTestWorld(3).cluster
  expect(session.sent.map((input) => input.kind === 'partition' && input.groups[1])).toEqual([
    [leader],
    ['n3'],
  ])
})

test('Undo and Redo are enabled separately, and a live run has neither, nor Reset', () => {
  const session = createStaticSession()
  session.store.setState(({ run }) => ({ run: { ...run, undoable: true } }))
  expect(renderHook(useBarActions, session)).toMatchObject({
    undo: [{ isDisabled: false }],
    redo: [{ isDisabled: true }],
    reset: [{}],
  })
  const live = { ...createStaticSession(), isLive: true }
  expect(renderHook(useBarActions, live)).toMatchObject({ undo: [], redo: [], reset: [] })
})

test('in a close-up, Partition still cuts off the leader', () => {
  const world = createHealthyTestWorld(3)
  const session = createStaticSession(world, { inside: 'n3' })
  renderHook(useBarActions, session).partition.run()
  expect(session.sent).toMatchObject([{ groups: [['n1', 'n3'], [world.cluster.leader]] }])
})

test('a single member cannot be partitioned', () => {
  const session = createStaticSession(createHealthyTestWorld(1))
  const { isDisabled, run } = renderHook(useBarActions, session).partition
  run()
  expect([isDisabled, session.sent]).toEqual([true, []])
})

test.each([true, false])('an action closes a member’s card only on a phone (%s)', (matches) => {
  vi.stubGlobal('matchMedia', () => ({ matches }))
  onTestFinished(() => void vi.unstubAllGlobals())
  const session = createStaticSession(undefined, { selection: { kind: 'member', member: 'n1' } })
  renderHook(useBarActions, { ...session, writeSample: () => Promise.resolve() }).write.run()
  expect(session.store.getState().view.selection === null).toBe(matches)
})
