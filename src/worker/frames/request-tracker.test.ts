import { expect, test } from 'vitest'

import { hasObstacleHeld } from '../../../tests/support/captions/request-causes.ts'
import { idToHex } from '../../base/id64.ts'
import type { RequestObstacle } from '../../model/frames/request-cause.ts'
import type { Input, SimInputOfKind } from '../../model/input/input.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { SeekableRun } from '../run/seekable-run.ts'
import { buildWorldFromSim } from './world.ts'

const START = 5_000_000
const PUT: SimInputOfKind<'client'> = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'a', value: '1' },
  to: ['n1'],
}
const ISOLATE_N1: Input = { kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }
const PAUSE_LEADER: Input = { kind: 'pause', member: 'n3' }

/** Creates a run of the default cluster, with inputs by their milliseconds after `START`. */
function createRun(byMs: Record<number, Input>): SeekableRun {
  const inputs = Object.entries(byMs).map(([ms, input]) => ({
    pos: { at: START + 1000 * Number(ms), seq: 0 },
    input,
  }))
  return new SeekableRun({ ...DEFAULT_RECORDING, inputs }, [])
}

function lookAt(run: SeekableRun, ms: number) {
  run.moveTo(posAtEndOfInstant(START + 1000 * ms))
  const world = buildWorldFromSim(run.sim, run.analysisAt(run.sim.pos))
  const request = world.clients[0]!.requests.at(-1)!
  return {
    leader: world.cluster.leader,
    state: request.state,
    status: request.status,
    obstacle: request.obstacle,
  }
}

/** Returns whether the trace so far bears out an obstacle of the latest request. */
function hasHeld({ sim }: SeekableRun, obstacle: RequestObstacle): boolean {
  return hasObstacleHeld(sim.requestCount, obstacle, sim.trace.since(0))
}

test('a write that was forwarded to a paused leader waits for it, and times out because of it', () => {
  const run = createRun({ 0: PAUSE_LEADER, 1: PUT })
  const obstacle = { kind: 'peer-paused', member: 'n1', peer: 'n3' }
  for (let ms = 1; ms < 5000; ms += 50) expect(lookAt(run, ms).obstacle, `at ${ms} ms`).toEqual(obstacle)
  const { leader, status } = lookAt(run, 5100)
  expect(leader).toMatch(/n[1245]/)
  expect(status).toEqual({ kind: 'blocked', obstacle })
})

test('a write no longer waits for a paused leader that has crashed', () => {
  const run = createRun({ 0: PAUSE_LEADER, 1: PUT, 3000: { kind: 'crash', member: 'n3' } })
  expect(lookAt(run, 3100).obstacle?.kind).toBe('proposal-lost')
})

const GRANT = { ...PUT, request: { verb: 'lease-grant', ttl: 60, id: '0' } } as const

test.each([
  ['a lease grant with time left', { ...GRANT, timeoutMicros: 10_000_000 }, 'awaits-retry'],
  ['a lease grant whose client gives up first', GRANT, 'proposal-lost'],
  ['a put with time left', { ...PUT, timeoutMicros: 10_000_000 }, 'proposal-lost'],
])('the lost proposal of %s has the obstacle that its client’s retries imply', (_, input, kind) => {
  const run = createRun({ 0: PAUSE_LEADER, 1: input, 3000: { kind: 'crash', member: 'n3' } })
  expect(lookAt(run, 3100).obstacle?.kind).toBe(kind)
  expect(lookAt(run, 10_100).state).toBe(kind === 'awaits-retry' ? 'ok' : 'timeout')
})

test('a lease grant whose entry is overwritten is not lost while its client retries', () => {
  const run = createRun({
    0: { kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] },
    1: { ...GRANT, to: ['n3'], timeoutMicros: 10_000_000 },
    4000: { kind: 'heal' },
  })
  expect(lookAt(run, 5000).obstacle?.kind).toBe('awaits-retry')
  for (let ms = 7000; ms < 7300; ms += 5)
    expect(['awaits-retry', undefined], `at ${ms} ms`).toContain(lookAt(run, ms).obstacle?.kind)
  expect(lookAt(run, 8000).state).toBe('ok')
})

test('a lease grant whose entry is overwritten and whose retry is dropped times out because of the drop', () => {
  const isolate: Input = { kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] }
  const run = createRun({
    0: isolate,
    1: { ...GRANT, to: ['n3'], timeoutMicros: 10_000_000 },
    4000: { kind: 'heal' },
    6900: isolate,
    7200: { kind: 'heal' },
  })
  const obstacle = { kind: 'no-majority', member: 'n3', isOver: true } as const
  expect(lookAt(run, 10_100).status).toMatchObject({ obstacle })
  expect(hasHeld(run, obstacle)).toBe(true)
})

