import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { idToHex } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import {
  createTestCluster,
  followerNames,
  putAndWait,
  runSimFor,
  runUntilLeader,
} from '../../../tests/support/runs.ts'
import { formatMetrics } from './format-metrics.ts'
import { MetricsScraper } from './metrics-scraper.ts'

/**
 * `/metrics` of a real 3.4.23 with --metrics=extensive that lost both peers, reduced to the series that we implement.
 */
const REAL = readFileSync(new URL('../../../tests/fixtures/metrics/3.4.23.txt', import.meta.url), 'utf8')

function metricsOf(sim: Simulation, member: string): string {
  const scrapes = new MetricsScraper(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  const process = scrapes.read(sim.pos.at).get(member)
  return process == null ? '' : formatMetrics(process, (peer) => idToHex(sim.member(peer).id))
}

/** Extracts the schema of a metrics page: each family's type, and each series' label names and buckets. */
function schemaOf(text: string): ReadonlyMap<string, string> {
  const shape = new Map<string, string>()
  for (const line of text.trim().split('\n')) {
    const [, family = '', type = ''] = /^# TYPE (\w+) (\w+)$/.exec(line) ?? []
    if (type !== '') shape.set(`# ${family}`, type)
    const [, name = '', labels = ''] = /^(\w+)(?:\{(.*)\})? \S+$/.exec(line) ?? []
    if (name === '') continue
    const keys = [...labels.matchAll(/(\w+)="/g)].map(([, key]) => key).join(',')
    const bucket = /le="([^"]*)"/.exec(labels)?.[1] ?? ''
    const before = shape.get(`${name}{${keys}}`) ?? ''
    if (!before.split(' ').includes(bucket)) shape.set(`${name}{${keys}}`, `${before} ${bucket}`.trim())
  }
  return shape
}

/** Returns the value of the first series with the given name. */
function valueOf(text: string, series: string): number {
  const line = text.split('\n').find((one) => one.startsWith(`${series} `) || one.startsWith(`${series}{`))
  return Number(line?.split(' ').at(-1))
}

it('matches the metric names, types, labels and buckets of a real etcd', () => {
  const sim = createTestCluster(3, 1, { release: '3.4.23', workload: 2 })
  runUntilLeader(sim)
  runSimFor(sim, 10)
  const [target = ''] = followerNames(sim)
  sim.apply({ kind: 'crash', member: sim.leader()?.name ?? '' })
  putAndWait(sim, target, 'k', 'v')
  runSimFor(sim, 10)
  const ours = schemaOf(metricsOf(sim, target))
  expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(schemaOf(REAL)))
})

it('resets counters when a process restarts, and exposes nothing while it is down', () => {
  const sim = createTestCluster(3, 1, { workload: 2 })
  runUntilLeader(sim)
  runSimFor(sim, 20)
  const [member = ''] = followerNames(sim)
  const before = valueOf(metricsOf(sim, member), 'etcd_disk_wal_fsync_duration_seconds_count')
  sim.apply({ kind: 'crash', member })
  runSimFor(sim, 1)
  expect(metricsOf(sim, member)).toBe('')
  sim.apply({ kind: 'restart', member })
  runSimFor(sim, 3)
  const after = metricsOf(sim, member)
  expect(before).toBeGreaterThan(30)
  expect(valueOf(after, 'etcd_disk_wal_fsync_duration_seconds_count')).toBeLessThan(15)
  expect(valueOf(after, 'etcd_server_leader_changes_seen_total')).toBe(1)
  expect(valueOf(after, 'etcd_server_has_leader')).toBe(1)
})

it("gauges match the servers' own state", () => {
  const sim = createTestCluster(3, 4, { workload: 5, quotaBytes: 123_456_789 })
  runUntilLeader(sim)
  runSimFor(sim, 12)
  for (const { name, server } of sim.members) {
    const text = metricsOf(sim, name)
    expect(valueOf(text, 'etcd_server_is_leader')).toBe(server?.isLeader === true ? 1 : 0)
    expect(valueOf(text, 'etcd_server_proposals_applied_total')).toBe(server?.applied)
    expect(valueOf(text, 'etcd_mvcc_db_total_size_in_bytes')).toBe(server?.backend.size.total)
    expect(valueOf(text, 'etcd_server_quota_backend_bytes')).toBe(123_456_789)
  }
})
