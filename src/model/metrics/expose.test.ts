import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { hexOf } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { cluster, followers, put, runFor, runUntilLeader } from '../../../tests/support/runs.ts'
import { expose } from './expose.ts'
import { Scrapes } from './scrapes.ts'

/** `/metrics` of a 3.4.23 with --metrics=extensive that lost both its peers, as far as it has the series that are ours. */
const REAL = readFileSync(new URL('../../../tests/fixtures/metrics/3.4.23.txt', import.meta.url), 'utf8')

function metricsOf(sim: Simulation, member: string): string {
  const scrapes = new Scrapes(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  const process = scrapes.read(sim.pos.at).get(member)
  return process == null ? '' : expose(process, (peer) => hexOf(sim.member(peer).id))
}

/** Types, and of every series the names of its labels with all its buckets. */
function shapeOf(text: string): ReadonlyMap<string, string> {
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

/** The value of the first series whose line begins so. */
function valueOf(text: string, series: string): number {
  const line = text.split('\n').find((one) => one.startsWith(`${series} `) || one.startsWith(`${series}{`))
  return Number(line?.split(' ').at(-1))
}

it('has the names, types, labels and buckets of a real etcd', () => {
  const sim = cluster(3, 1, { release: '3.4.23', workload: 2 })
  runUntilLeader(sim)
  runFor(sim, 10)
  const [asked = ''] = followers(sim)
  sim.apply({ kind: 'crash', member: sim.leader()?.name ?? '' })
  put(sim, asked, 'k', 'v')
  runFor(sim, 10)
  const ours = shapeOf(metricsOf(sim, asked))
  expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(shapeOf(REAL)))
})

it('counts anew when a process starts anew, and answers nothing while there is none', () => {
  const sim = cluster(3, 1, { workload: 2 })
  runUntilLeader(sim)
  runFor(sim, 20)
  const [member = ''] = followers(sim)
  const before = valueOf(metricsOf(sim, member), 'etcd_disk_wal_fsync_duration_seconds_count')
  sim.apply({ kind: 'crash', member })
  runFor(sim, 1)
  expect(metricsOf(sim, member)).toBe('')
  sim.apply({ kind: 'restart', member })
  runFor(sim, 3)
  const after = metricsOf(sim, member)
  expect(before).toBeGreaterThan(30)
  expect(valueOf(after, 'etcd_disk_wal_fsync_duration_seconds_count')).toBeLessThan(15)
  expect(valueOf(after, 'etcd_server_leader_changes_seen_total')).toBe(1)
  expect(valueOf(after, 'etcd_server_has_leader')).toBe(1)
})

it('agrees with the servers about what they know themselves', () => {
  const sim = cluster(3, 4, { workload: 5, quotaBytes: 123_456_789 })
  runUntilLeader(sim)
  runFor(sim, 12)
  for (const { name, server } of sim.members) {
    const text = metricsOf(sim, name)
    expect(valueOf(text, 'etcd_server_is_leader')).toBe(server?.isLeader === true ? 1 : 0)
    expect(valueOf(text, 'etcd_server_proposals_applied_total')).toBe(server?.applied)
    expect(valueOf(text, 'etcd_mvcc_db_total_size_in_bytes')).toBe(server?.backend.size.total)
    expect(valueOf(text, 'etcd_server_quota_backend_bytes')).toBe(123_456_789)
  }
})