test('a lease grant that was retried for lack of a leader has no time for another retry', () => {
  const run = createRun({
    0: { kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] },
    3000: { ...GRANT, timeoutMicros: 10_000_000 },
    10_900: { kind: 'heal' },
    10_901: { kind: 'drop-next', type: 'MsgProp', from: 'n1', to: 'n3' },
  })
  expect(lookAt(run, 12_000).obstacle?.kind).toBe('proposal-lost')
  expect(run.sim.trace.filter((event) => event.kind === 'client-retry')).toMatchObject([{ why: 'no-leader' }])
  expect(lookAt(run, 13_100).status).toMatchObject({ obstacle: { kind: 'proposal-lost' } })
})

test('a lease request that was forwarded to a paused leader waits for it, even after an election', () => {
  const run = createRun({
    0: PAUSE_LEADER,
    1: { ...PUT, request: { verb: 'lease-timetolive', id: '1', keys: false } },
  })
  const obstacle = { kind: 'peer-paused', member: 'n1', peer: 'n3' }
  for (let ms = 30; ms < 5000; ms += 50) expect(lookAt(run, ms).obstacle, `at ${ms} ms`).toEqual(obstacle)
  const { leader, status } = lookAt(run, 5100)
  expect(leader).toMatch(/n[1245]/)
  expect(status).toEqual({ kind: 'blocked', obstacle })
})

test('a lost connection is put down to the crash, although the member is back', () => {
  const run = createRun({
    0: PUT,
    25: { kind: 'crash', member: 'n1' },
    26: { kind: 'restart', member: 'n1' },
  })
  expect(lookAt(run, 100).status).toMatchObject({ obstacle: { kind: 'connection-lost', member: 'n1' } })
})

test('a write that was forwarded to a dead leader keeps that cause when the quorum is lost later', () => {
  const crash = (member: string): Input => ({ kind: 'crash', member })
  const run = createRun({ 0: crash('n3'), 1: PUT, 3000: crash('n2'), 3001: crash('n4') })
  const obstacle = { kind: 'proposal-lost', member: 'n1', peer: 'n3', why: 'down' }
  for (const ms of [100, 2900, 4000]) expect(lookAt(run, ms).obstacle, `at ${ms} ms`).toEqual(obstacle)
  expect(lookAt(run, 5100).status).toMatchObject({ obstacle })
})

test('a write that a partition has lost keeps that cause after the partition has healed', () => {
  const run = createRun({ 0: ISOLATE_N1, 1: PUT, 1000: { kind: 'heal' } })
  expect(lookAt(run, 500).obstacle).toEqual({ kind: 'no-majority', member: 'n1' })
  expect(lookAt(run, 2000).obstacle).toEqual({ kind: 'no-majority', member: 'n1', isOver: true })
  expect(lookAt(run, 5100).status).toMatchObject({ obstacle: { kind: 'no-majority' } })
})

test('a serializable read from a member that has restarted alone waits for its first quorum', () => {
  const run = createRun({
    0: ISOLATE_N1,
    1: { kind: 'crash', member: 'n1' },
    2: { kind: 'restart', member: 'n1' },
    500: { ...PUT, request: { verb: 'get', key: 'a', serializable: true } },
  })
  expect(lookAt(run, 5600).status).toEqual({ kind: 'blocked', obstacle: { kind: 'startup', member: 'n1' } })
})

test.each([
  ['n3', undefined],
  ['n2', undefined],
  ['n1', 'no-majority'],
])('a lease request to %s needs the leader, but no majority', (to, kind) => {
  const run = createRun({
    0: { kind: 'partition', groups: [['n2', 'n3'], ['n1'], ['n4', 'n5']] },
    1: { ...PUT, to: [to], request: { verb: 'lease-timetolive', id: '1', keys: false } },
  })
  expect(lookAt(run, 200)).toMatchObject({ state: kind === undefined ? 'ok' : 'waiting' })
  expect(lookAt(run, 200).obstacle?.kind).toBe(kind)
})

test('a read whose ReadIndex request was dropped says so until it is sent again', () => {
  const run = createRun({
    0: { kind: 'drop-next', type: 'MsgReadIndex', from: 'n1', to: 'n3' },
    1: { ...PUT, request: { verb: 'get', key: 'a', serializable: false } },
  })
  expect([lookAt(run, 200).obstacle?.kind, lookAt(run, 800).state]).toEqual(['read-index-lost', 'ok'])
})

test.each([
  [2, 'delivery'],
  [30, 'commit'],
])('a write that times out after %i ms in a healthy cluster was waiting for its %s', (ms, kind) => {
  const run = createRun({ 1: { ...PUT, to: ['n3'], timeoutMicros: 1000 * ms } })
  expect(lookAt(run, ms + 2).status).toMatchObject({ obstacle: { kind } })
})

