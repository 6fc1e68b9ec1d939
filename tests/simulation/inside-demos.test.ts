import { describe, expect, it } from 'vitest'

import { demoGoal, openPlayground, performPlan } from '../support/plans.ts'
import type { TraceEventKind } from '../../src/model/events/trace.ts'
import { defaultAppClusterConfig, defaultClusterConfig } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { StepCaption } from '../../src/model/steps/captions.ts'
import { DEMO_GROUPS } from '../../src/model/steps/demos.ts'
import { planDemo } from '../../src/worker/plan/demos/plan-demo.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'

const { walSegmentBytes, snapshotCount, maxWals } = DEFAULT_RECORDING.config
const LIMITS = { walSegmentBytes, snapshotCount, maxWals }
const IDS = [...DEMO_GROUPS.revisions, ...DEMO_GROUPS.wal]

/** The kind of event that a caption describes. It must happen in the opened member, and agree with the caption's facts. */
const EVENTS: { readonly [K in StepCaption['kind']]?: TraceEventKind } = {
  'history-put': 'applied',
  'history-other-key': 'applied',
  'history-put-again': 'applied',
  'history-delete': 'applied',
  'history-recreate': 'applied',
  'history-read': 'read-served',
  'read-cause': 'read-served',
  'read-effect': 'read-served',
  'read-compact': 'rows-compacted',
  'compaction-cause': 'rows-compacted',
  'compaction-effect': 'rows-compacted',
  'defrag-compact': 'rows-compacted',
  'defrag-copy': 'defragmented',
  'defrag-rule': 'defragmented',
  'rotation-cause': 'wal-cut',
  'rotation-effect': 'wal-cut',
  'rotation-rule': 'written',
  'oversize-cause': 'wal-cut',
  'snapshot-due': 'snapshot-saved',
  'snapshot-cause': 'snapshot-saved',
  'snapshot-effect': 'snapshot-saved',
  'restart-setup': 'snapshot-saved',
  'restart-crash': 'memory-lost',
  'restart-replay': 'replayed',
  'restart-rule': 'replayed',
  'purge-snapshot': 'snapshot-saved',
  'purge-effect': 'purged',
  'recovery-setup': 'applied',
  'recovery-crash': 'memory-lost',
  'recovery-restart': 'replayed',
  'recovery-apply': 'applied',
  'unsynced-append': 'written',
  'unsynced-crash': 'memory-lost',
  'unsynced-restart': 'replayed',
}

const CLUSTERS = {
  'the playground': { open: () => openPlayground(), inside: null },
  'an opened leader': { open: () => openPlayground(), inside: 'n3' },
  'an opened follower': { open: () => openPlayground(), inside: 'n2' },
  'one member': { open: () => openPlayground({ ...defaultAppClusterConfig(1), ...LIMITS }), inside: null },
  'etcd 3.4 with instant fsync': {
    open: () => openPlayground({ ...defaultClusterConfig(3, '3.4'), ...LIMITS, fsyncMs: 0 }),
    inside: null,
  },
} as const

describe.each(Object.entries(CLUSTERS))('with %s', (_, { open, inside }) => {
  it.each(IDS.flatMap((id) => [false, true].map((isWhatIf) => [id, isWhatIf] as const)))(
    'the captions of %s (what-if: %s) describe their steps',
    (id, isWhatIf) => {
      const { steps, whatIf, eventsOf, player } = performPlan(open(), demoGoal(id, { isWhatIf, inside }))
      expect(steps.length).toBeLessThanOrEqual(5)
      expect(steps.slice(0, -1).filter(({ beats }) => beats.length === 0)).toEqual([])
      expect(whatIf === null).toBe(isWhatIf)
      expect(player.sim.config).toMatchObject(LIMITS)
      for (const step of steps) {
        const { view, caption } = step
        if (view === null || !('inside' in view) || caption === null) throw new Error('not inside a member')
        expect(view.inside).toBe(inside ?? view.inside)
        const own = eventsOf(step).filter((event) => 'member' in event && event.member === view.inside)
        if (caption.kind === 'no-snapshot-effect') expect(own.map(({ kind }) => kind)).not.toContain('purged')
        if (caption.kind === 'rotation-setup') expect(own.map(({ kind }) => kind)).not.toContain('wal-cut')
        if (caption.kind === 'recovery-rule')
          expect(
            own.filter((event) => event.kind === 'written' && event.at > step.from.at && event.last > 0),
          ).toEqual([])
        const kind = EVENTS[caption.kind]
        if (kind === undefined) continue
        const events = own.filter((event) => event.kind === kind)
        const shared = Object.entries(caption).filter(
          ([fact]) => fact !== 'kind' && fact in (events[0] ?? {}),
        )
        expect(events, caption.kind).toContainEqual(expect.objectContaining(Object.fromEntries(shared)))
      }
    },
  )
})

it('a purge needs no writes if a released segment is already waiting', () => {
  const player = RecordingPlayer.start(TRAFFIC_RECORDING)
  player.runTo({ at: 55_000_000, seq: 0 })
  const { inputs } = performPlan(player, demoGoal('purge', { inside: 'n1' }))
  expect(inputs.map(({ input }) => input.kind)).toEqual(['traffic', 'traffic'])
})

it('explains limits that would take too many writes', () => {
  const explain = (id: (typeof IDS)[number], config = defaultClusterConfig(3)) =>
    planDemo(openPlayground(config).sim, demoGoal(id))
  expect(explain('wal-rotation')).toMatchObject({ error: { why: 'walSegmentBytes', limit: 64_000_000 } })
  expect(explain('snapshot')).toMatchObject({ error: { why: 'snapshotCount' } })
  for (const limit of [0, 50])
    expect(explain('purge', { ...defaultAppClusterConfig(1), ...LIMITS, maxWals: limit })).toMatchObject({
      error: { why: 'maxWals', limit },
    })
})
