import { describe, expect, it } from 'vitest'

import { demoGoal, openPlayground, performPlan } from '../../../../tests/support/plans.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { defaultClusterConfig, type ClusterConfig } from '../../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import type { StepCaption } from '../../../model/steps/captions.ts'
import { DEMO_GROUPS } from '../../../model/steps/demos.ts'
import { planDemo } from './plan-demo.ts'

const IDS = [...DEMO_GROUPS.raft, ...DEMO_GROUPS.members]

function smallCluster(members: number, release?: '3.4'): ClusterConfig {
  const { snapshotCount, snapshotCatchUpEntries } = DEFAULT_RECORDING.config
  return { ...defaultClusterConfig(members, release), snapshotCount, snapshotCatchUpEntries }
}

/** Returns the events that a caption says happen during its step, as their expected fields. */
function claimsOf(c: StepCaption): readonly Partial<Record<string, unknown>>[] {
  switch (c.kind) {
    case 'heartbeats-sent':
      return [{ kind: 'received', type: 'MsgHeartbeat', from: c.leader }]
    case 'heartbeats-missed':
      return [{ kind: 'dropped', type: 'MsgHeartbeat', to: c.member }]
    case 'heartbeats-resumed':
      return [{ kind: 'received', type: 'MsgHeartbeat', to: c.member }]
    case 'heartbeats-timeout':
    case 'election-pre-vote':
      return [{ kind: 'timer-fired', member: c.member }]
    case 'election-crash':
    case 'split-crash':
      return [{ kind: 'crashed', member: c.leader, role: 'leader' }]
    case 'election-vote':
      return [{ kind: 'campaign', type: 'election', member: c.member, term: c.term }]
    case 'election-won':
      return [{ kind: 'election', result: 'won', pre: false, member: c.member }]
    case 'split-votes':
      return [c.first, c.second].map((member) => ({ kind: 'campaign', type: 'election', member }))
    case 'split-retry':
    case 'granted-won':
      return [{ kind: 'role', to: 'leader', member: c.member, term: c.term }]
    case 'vote-cause':
      return [
        { kind: 'crashed', member: c.leader },
        { kind: 'sent', from: c.candidate, index: c.last, type: c.isPre ? 'MsgPreVote' : 'MsgVote' },
      ]
    case 'vote-effect':
      return [{ kind: 'vote', member: c.voter, reason: 'stale-log' }]
    case 'vote-answers':
      return [{ kind: 'tally', member: c.stale, granted: false }]
    case 'granted-effect':
      return [{ kind: 'vote', member: c.voter, candidate: c.member, granted: true }]
    case 'commit-append':
      return [{ kind: 'appended', member: c.leader, last: c.index }]
    case 'commit-replicate':
      return [{ kind: 'sent', type: 'MsgAppResp', to: c.leader }]
    case 'commit-majority':
      return [
        {
          kind: 'committed',
          member: c.leader,
          voters: c.voters,
          stored: expect.objectContaining({ length: c.acks }),
        },
        { kind: 'client-done', status: 'ok' },
      ]
    case 'commit-notify':
      return [{ kind: 'committed', leads: false }]
    case 'add-configured':
    case 'replace-add':
      return [{ kind: 'configured', subject: c.member, voters: c.voters, quorum: c.quorum }]
    case 'replace-remove':
      return [{ kind: 'configured', change: 'removed', subject: c.dead, voters: c.voters, quorum: c.quorum }]
    case 'add-join':
      return [{ kind: 'received', to: c.member, type: c.isSnapshot ? 'MsgSnap' : 'MsgApp' }]
    case 'refused-request':
      return [{ kind: 'member-change-rejected', member: c.leader, subject: c.member }]
    case 'catch-up-gap':
    case 'few-restart':
      return [{ kind: 'started', member: c.member }]
    case 'catch-up-snapshot':
      return [{ kind: 'snapshot-restored', member: c.member }]
    case 'few-append':
      return [{ kind: 'appended', own: false }]
    default:
      return []
  }
}