test('a lost response to a ReadIndex request holds up every read of that member', () => {
  const get = { ...PUT, request: { verb: 'get', key: 'a', serializable: false } } as const
  const run = createRun({
    0: { kind: 'drop-next', type: 'MsgReadIndexResp', from: 'n3', to: 'n1' },
    1: get,
    2: get,
  })
  expect(lookAt(run, 200).obstacle?.kind).toBe('read-index-lost')
})

test('one slow follower holds up no write of another member', () => {
  const run = createRun({ 0: { kind: 'latency', from: 'n3', to: 'n5', micros: 2_000_000 }, 1: PUT })
  for (let ms = 1; ms < 150; ms += 5) expect(lookAt(run, ms).obstacle, `at ${ms} ms`).toBeUndefined()
  expect(lookAt(run, 150).state).toBe('ok')
})

test('a timeout is put down to the fault that has lasted until then, and not to a longer one that is over', () => {
  const run = createRun({
    0: { kind: 'pause', member: 'n1' },
    1: { ...PUT, request: { verb: 'get', key: 'a', serializable: false } },
    2999: ISOLATE_N1,
    3000: { kind: 'resume', member: 'n1' },
  })
  expect(lookAt(run, 5100).status).toMatchObject({ obstacle: { kind: 'no-majority' } })
})

const SLOW_NETWORK = { kind: 'slow-network', member: 'n1' } as const
const delayProposal = (micros: number): Input => ({
  kind: 'delay-next',
  type: 'MsgProp',
  from: 'n1',
  to: 'n3',
  micros,
})

test.each([6_000_000, 4_960_000])(
  'a timeout is put down to a proposal that is delayed by %i µs',
  (micros) => {
    const run = createRun({ 0: delayProposal(micros), 1: PUT })
    expect(lookAt(run, 5100).status).toMatchObject({ obstacle: SLOW_NETWORK })
    expect(hasHeld(run, SLOW_NETWORK)).toBe(true)
  },
)

test('a timeout is not put down to a slow message that the request does not need', () => {
  const run = createRun({
    0: { kind: 'delay-next', type: 'MsgHeartbeat', from: 'n3', to: 'n5', micros: 6_000_000 },
    500: { ...PUT, timeoutMicros: 20_000 },
  })
  expect(lookAt(run, 600)).toMatchObject({ state: 'timeout' })
  expect(lookAt(run, 600).status).not.toMatchObject({ obstacle: SLOW_NETWORK })
})

test('the oracle does not blame the network for a delay that ended before the request', () => {
  const run = createRun({ 0: delayProposal(1_000_000), 1: PUT, 2000: PUT })
  lookAt(run, 3000)
  expect(hasHeld(run, SLOW_NETWORK)).toBe(false)
})

test('the oracle counts a majority by the member’s current voters', () => {
  const remove = (name: string): Input => {
    const { id } = createRun({}).sim.members.find((one) => one.name === name)!
    return { ...PUT, request: { verb: 'member-remove', id: idToHex(id) } }
  }
  const run = createRun({
    5000: remove('n4'),
    6000: remove('n5'),
    7000: { kind: 'crash', member: 'n2' },
    7001: PUT,
  })
  expect(lookAt(run, 8000).state).toBe('ok')
  expect(hasHeld(run, { kind: 'no-majority', member: 'n1' })).toBe(false)
})

test.each(['n1', 'n3'])('a second membership change via %s is ignored while the first is under way', (to) => {
  const addLearner = (host: number): Input => ({
    ...PUT,
    to: [to],
    request: {
      verb: 'member-add',
      name: `n${host}`,
      peerURLs: [`http://10.0.0.${host}:2380`],
      learner: true,
    },
  })
  const run = createRun({ 9000: addLearner(6), 9001: addLearner(7) })
  expect(lookAt(run, 10_000).obstacle?.kind).toBe('change-ignored')
  expect(lookAt(run, 14_100).status).toMatchObject({ obstacle: { kind: 'change-ignored' } })
})

test('a request is forgotten with the start of a live run, unless its client still shows it', () => {
  const puts = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [i + 1, PUT]))
  const run = createRun({ 0: { kind: 'pause', member: 'n1' }, ...puts })
  lookAt(run, 6000)
  const listJudged = () =>
    Array.from({ length: run.sim.requestCount }, (_, i) => i + 1).filter(
      (request) =>
        run.history.requests.statusOf({ request, state: 'timeout', isForeground: false }, run.sim)?.kind ===
        'blocked',
    )
  expect(listJudged()).toHaveLength(10)
  run.history.forgetBefore(run.sim)
  const shown = run.sim.clients.flatMap(({ requests }) => requests).filter(({ state }) => state === 'timeout')
  expect(shown.length).toBeLessThan(10)
  expect(listJudged()).toEqual(shown.map(({ request }) => request))
})
