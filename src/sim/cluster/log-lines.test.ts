import { expect, it } from 'vitest'

import { formatLogFields } from '../../model/events/run-events.ts'
import { MINOR_VERSIONS, resolveRelease, type ReleaseName } from '../../model/releases/releases.ts'
import {
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  putAndWait,
  runSimFor,
  runUntilLeader,
} from '../../../tests/support/runs.ts'

/** Returns the log lines of a single member that takes a snapshot, excluding those of the Raft library. */
function linesOf(release: ReleaseName): readonly string[] {
  const sim = createTestCluster(1, 1, {
    release: resolveRelease(release),
    snapshotCount: 10,
    snapshotCatchUpEntries: 2,
  })
  runUntilLeader(sim)
  for (let i = 0; i < 12; i++) putAndWait(sim, 'n1', `k${i}`, 'v')
  runSimFor(sim, 1)
  return traceEventsOfKind(sim, 'log-line')
    .filter(({ text, fields }) => fields !== undefined || /^(etcdserver|snap|mvcc)/.test(text))
    .map(({ text, fields = [] }) => `${text} ${formatLogFields(fields)}`.trim())
}

const ID = '[0-9a-f]{16}'

it('logs package-prefixed text up to 3.4, and structured messages in later releases', () => {
  expect(linesOf('3.4')).toContainEqual(
    expect.stringMatching(new RegExp(`^etcdserver: starting member ${ID} in cluster ${ID}$`)),
  )
  expect(linesOf('3.7')).toContainEqual(
    expect.stringMatching(new RegExp(`^starting local member local-member-id=${ID} cluster-id=${ID}$`)),
  )
})

it('logs a snapshot with each release’s wording', () => {
  const lines = MINOR_VERSIONS.map((release) =>
    linesOf(release).filter((line) => /napshot|compacted/.test(line)),
  )
  const begun =
    /^triggering snapshot local-member-id=\w+ local-member-applied-index=\d+ local-member-snapshot-index=0 local-member-snapshot-count=10$/
  expect(lines).toEqual([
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

it('uses the level of the log format: JSON logs warn when a peer becomes inactive', () => {
  const levels = MINOR_VERSIONS.map((release) => {
    const sim = createTestCluster(3, 1, { release: resolveRelease(release) })
    runUntilLeader(sim)
    sim.apply({ kind: 'crash', member: followerNames(sim)[0] ?? '' })
    runSimFor(sim, 10)
    const lines = traceEventsOfKind(sim, 'log-line').filter(({ text }) => text.includes('became inactive'))
    return new Set(lines.map(({ level }) => level))
  })
  expect(levels).toEqual([new Set(['INFO']), new Set(['WARN']), new Set(['WARN']), new Set(['WARN'])])
})

it('logs each release’s warning when a slow disk delays the leader’s heartbeats, and not before', () => {
  const late = /heartbeat on time|likely overloaded/
  const [older, newer] = (['3.4', '3.7'] as const).map((release) => {
    const sim = createTestCluster(3, 1, { release: resolveRelease(release) })
    runUntilLeader(sim)
    runSimFor(sim, 5)
    expect(traceEventsOfKind(sim, 'log-line').filter(({ text }) => late.test(text))).toEqual([])
    const leader = sim.leader()?.name ?? ''
    sim.apply({ kind: 'slow-disk', member: leader, micros: 300_000 })
    putAndWait(sim, leader, 'k', 'v')
    runSimFor(sim, 1)
    const [first, second] = traceEventsOfKind(sim, 'log-line').filter(({ text }) => late.test(text))
    expect(first?.member).toBe(leader)
    return [first, second].map((line) => `${line?.text ?? ''} ${formatLogFields(line?.fields ?? [])}`.trim())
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

it('logs an alarm only in the releases that do so', () => {
  const raised = MINOR_VERSIONS.map((release) => {
    const sim = createTestCluster(1, 1, { release: resolveRelease(release), quotaBytes: 30_000 })
    runUntilLeader(sim)
    for (let i = 0; i < 8; i++) {
      putAndWait(sim, 'n1', `k${i}`, 'v'.repeat(4000))
      runSimFor(sim, 1)
    }
    return traceEventsOfKind(sim, 'log-line').filter(({ text }) => /^(etcdserver: )?alarm/.test(text)).length
  })
  expect(raised).toEqual([1, 1, 0, 0])
})