describe.each([
  ['the playground', undefined],
  ['three members of etcd 3.4', smallCluster(3, '3.4')],
  ['four members', smallCluster(4)],
  ['seven members', smallCluster(7)],
])('on %s', (_, config) => {
  it.each(IDS.flatMap((id) => [false, true].map((isWhatIf) => [id, isWhatIf] as const)))(
    'the captions of %s (what-if: %s) state the events of their steps',
    (id, isWhatIf) => {
      const { steps, eventsOf, whatIf } = performPlan(openPlayground(config), demoGoal(id, { isWhatIf }))
      expect(steps.length).toBeLessThanOrEqual(5)
      expect(whatIf === null).toBe(isWhatIf)
      expect(steps.flatMap(({ caption }) => claimsOf(caption!))).not.toEqual([])
      for (const step of steps)
        for (const claim of claimsOf(step.caption!))
          expect(eventsOf(step), step.caption?.kind).toContainEqual(expect.objectContaining(claim))
    },
  )
})

describe('the demos about Raft and membership', () => {
  const kindsOf = (events: readonly TraceEvent[]) => events.map(({ kind }) => kind)

  it.each(IDS)('%s works repeatedly, and leaves every member running', (id) => {
    let player = openPlayground()
    for (let press = 0; press < 3; press++) {
      player = performPlan(player, demoGoal(id), 2_000_000).player
      const members = player.sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
      expect(members.filter(({ status }) => status !== 'running').map(({ name }) => name)).toEqual([])
    }
  })

  it.each(DEMO_GROUPS.raft)('%s and its what-if work with two members', (id) => {
    for (const isWhatIf of [false, true])
      expect(planDemo(openPlayground(smallCluster(2)).sim, demoGoal(id, { isWhatIf })).ok).toBe(true)
  })

  it('a follower misses heartbeats without starting an election', () => {
    const kinds = kindsOf(performPlan(openPlayground(), demoGoal('heartbeats'), 5_000_000).events)
    expect(kinds.filter((kind) => kind === 'dropped').length).toBeGreaterThan(4)
    expect(kinds).not.toContain('campaign')
  })

  it('a minority commits nothing, and a short gap needs no snapshot', () => {
    const kindsIn = (id: 'commit' | 'catch-up') => {
      const { steps, eventsOf } = performPlan(openPlayground(), demoGoal(id, { isWhatIf: true }))
      return kindsOf(steps.flatMap(eventsOf))
    }
    expect(kindsIn('commit')).not.toContain('committed')
    expect(kindsIn('catch-up')).not.toContain('snapshot-sent')
  })

  it('a short gap features no snapshot, so the follower’s own is not drawn as one that it received', () => {
    const { steps } = performPlan(openPlayground(), demoGoal('catch-up', { isWhatIf: true }))
    expect(new Set(steps.flatMap(({ view }) => view?.messages ?? []))).toEqual(new Set(['MsgApp']))
  })

  it('a member that is added first starts after the held frame', () => {
    const { player } = performPlan(openPlayground(), demoGoal('replace-member', { isWhatIf: true }))
    expect(player.sim.member('n6').status).toBe('running')
  })

  it('a member that is already dead is the one to be replaced', () => {
    const from = openPlayground(undefined, [{ kind: 'crash', member: 'n1' }])
    const { player, events } = performPlan(from, demoGoal('replace-member'))
    expect(player.sim.member('n1').membershipStatus).toBe('removed')
    expect(kindsOf(events)).not.toContain('crashed')
  })

  it.each([
    ['election', smallCluster(1), 'one-voter'],
    ['rejected-vote', { ...smallCluster(3), rulesOff: ['stale-log-vote-check'] }, 'vote-check-off'],
    ['add-member', smallCluster(9), 'member-limit'],
    ['replace-member', smallCluster(2), 'no-spare-voter'],
    ['catch-up', { ...smallCluster(3), snapshotCatchUpEntries: 5000 }, 'snapshotCatchUpEntries'],
  ] as const)('%s says why it cannot play', (id, config, why) => {
    expect(planDemo(openPlayground(config).sim, demoGoal(id))).toMatchObject({ error: { why } })
  })
})
