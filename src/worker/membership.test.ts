import { beforeAll, expect, it } from 'vitest'

import { INVARIANT_CHECKERS } from '../sim/cluster/checkers/index.ts'
import { idToHex } from '../base/id64.ts'
import type { SimFrameBatch } from '../model/protocol/messages.ts'
import type { Flight, MemberView } from '../model/frames/world.ts'
import { defaultClusterConfig } from '../model/recording/config.ts'
import type { Input } from '../model/input/input.ts'
import { posAtEndOfInstant } from '../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../model/recording/recording.ts'
import { patchWorld } from '../web/session/store/reducers.ts'
import { UndoHistory } from './actions/undo-history.ts'
import { SeekableRun } from './run/seekable-run.ts'
import { SimFrameBuilder } from './frames/frame-builder.ts'
import { buildRunResetMessage } from './frames/reset-message.ts'

/** Tests what reaches the page from one run with membership changes, a follower read and a leadership transfer. */

const CONFIG = { ...defaultClusterConfig(3), workload: 2 }
const LEARNER = {
  verb: 'member-add',
  name: 'n4',
  peerURLs: ['http://127.0.0.1:42380'],
  learner: true,
} as const

let frames: SimFrameBatch
/** Every member's view after each frame. */
let members: readonly MemberView[]
let flights: readonly Flight[]

beforeAll(() => {
  const { names, id, leader } = firstLeader()
  const [one = '', two = ''] = names.filter((name) => name !== leader)
  const clientInput = (request: Extract<Input, { kind: 'client' }>['request'], to: string): Input => ({
    kind: 'client',
    client: 'c1',
    request,
    to: [to],
  })
  const run = new SeekableRun(
    {
      version: RECORDING_VERSION,
      seed: 1,
      config: CONFIG,
      inputs: [
        { pos: posAtEndOfInstant(7_000_000), input: clientInput(LEARNER, leader) },
        {
          pos: posAtEndOfInstant(7_500_000),
          input: clientInput({ ...LEARNER, name: 'n5', peerURLs: ['http://127.0.0.1:52380'] }, leader),
        },
        { pos: posAtEndOfInstant(8_000_000), input: { kind: 'start', member: 'n4' } },
        {
          pos: posAtEndOfInstant(10_000_000),
          input: clientInput({ verb: 'get', key: 'k1', serializable: false }, one),
        },
        { pos: posAtEndOfInstant(11_000_000), input: { kind: 'transfer', member: one } },
        {
          pos: posAtEndOfInstant(13_000_000),
          input: clientInput({ verb: 'member-remove', id: id(two) }, one),
        },
      ],
    },
    INVARIANT_CHECKERS,
  )
  run.moveTo(posAtEndOfInstant(0))
  const reset = buildRunResetMessage(1, 'load', run, new UndoHistory())
  const writer = new SimFrameBuilder(1, run, reset.world)
  run.advance(posAtEndOfInstant(16_000_000), (sim) => writer.writeChanges(sim, 0))
  frames = writer.flush(16_000_000)
  let { world } = reset
  members = frames.frames.flatMap(({ patch }) => (world = patchWorld(world, patch)).members)
  flights = frames.flights
})

function firstLeader(): { names: readonly string[]; id: (name: string) => string; leader: string } {
  const run = new SeekableRun(
    { version: RECORDING_VERSION, seed: 1, config: CONFIG, inputs: [] } satisfies Recording,
    INVARIANT_CHECKERS,
  )
  run.moveTo(posAtEndOfInstant(7_000_000))
  const { sim } = run
  const leader = sim.leader()
  if (leader === null) throw new Error('seed 1 has a leader after 7 s')
  return {
    names: sim.members.map(({ name }) => name),
    id: (name) => idToHex(sim.member(name).id),
    leader: leader.name,
  }
}

function views(name: string): readonly MemberView[] {
  return members.filter((member) => member.name === name)
}

it('an added learner appears before it is started, and then runs', () => {
  expect(views('n4')[0]).toMatchObject({ unstarted: true, isLearner: true, isVoter: false, status: 'down' })
  expect(views('n4').at(-1)).toMatchObject({ unstarted: false, isLearner: true, status: 'running' })
})

it('the leader probes a new learner first and then replicates to it', () => {
  const states = members
    .flatMap(({ progress }) => progress?.filter(({ peer }) => peer === 'n4') ?? [])
    .map(({ state }) => state)
  expect(states[0]).toBe('StateProbe')
  expect(states).toContain('StateReplicate')
})

it('a read goes to the leader, and its ReadIndex heartbeat round carries no entries', () => {
  const types = new Set(flights.map(({ type }) => type))
  expect(types.has('MsgReadIndex')).toBe(true)
  expect(types.has('MsgReadIndexResp')).toBe(true)
  const round = flights.filter(({ reads }) => reads)
  expect(new Set(round.map(({ type }) => type))).toEqual(new Set(['MsgHeartbeat', 'MsgHeartbeatResp']))
  expect(round.every(({ entries }) => entries === 0)).toBe(true)
  expect(flights.some(({ type, reads }) => type === 'MsgHeartbeat' && !reads)).toBe(true)
})

it('a leadership transfer sends one MsgTimeoutNow', () => {
  expect(flights.filter(({ type }) => type === 'MsgTimeoutNow')).toHaveLength(1)
})

it('a removed member is no longer a voter, whether or not it is running', () => {
  const gone = members.filter(({ isVoter, isLearner }) => !isVoter && !isLearner)
  expect(new Set(gone.map(({ status }) => status))).toEqual(new Set(['running', 'down']))
})

it('the page gets the server log lines in order', () => {
  const { serverLogLines } = frames
  expect(serverLogLines.map(({ id }) => id)).toEqual(serverLogLines.map(({ id }) => id).sort((a, b) => a - b))
  expect(serverLogLines.some(({ text }) => / became leader at term 2$/.test(text))).toBe(true)
})
