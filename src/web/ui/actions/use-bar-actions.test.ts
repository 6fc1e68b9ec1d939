import { expect, onTestFinished, test, vi } from 'vitest'

import { createStaticSession, renderHook } from '../../../../tests/support/static-session.tsx'
import { createHealthyTestWorld } from '../../../../tests/support/worlds.ts'
import { spawnInProcessWorker } from '../../../../tests/support/in-process-worker.ts'
import { createTestRecording } from '../../../../tests/support/runs.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { createSession } from '../../session/create-session.ts'
import type { UiViewState } from '../../session/store/app-state.ts'
import { useBarActions } from './use-bar-actions.ts'
import { CLUSTER_VIEW, withMember } from '../../../model/view.ts'

test.each([
  [{}, 'Partition'],
  [{ groups: [['n1'], ['n2', 'n3']] }, 'Heal'],
  [{ cuts: [{ from: 'n1', to: 'n2' }] }, 'Heal'],
])('a network with %j offers %j', (faults, label) => {
  const world = createHealthyTestWorld(3)
  const session = createStaticSession({ ...world, links: { ...world.links, ...faults } })
  expect(renderHook(useBarActions, session).partition.label).toBe(label)
})

/** Presses Partition twice before a cluster has loaded, and returns the side that each recorded partition cuts off. */
async function pressPartition(members: number, view: Partial<UiViewState>) {
  const recording = createTestRecording([], members)
  const at = posAtEndOfInstant(2_000_000)
  const session = createSession({ spawn: spawnInProcessWorker, recording, at, view, play: false })
  onTestFinished(() => session.dispose())
  const { run } = renderHook(useBarActions, session).partition
  run()
  run()
  await session.settled()
  const sides = session.recording().inputs.map(({ input }) => input.kind === 'partition' && input.groups[1])
  return { sides, leader: session.store.getState().moment?.world.cluster.leader }
}

test.each(['n1', 'n3'])('Partition cuts off the selected member, %s, once', async (member) => {
  expect((await pressPartition(3, { selection: { kind: 'member', member } })).sides).toEqual([[member]])
})

test('Undo and Redo are enabled separately, and a live run has neither, nor Reset', () => {
  const session = createStaticSession()
  session.store.setState(({ run }) => ({ run: { ...run, undoable: true } }))
  expect(renderHook(useBarActions, session)).toMatchObject({
    undo: [{ isDisabled: false }],
    redo: [{ isDisabled: true }],
    reset: [{}],
  })
  session.store.setState(({ run }) => ({ run: { ...run, isLive: true } }))
  expect(renderHook(useBarActions, session)).toMatchObject({ undo: [], redo: [], reset: [] })
})

test.each([null, 'n1', 'n3'])('otherwise it cuts off the leader, with %s opened', async (inside) => {
  const { sides, leader } = await pressPartition(3, { stage: withMember(CLUSTER_VIEW, inside) })
  expect(sides).toEqual([[leader]])
})

test('a single member cannot be partitioned', async () => {
  const session = createStaticSession(createHealthyTestWorld(1))
  expect(renderHook(useBarActions, session).partition.isDisabled).toBe(true)
  expect((await pressPartition(1, {})).sides).toEqual([])
})

test.each([true, false])('an action closes a member’s state only on a phone (%s)', (matches) => {
  vi.stubGlobal('matchMedia', () => ({ matches }))
  onTestFinished(() => void vi.unstubAllGlobals())
  const session = createStaticSession(undefined, {
    selection: { kind: 'member', member: 'n1', showsState: true },
  })
  renderHook(useBarActions, { ...session, writeSample: () => Promise.resolve() }).write.run()
  expect(session.store.getState().view.selection === null).toBe(matches)
})
