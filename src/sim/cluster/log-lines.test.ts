import { expect, it } from 'vitest'

import { printFields } from '../../model/events/log-fields.ts'
import { MINORS, releaseNamed, type ReleaseName } from '../../model/releases/releases.ts'
import { cluster, eventsOf, followers, put, runFor, runUntilLeader } from '../../../tests/support/runs.ts'

/** The lines of one member that takes a snapshot, without raft's own. */
function linesOf(release: ReleaseName): readonly string[] {
  const sim = cluster(1, 1, { release: releaseNamed(release), snapshotCount: 10, snapshotCatchUpEntries: 2 })
  runUntilLeader(sim)
  for (let i = 0; i < 12; i++) put(sim, 'n1', `k${i}`, 'v')
  runFor(sim, 1)
  return eventsOf(sim, 'log-line')
    .filter(({ text, fields }) => fields !== undefined || /^(etcdserver|snap|mvcc)/.test(text))
    .map(({ text, fields = [] }) => `${text} ${printFields(fields)}`.trim())
}

const ID = '[0-9a-f]{16}'

it('writes a text with its package in front up to 3.4, and a message with fields since', () => {
  expect(linesOf('3.4')).toContainEqual(
    expect.stringMatching(new RegExp(`^etcdserver: starting member ${ID} in cluster ${ID}$`)),
  )
  expect(linesOf('3.7')).toContainEqual(
    expect.stringMatching(new RegExp(`^starting local member local-member-id=${ID} cluster-id=${ID}$`)),
  )
})

it('tells of a snapshot in the words of each release', () => {
  const told = MINORS.map((release) => linesOf(release).filter((line) => /napshot|compacted/.test(line)))
  const begun =
    /^triggering snapshot local-member-id=\w+ local-member-applied-index=\d+ local-member-snapshot-index=0 local-member-snapshot-count=10$/
  expect(told).toEqual([
    [
      expect.stringMatching(/^etcdserver: start to snapshot \(applied: \d+, lastsnap: 0\)$/),
      expect.stringMatching(/^etcdserver: saved snapshot at index \d+$/),
      expect.stringMatching(/^etcdserver: compacted raft log at \d+$/),
    ],
    [
      expect.stringMatching(begun),
      expect.stringMatching(/^saved snapshot snapshot-index=\d+$/),
      expect.stringMatching(/^compacted Raft logs compact-index=\d+$/),
    ],
    [expect.stringMatching(begun), expect.stringMatching(/^saved snapshot to disk snapshot-index=\d+$/)],
    [expect.stringMatching(begun), expect.stringMatching(/^saved snapshot to disk snapshot-index=\d+$/)],
  ])
})

it('gives a line the level that its form has: the JSON one warns of a peer that became inactive', () => {
  const levels = MINORS.map((release) => {
    const sim = cluster(3, 1, { release: releaseNamed(release) })
    runUntilLeader(sim)
    sim.apply({ kind: 'crash', member: followers(sim)[0] ?? '' })
    runFor(sim, 10)
    const lines = eventsOf(sim, 'log-line').filter(({ text }) => text.includes('became inactive'))
    return new Set(lines.map(({ level }) => level))
  })
  expect(levels).toEqual([new Set(['INFO']), new Set(['WARN']), new Set(['WARN']), new Set(['WARN'])])
})

it('warns as each release does when a slow disk keeps the leader from its heartbeats, and not before', () => {
  const late = /heartbeat on time|likely overloaded/
  const [older, newer] = (['3.4', '3.7'] as const).map((release) => {
    const sim = cluster(3, 1, { release: releaseNamed(release) })
    runUntilLeader(sim)
    runFor(sim, 5)
    expect(eventsOf(sim, 'log-line').filter(({ text }) => late.test(text))).toEqual([])
    const leader = sim.leader()?.name ?? ''
    sim.apply({ kind: 'slow-disk', member: leader, micros: 300_000 })
    put(sim, leader, 'k', 'v')
    runFor(sim, 1)
    const [first, second] = eventsOf(sim, 'log-line').filter(({ text }) => late.test(text))
    expect(first?.member).toBe(leader)
    return [first, second].map((line) => `${line?.text ?? ''} ${printFields(line?.fields ?? [])}`.trim())
  })
  expect(older).toEqual([
    expect.stringMatching(
      /^etcdserver: failed to send out heartbeat on time \(exceeded the 100ms timeout for [\d.]+ms, to \w{16}\)$/,
    ),
    'etcdserver: server is likely overloaded',
  ])
  expect(newer?.[0]).toMatch(
    /^leader failed to send out heartbeat on time; .* to=\w{16} heartbeat-interval=100ms expected-duration=200ms exceeded-duration=[\d.]+ms$/,
  )
})

it('tells of an alarm where the release does', () => {
  const raised = MINORS.map((release) => {
    const sim = cluster(1, 1, { release: releaseNamed(release), quotaBytes: 30_000 })
    runUntilLeader(sim)
    for (let i = 0; i < 8; i++) {
      put(sim, 'n1', `k${i}`, 'v'.repeat(4000))
      runFor(sim, 1)
    }
    return eventsOf(sim, 'log-line').filter(({ text }) => /^(etcdserver: )?alarm/.test(text)).length
  })
  expect(raised).toEqual([1, 1, 0, 0])
})
