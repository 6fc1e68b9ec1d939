import { expect, it } from 'vitest'

import { Simulation } from '../../sim/cluster/simulation.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { handlePanelQuery } from './handle-panel-query.ts'

it('reports each member’s endpoint status, and none for a member that is down', () => {
  const sim = Simulation.create(1, defaultClusterConfig(3))
  while (sim.pos.at < 6_000_000) sim.step()
  const leader = sim.leader()
  const down = sim.members.find(({ name }) => name !== leader?.name)
  sim.apply({ kind: 'crash', member: down?.name ?? '' })
  const result = handlePanelQuery(sim, { about: 'members' })
  if (!result.ok || result.value.about !== 'members') throw new Error('no answer about the members')
  for (const { name, clientURLs, status } of result.value.members.members) {
    expect(clientURLs).toEqual(sim.member(name).identity.clientURLs)
    if (name === down?.name) expect(status).toBeNull()
    else
      expect(status).toEqual({
        version: '3.7.4',
        dbSize: sim.member(name).server?.backend.size.total,
        raftTerm: 2,
        errors: [],
      })
  }
})
