import { expect, test } from 'vitest'

import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planGoal } from '../../src/worker/plan/planner.ts'
import { listEvents, Rehearsal } from '../../src/worker/plan/rehearsal.ts'
import { sampleWrite } from '../../src/worker/plan/writes.ts'
import { fuzzSeeds } from '../support/seeds.ts'

function openCluster(seed: number): Rehearsal {
  const player = RecordingPlayer.start({ ...DEFAULT_RECORDING, seed })
  player.runTo(PLAYGROUND_START_POS)
  return new Rehearsal(player.sim)
}

function ask({ sim }: Rehearsal, member: string, crashesLeader = false) {
  return planGoal(sim.clone(), { kind: 'ask-for-votes', member, crashesLeader })
}

test.each(fuzzSeeds(20))(
  'a follower that missed a write is rejected by all three others (seed %i)',
  (seed) => {
    const cluster = openCluster(seed)
    const leader = cluster.sim.leader()?.name ?? ''
    const stale = cluster.voters.filter(({ name }) => name !== leader)[seed % 4]?.name ?? ''
    cluster.act({ kind: 'crash', member: stale })
    cluster.call(sampleWrite(cluster), leader, cluster.electionMicros)
    cluster.wait(seed * 17_000)
    expect(ask(cluster, stale)).toMatchObject({ error: { why: 'has-leader', leader } })
    const plan = ask(cluster, stale, true)
    if (!plan.ok) throw new Error(plan.error.why)
    plan.value.wait(cluster.heartbeatMicros / 2)
    const votes = listEvents(plan.value, 'vote', cluster.sim.trace.length).filter(
      ({ member }) => member !== stale,
    )
    expect(votes.map(({ candidate, reason }) => [candidate, reason])).toEqual(
      Array(3).fill([stale, 'stale-log']),
    )
  },
)
