import { expect, test } from 'vitest'

import { EMPTY_ACTIVITY_LOG } from '../../../model/activities/activity.ts'
import type { ServerLogLine } from '../../../model/frames/server-log.ts'
import type { SimFrameBatch, RunResetMessage } from '../../../model/protocol/messages.ts'
import type { MemberView, World } from '../../../model/frames/world.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import type { Pos } from '../../../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { AppState } from './app-state.ts'
import { createInitialAppState } from './initial-state.ts'
import { appendSimFrames, applyRunReset, applyPlayheadPos } from './reducers.ts'

const recording: Recording = {
  version: RECORDING_VERSION,
  seed: 1,
  config: defaultClusterConfig(3),
  inputs: [],
}

function memberView(name: string, term: number): MemberView {
  return {
    name,
    id: name,
    clusterId: 'c',
    status: 'running',
    isLearner: false,
    isVoter: true,
    unstarted: false,
    role: 'follower',
    term,
    vote: null,
    lead: null,
    runs: [{ index: 1, term: 1 }],
    firstIndex: 1,
    snapshotIndex: 0,
    last: { index: 3, term: 1 },
    durable: 3,
    commit: 3,
    applied: 3,
    revision: 1,
    list: { items: [], more: 0 },
    timer: null,
    quorumCheck: null,
    ballots: null,
    transferee: null,
    believesItLeads: false,
    voterSets: [],
    progress: null,
    disk: {
      fsyncMicros: 4000,
      sync: null,
      walBytes: 0,
      durableBytes: 0,
      segmentFill: 0,
      segments: [],
      db: null,
    },
    files: { wal: [], olderWal: 0, snap: [], olderSnap: 0 },
    tickMicros: 100_000,
  }
}

const world: World = {
  members: [memberView('n1', 1), memberView('n2', 1)],
  links: { groups: null, cuts: [], lossPermille: 0 },
  clients: [],
  cluster: {
    leader: null,
    maxLogEntries: 30,
    leaderHasQuorum: false,
    term: 1,
    revision: 1,
    voters: 2,
    quorum: 2,
    running: 2,
    checkers: 0,
    committed: { last: 0, runs: [], lost: [] },
    joint: null,
    contactMember: null,
    memberships: [],
  },
  violations: [],
}

function crashAt(at: number): Recording {
  return { ...recording, inputs: [{ pos: { at, seq: 0 }, input: { kind: 'crash', member: 'n1' } }] }
}

function paused(id: number, pos: Pos): TraceEvent {
  return { id, ...pos, cause: -1, kind: 'paused', member: 'n1' }
}

function resetAt(pos: Pos, change: Partial<RunResetMessage> = {}): RunResetMessage {
  return {
    kind: 'reset',
    maxMicros: Infinity,
    earliestAt: 0,
    epoch: 1,
    reason: 'load',
    recording,
    done: 0,
    undoable: false,
    undoPoints: [],
    redoable: false,
    hasLeftBranch: false,
    undone: null,
    pos,
    hash: 'h0',
    eventCount: 1,
    world,
    flights: [],
    entries: [],
    recent: [paused(0, pos)],
    markers: [],
    serverLogLines: [],
    activities: EMPTY_ACTIVITY_LOG,
    storage: [],
    ...change,
  }
}

function framesOf(change: Partial<SimFrameBatch> = {}): SimFrameBatch {
  const pos = { at: 20, seq: 1 }
  return {
    kind: 'frames',
    earliestAt: 0,
    memoryFullAt: null,
    epoch: 1,
    frames: [
      { pos, hash: 'h1', eventCount: 2, patch: { members: [memberView('n2', 2)] }, events: [paused(1, pos)] },
    ],
    flights: [],
    entries: [],
    markers: [],
    serverLogLines: [],
    activities: EMPTY_ACTIVITY_LOG,
    storage: [],
    simulatedTo: 40,
    ...change,
  }
}

const loaded = applyRunReset(createInitialAppState(), resetAt({ at: 10, seq: 1 }))

test('a reset sets the displayed moment and marks the run ready', () => {
  expect(loaded.status.kind).toBe('ready')
  expect(loaded.moment?.hash).toBe('h0')
  expect(loaded.moment?.events.map(({ id }) => id)).toEqual([0])
})

test('a member that logs a lot does not evict another member’s log lines', () => {
  const line = (id: number, member: string) =>
    ({ kind: 'log-line', id, at: id, seq: 0, member, text: '' }) as ServerLogLine
  const busy = Array.from({ length: 9000 }, (_, id) => line(id + 1, 'n1'))
  const { serverLogLines } = appendSimFrames(
    loaded,
    framesOf({ serverLogLines: [line(0, 'n2'), ...busy] }),
  ).run
  expect(serverLogLines.length).toBeLessThan(1000)
  expect([serverLogLines[0]?.id, serverLogLines.at(-1)?.id]).toEqual([0, 9000])
})

