import { describe, expect, it } from 'vitest'

import { openPlayground as open, performPlan as perform } from '../../../tests/support/plans.ts'
import { defined } from '../../base/assert.ts'
import { fromBinaryString } from '../../base/bytes.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import type { PlanGoal, StorageAction } from '../../model/steps/plan.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { planGoal } from './planner.ts'

const SECOND = 1_000_000
const ADD: PlanGoal = { kind: 'add-member', learner: false, start: true }

function countRunning({ sim }: RecordingPlayer): number {
  return sim.members.filter(({ status }) => status === 'running').length
}

describe('adding and removing members', () => {
  const sendsSnapshot = (event: TraceEvent): boolean => event.kind === 'sent' && event.type === 'MsgSnap'

  it('the default cluster accepts a member at once, which catches up by entries, and later by a snapshot', () => {
    const early = perform(open(), ADD)
    expect(early.steps).toEqual([])
    expect(early.inputs.map(({ input }) => input.kind)).toEqual(['client', 'start'])
    expect(early.player.sim.member('n6').server?.kv.count()).toBeGreaterThan(2)
    expect(early.events.some(sendsSnapshot)).toBe(false)
    const player = open(undefined, [{ kind: 'traffic', on: true }])
    player.runTo(posAtEndOfInstant(15 * SECOND))
    expect(perform(player, ADD).events.some(sendsSnapshot)).toBe(true)
  })

  it.each(['3.4', '3.7'] as const)(
    'on etcd %s, members are added one after another up to the limit',
    (release) => {
      let player = open(defaultClusterConfig(1, release))
      const waits = []
      for (let n = 2; n <= 9; n++) {
        const added = perform(player, ADD)
        player = added.player
        waits.push(...added.steps.map(({ caption }) => caption?.kind))
        expect(countRunning(player)).toBe(n)
      }
      expect(waits).toContain('wait-connections')
      expect(planGoal(player.sim, ADD)).toEqual({
        ok: false,
        error: { why: 'member-limit', members: player.sim.members.map(({ name }) => name) },
      })
    },
  )

  it('a refused member is not started, and a crashed leader is replaced in two actions', () => {
    const config = defaultClusterConfig(3)
    const leader = defined(open(config).sim.leader(), 'there is a leader').name
    const crashed = open(config, [{ kind: 'crash', member: leader }])
    const refused = perform(crashed, ADD)
    expect(refused.inputs).toHaveLength(1)
    expect(refused.events).toContainEqual(
      expect.objectContaining({ kind: 'member-change-rejected', missing: [leader] }),
    )
    const removed = perform(crashed, { kind: 'remove-member', member: leader }, 0)
    const { player } = perform(removed.player, ADD)
    expect(player.sim.member(leader).membershipStatus).toBe('removed')
    expect(countRunning(player)).toBe(3)
  })

  it('one action restarts the member that is in the way, and adds the new one', () => {
    const crashed = open(defaultClusterConfig(3), [{ kind: 'crash', member: 'n1' }])
    const { player } = perform(crashed, { kind: 'add-member', learner: false, start: true, restarts: 'n1' })
    expect(countRunning(player)).toBe(4)
  })

  it('one action replaces a dead member, which is removed first', () => {
    const crashed = open(undefined, [{ kind: 'crash', member: 'n1' }])
    const { inputs, player } = perform(crashed, { kind: 'remove-member', member: 'n1', replace: true })
    expect(inputs.map(({ input }) => (input.kind === 'client' ? input.request.verb : input.kind))).toEqual([
      'member-remove',
      'member-add',
      'start',
    ])
    expect(player.sim.member('n1').membershipStatus).toBe('removed')
    expect(countRunning(player)).toBe(5)
  })

  it('a rejection in a young cluster names only the member that is down', () => {
    const player = RecordingPlayer.start({
      ...DEFAULT_RECORDING,
      config: defaultClusterConfig(3),
      inputs: [],
    })
    player.runTo(posAtEndOfInstant(3 * SECOND))
    const leader = defined(player.sim.leader(), 'there is a leader').name
    const member = leader === 'n1' ? 'n2' : 'n1'
    const crash = { pos: player.sim.pos, input: { kind: 'crash', member } } as const
    const crashed = player.fork({ ...player.recording, inputs: [crash] }, player.sim.pos)
    crashed.runTo(posAtEndOfInstant(3.1 * SECOND))
    expect(perform(crashed, ADD).events).toContainEqual(
      expect.objectContaining({ kind: 'member-change-rejected', missing: [member] }),
    )
    expect(perform(crashed, ADD).steps).toMatchObject([{ caption: null, beats: [{ maxMs: 100 }] }])
  })

  it('a change requested at a rejection skips the rest of its hold', () => {
    const config = defaultClusterConfig(3)
    const member = open(config).sim.leader()?.name === 'n1' ? 'n2' : 'n1'
    const crashed = open(config, [{ kind: 'crash', member }])
    const refused = perform(crashed, ADD)
    const rejection = defined(
      refused.events.find(({ kind }) => kind === 'member-change-rejected'),
      'the change is refused',
    )
    const player = crashed.fork(refused.player.recording, crashed.sim.pos)
    player.runTo(posAtEndOfInstant(rejection.at))
    const [first] = perform(player, { kind: 'remove-member', member }).steps[0]?.beats ?? []
    expect(first?.maxMs).toBeLessThan(1000)
    expect(first?.until).toBeGreaterThan(rejection.at)
  })
})

describe('actions on storage', () => {
  it('a torn write hits the opened member even if it is cut off', () => {
    const cutOff = open(undefined, [{ kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }])
    const { inputs } = perform(cutOff, { kind: 'storage', action: 'torn-write', member: 'n1' })
    expect(inputs.map(({ input }) => input)).toContainEqual({ kind: 'torn-write', member: 'n1' })
  })

  it.each(['n1', 'n3'])('the actions inside %s have their effect there', (member) => {
    const act = (action: StorageAction) => perform(open(), { kind: 'storage', action, member }, 0)
    const has = (events: readonly TraceEvent[], kind: string) =>
      events.some((event) => event.kind === kind && 'member' in event && event.member === member)
    const ten = act('write-ten')
    expect(ten.inputs).toHaveLength(10)
    expect(has(ten.events, 'wal-cut')).toBe(true)
    expect(has(act('torn-write').events, 'crashed')).toBe(true)
    const leased = act('lease')
    expect(leased.events.some(({ kind }) => kind === 'lease-expired')).toBe(true)
    expect(leased.player.sim.member(member).server?.kv.range(fromBinaryString('lock')).count).toBe(0)
  })
})
