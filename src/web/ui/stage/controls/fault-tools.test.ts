import { expect, test } from 'vitest'

import type { ArmedStageTool } from '../../../session/modes/mode-events.ts'
import type { Session } from '../../../session/session.ts'
import { createHealthyTestWorld } from '../../../../../tests/support/worlds.ts'
import { handleMemberClick, applyPickedPartition } from './fault-tools.ts'

const world = createHealthyTestWorld(3)

const store = { getState: () => ({ view: { motion: 'reduced' } }) }

/** Returns the session methods that `run` calls, with their arguments, in order. */
function calls(run: (session: Session) => void): unknown[] {
  const seen: unknown[] = []
  const spy =
    (name: string) =>
    (...args: unknown[]): Promise<void> => {
      seen.push([name, ...args])
      return Promise.resolve()
    }
  run({
    act: spy('act'),
    armTool: spy('arm'),
    select: spy('select'),
    removeMember: spy('remove'),
    store,
  } as unknown as Session)
  return seen
}

const chosen = (armed: ArmedStageTool | null, name: string): unknown[] =>
  calls((session) => handleMemberClick(session, world, armed, name))

test('with no active tool, clicking a member selects it', () => {
  expect(chosen(null, 'n2')).toEqual([['select', { kind: 'member', member: 'n2' }]])
})

test('an active tool acts on the clicked member and is then deactivated', () => {
  expect(chosen({ kind: 'crash' }, 'n2')).toEqual([
    ['act', { kind: 'crash', member: 'n2' }],
    ['arm', null],
    ['select', null],
  ])
  expect(chosen({ kind: 'remove' }, 'n2')[0]).toEqual(['remove', 'n2'])
})

test('the cut tool cuts the link between two members clicked in turn', () => {
  expect(chosen({ kind: 'cut', from: null }, 'n1')).toEqual([['arm', { kind: 'cut', from: 'n1' }]])
  expect(chosen({ kind: 'cut', from: 'n1' }, 'n3').slice(0, 3)).toEqual([
    ['act', { kind: 'cut', from: 'n1', to: 'n3' }],
    ['arm', null],
    ['select', null],
  ])
})

test("the partition tool toggles a member's side, but never picks all members", () => {
  expect(chosen({ kind: 'partition', side: ['n1'] }, 'n2')).toEqual([
    ['arm', { kind: 'partition', side: ['n1', 'n2'] }],
  ])
  expect(chosen({ kind: 'partition', side: ['n1', 'n2'] }, 'n1')).toEqual([
    ['arm', { kind: 'partition', side: ['n2'] }],
  ])
  expect(chosen({ kind: 'partition', side: ['n1', 'n2'] }, 'n3')).toEqual([])
})

test('a partition is applied only if at least one member is picked', () => {
  expect(calls((session) => applyPickedPartition(session, world, { kind: 'partition', side: [] }))).toEqual(
    [],
  )
  expect(
    calls((session) => applyPickedPartition(session, world, { kind: 'partition', side: ['n3'] }))[0],
  ).toEqual(['act', { kind: 'partition', groups: [['n1', 'n2'], ['n3']] }])
})
