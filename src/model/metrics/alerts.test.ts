import { expect, it } from 'vitest'

import {
  createTestCluster,
  leaderOf,
  runSimFor,
  runSimTo,
  runUntilLeader,
} from '../../../tests/support/runs.ts'
import { AlertEvaluator, firingAlerts } from './alerts.ts'
import { MetricsScraper } from './metrics-scraper.ts'

// `npm run test:conformance -- alerts` verifies the conditions themselves against Prometheus.
it('etcdNoLeader fires after a minute without a leader and resolves once one is elected', () => {
  const sim = createTestCluster(3)
  const { name } = runUntilLeader(sim)
  runSimTo(sim, 5)
  const others = sim.members.map((member) => member.name).filter((other) => other !== name)
  for (const member of others) sim.apply({ kind: 'crash', member })
  runSimTo(sim, 80)
  for (const member of others) sim.apply({ kind: 'restart', member })
  runSimFor(sim, 30)
  expect(leaderOf(sim).name).toBeTruthy()
  const scrapes = new MetricsScraper(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  scrapes.scrapeUntil(sim.pos.at)
  const alerts = new AlertEvaluator()
  alerts.update(scrapes.taken)
  const firingAt = (second: number): readonly string[] =>
    firingAlerts(alerts, second * 1_000_000).map((alert) => `${alert.name} ${alert.member ?? ''}`)
  expect(firingAt(74)).toEqual([])
  expect(firingAt(75)).toEqual([`etcdNoLeader ${name}`])
  expect(firingAt(105)).toEqual([])
})

it('gives the same alerts whether it evaluates after every event or once at the end', () => {
  const sim = createTestCluster(3, 2, { workload: 2, fsyncMs: 600 })
  runSimTo(sim, 100)
  const [often, once] = [0, 1].map((way) => {
    const scrapes = new MetricsScraper(sim.config)
    const alerts = new AlertEvaluator()
    for (const event of sim.trace.since(0)) {
      scrapes.observe(event)
      if (way === 0) alerts.update(scrapes.taken)
    }
    alerts.update(scrapes.taken)
    return [45, 60, 75, 90].flatMap((second) => alerts.at(second * 1_000_000))
  })
  expect(once?.map(({ name }) => name)).toContain('etcdHighFsyncDurations')
  expect(often).toEqual(once)
})

it('tracks the pending time of an alert separately for each severity and member', () => {
  const sim = createTestCluster(3, 2, { workload: 2 })
  sim.apply({ kind: 'slow-disk', member: 'n1', micros: 510_000 })
  runSimTo(sim, 31)
  for (const member of ['n1', 'n2']) sim.apply({ kind: 'slow-disk', member, micros: 1_500_000 })
  runSimTo(sim, 61)
  const scrapes = new MetricsScraper(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  scrapes.scrapeUntil(sim.pos.at)
  const alerts = new AlertEvaluator()
  alerts.update(scrapes.taken)
  const pending = alerts.at(sim.pos.at).filter(({ name }) => name === 'etcdHighFsyncDurations')
  expect(
    pending.map(({ member, severity, since, firesAt }) => [member, severity, since / 1e6, firesAt / 1e6]),
  ).toEqual([
    ['n1', 'warning', 30, 630],
    ['n2', 'warning', 45, 645],
    ['n1', 'critical', 45, 645],
    ['n2', 'critical', 45, 645],
  ])
})
