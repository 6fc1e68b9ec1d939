import { expect, it } from 'vitest'

import { cluster, leader, runFor, runTo, runUntilLeader } from '../../../tests/support/runs.ts'
import { Alerts, firing } from './alerts.ts'
import { Scrapes } from './scrapes.ts'

// The conditions themselves are held against Prometheus by `npm run test:conformance -- alerts`.
it('rings when nobody has led for a minute, and no longer once somebody does', () => {
  const sim = cluster(3)
  const { name } = runUntilLeader(sim)
  runTo(sim, 5)
  const others = sim.members.map((member) => member.name).filter((other) => other !== name)
  for (const member of others) sim.apply({ kind: 'crash', member })
  runTo(sim, 80)
  for (const member of others) sim.apply({ kind: 'restart', member })
  runFor(sim, 30)
  expect(leader(sim).name).toBeTruthy()
  const scrapes = new Scrapes(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  scrapes.takeBefore(sim.pos.at)
  const alerts = new Alerts()
  alerts.look(scrapes.taken)
  const ringing = (second: number): readonly string[] =>
    firing(alerts, second * 1_000_000).map((alert) => `${alert.name} ${alert.member ?? ''}`)
  expect(ringing(74)).toEqual([])
  expect(ringing(75)).toEqual([`etcdNoLeader ${name}`])
  expect(ringing(105)).toEqual([])
})

it('is the same whether it looks after every event or once at the end', () => {
  const sim = cluster(3, 2, { workload: 2, fsyncMs: 600 })
  runTo(sim, 100)
  const [often, once] = [0, 1].map((way) => {
    const scrapes = new Scrapes(sim.config)
    const alerts = new Alerts()
    for (const event of sim.trace.since(0)) {
      scrapes.observe(event)
      if (way === 0) alerts.look(scrapes.taken)
    }
    alerts.look(scrapes.taken)
    return [45, 60, 75, 90].flatMap((second) => alerts.at(second * 1_000_000))
  })
  expect(once?.map(({ name }) => name)).toContain('etcdHighFsyncDurations')
  expect(often).toEqual(once)
})