test('the moment changes only when the playhead crosses a frame, and unchanged members keep their identity', () => {
  const ahead = appendSimFrames(loaded, framesOf())
  expect(ahead.moment).toBe(loaded.moment)
  expect(applyPlayheadPos(ahead, { at: 19, seq: 9 }).moment).toBe(loaded.moment)
  const crossed = applyPlayheadPos(ahead, { at: 20, seq: 1 })
  expect(crossed.moment?.hash).toBe('h1')
  expect(crossed.moment?.events.map(({ id }) => id)).toEqual([0, 1])
  expect(crossed.moment?.world.members[0]).toBe(world.members[0])
  expect(crossed.moment?.world.members[1]?.term).toBe(2)
})

test('frames from an older epoch are ignored', () => {
  expect(appendSimFrames(loaded, framesOf({ epoch: 0 }))).toBe(loaded)
})

test('the played extent survives seeking back and is reset by acting there', () => {
  const seen = applyPlayheadPos(appendSimFrames(loaded, framesOf()), { at: 20, seq: 1 })
  const back = applyRunReset(seen, resetAt({ at: 5, seq: 1 }, { epoch: 2, reason: 'seek' }))
  expect(back.run.seenTo).toBe(20)
  const acted = applyRunReset(
    back,
    resetAt({ at: 5, seq: 2 }, { epoch: 3, reason: 'act', recording: crashAt(5) }),
  )
  expect(acted.run.seenTo).toBe(5)
})

test('undoing an action after the playhead keeps the played extent up to that action, and redoing restores it', () => {
  const acted = crashAt(15)
  const there = applyRunReset(createInitialAppState(), resetAt({ at: 10, seq: 1 }, { recording: acted }))
  const seen = applyPlayheadPos(appendSimFrames(there, framesOf()), { at: 20, seq: 1 })
  const back = applyRunReset(seen, resetAt({ at: 5, seq: 1 }, { epoch: 2, reason: 'seek', recording: acted }))
  const undone = applyRunReset(back, resetAt({ at: 5, seq: 1 }, { epoch: 3, reason: 'undo' }))
  expect(undone.run.seenTo).toBe(15)
  const redone = applyRunReset(
    undone,
    resetAt({ at: 5, seq: 1 }, { epoch: 4, reason: 'redo', recording: acted }),
  )
  expect(redone.run.seenTo).toBe(20)
})

test('an entry selected by URL without a term gets the term from the member’s log', () => {
  const initial = createInitialAppState({ selection: { kind: 'entry', member: 'n1', index: 2, term: 0 } })
  const { view } = applyRunReset(initial, resetAt({ at: 10, seq: 1 }))
  expect(view.selection).toEqual({ kind: 'entry', member: 'n1', index: 2, term: 1 })
})

test('a selected member that is not in the new run is deselected', () => {
  const initial = createInitialAppState({ selection: { kind: 'member', member: 'n9' } })
  expect(applyRunReset(initial, resetAt({ at: 10, seq: 1 })).view.selection).toBeNull()
})

test('a moment has the same events whether it was reached step by step or in one jump', () => {
  const at = (i: number): SimFrameBatch['frames'][number] => {
    const pos = { at: 20 + i, seq: 1 }
    const beat = { ...paused(2 * i, pos), kind: 'sent', type: 'MsgHeartbeat' } as never
    return {
      pos,
      hash: `h${i}`,
      eventCount: i,
      patch: {},
      events: i % 3 === 0 ? [beat, paused(2 * i + 1, pos)] : [beat],
    }
  }
  const ahead = appendSimFrames(loaded, framesOf({ frames: Array.from({ length: 12 }, (_, i) => at(i)) }))
  const ids = (state: AppState): readonly number[] | undefined => state.moment?.events.map(({ id }) => id)
  let walked = ahead
  for (let i = 0; i < 12; i++) {
    const before = walked.moment?.events
    walked = applyPlayheadPos(walked, { at: 20 + i, seq: 1 })
    expect(ids(walked)).toEqual(ids(applyPlayheadPos(ahead, { at: 20 + i, seq: 1 })))
    expect(walked.moment?.events === before).toBe(i % 3 !== 0)
  }
  expect(ids(applyPlayheadPos(walked, { at: 22, seq: 1 }))).toEqual([0, 1])
})

test.each(['act', 'undo', 'redo'] as const)(
  'after %s, no member shows an entry from the abandoned future',
  (reason) => {
    const at8 = (value: string) => [
      { index: 8, term: 3, kind: 'put', key: 'k', value, subject: '', bytes: 1, member: 'n2' } as const,
    ]
    const ahead = appendSimFrames(loaded, framesOf({ entries: at8('left') }))
    const forked = applyRunReset(ahead, resetAt({ at: 10, seq: 1 }, { reason }))
    const { entries } = appendSimFrames(forked, framesOf({ entries: at8('taken') })).run
    expect(['n1', 'n2'].map((member) => entries.get('8:3', member)?.value)).toEqual(['taken', 'taken'])
  },
)
