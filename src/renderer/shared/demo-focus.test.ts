import { expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  drawTestStage,
  FIXTURE_TIME,
} from '../../../tests/support/worlds.ts'
import type { Flight, MemberView, World } from '../../model/frames/world.ts'
import type { DemoOptions } from './input.ts'

const LOGS = { notation: false, end: null, entry: null }
const FLIGHTS = [
  createTestFlight(1),
  createTestFlight(2, { type: 'MsgVote', from: 'n1', to: 'n3' }),
  createTestFlight(3, { type: 'MsgVote', from: 'n4', to: 'n5' }),
]

function drawIds(
  demo: DemoOptions | null,
  flights: readonly Flight[],
  logs?: typeof LOGS,
): readonly string[] {
  return drawTestStage(createHealthyTestWorld(5), { demo, flights, logs }).marks.map(({ id }) => id)
}

test.each([undefined, LOGS])('a demo draws only the messages of its types and its subject', (logs) => {
  const messagesOf = (demo: DemoOptions | null) =>
    drawIds(demo, FLIGHTS, logs)
      .filter((id) => /^message:\d$/.test(id))
      .sort()
  expect(messagesOf(null)).toEqual(['message:1', 'message:2', 'message:3'])
  expect(messagesOf({ id: 'rejected-vote', messages: ['MsgVote'] })).toEqual(['message:2', 'message:3'])
  expect(messagesOf({ id: 'rejected-vote', messages: ['MsgVote'], subject: 'n1' })).toEqual(['message:2'])
})

function withMembers(world: World, changes: Readonly<Record<string, Partial<MemberView>>>): World {
  return { ...world, members: world.members.map((member) => ({ ...member, ...changes[member.name] })) }
}

test('in the demo of a vote, a cut link is a wall with a cross for each lost entry', () => {
  const healthy = createHealthyTestWorld(5)
  const { last } = healthy.members[0]!
  const world = {
    ...withMembers(healthy, { n5: { last: { ...last, index: last.index - 1 } } }),
    links: { ...healthy.links, cuts: [{ from: 'n2', to: 'n5' }] },
  }
  const wallsOf = (demo: DemoOptions | null) =>
    drawTestStage(world, { demo, logs: LOGS })
      .marks.map(({ id }) => id)
      .filter((id) => /^cut-wall:n\d(:\d+)?$/.test(id))
  expect(wallsOf({ id: 'rejected-vote', messages: [] })).toEqual(['cut-wall:n5', `cut-wall:n5:${last.index}`])
  expect(wallsOf(null)).toEqual([])
})

test.each([
  [4, false],
  [5, true],
])('a subject that needs entry 4 of a log that starts at %i finds it gone: %s', (firstIndex, isGone) => {
  const world = withMembers(createHealthyTestWorld(5), {
    n2: { firstIndex },
    n5: { last: { index: 3, term: 1 }, commit: 3, durable: 3 },
  })
  const { marks } = drawTestStage(world, {
    demo: { id: 'catch-up', messages: [], subject: 'n5' },
    logs: LOGS,
  })
  expect(marks.some(({ id }) => id === 'need:gone')).toBe(isGone)
})

test('a heartbeat that is not drawn still refills the timer', () => {
  const ids = drawIds({ id: 'commit', messages: [] }, [
    createTestFlight(1, { arrivesAt: FIXTURE_TIME - 500 }),
  ])
  expect(ids).toContain('member:n1:timer:gain')
  expect(ids).not.toContain('message:1')
})

test('in the demo of an election, the timers take the place of the logs', () => {
  const ids = drawIds({ id: 'election', messages: [] }, [])
  expect(ids).toContain('member:n1:timer:left')
  expect(ids.filter((id) => id.startsWith('entry:'))).toEqual([])
})

test('a preview shows that one more voter would raise the quorum, while a dead one still counts', () => {
  const world = withMembers(createHealthyTestWorld(5), { n5: { status: 'down' } })
  const preview = { from: FIXTURE_TIME - 100, to: FIXTURE_TIME }
  const { marks } = drawTestStage(world, { demo: { id: 'replace-member', messages: [], preview } })
  expect(marks.find(({ id }) => id === 'quorum-change')?.item?.text).toBe('if you add first, 4 up, 4 needed')
})
