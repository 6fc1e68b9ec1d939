import { sum } from 'd3'
import { expect, test } from 'vitest'

import type { StorageStep } from '../../src/model/frames/storage.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Milestone } from '../../src/model/activities/activity.ts'
import { timeMilestone } from '../../src/playback/milestone-timing.ts'
import { buildPlaybackPacing } from '../../src/playback/speed/pacing.ts'
import { REST_MS, SETTLE_MS, type InsideView } from '../../src/playback/motions.ts'
import { choreographyOf } from '../../src/renderer/close-up/db/picture.ts'
import { REVISIONS_CHOREOGRAPHY } from '../../src/renderer/close-up/revisions/phases.ts'
import { WAL_CHOREOGRAPHY } from '../../src/renderer/close-up/wal/picture.ts'
import { describeChange, type StorageChange } from '../../src/renderer/storage/storage-change.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { CLOSE_UPS } from '../../src/model/view.ts'

/** Compares the holds that src/playback/motions.ts derives with the phases that the renderer really plays. */

const LIST_PHASES: Readonly<Record<InsideView, (change: StorageChange) => Record<string, number | false>>> = {
  wal: WAL_CHOREOGRAPHY.listPhases,
  revisions: REVISIONS_CHOREOGRAPHY.listPhases,
  db: (change) => choreographyOf([change.after], true).listPhases(change),
}

/** Phases that only now and then fall on an event's instant. The renderer then shortens the whole motion to fit. */
const COINCIDENCES = new Set([
  // The overview does not hold for a watch.
  'inside applied deliver',
  // The bucket outgrows its parent's page, which happens once.
  'db db-committed full',
])

const { recording, end } = recordStorageScript()

/** Returns the change in storage at an instant, or null if there is none. */
function changeAt(steps: readonly StorageStep[], at: number): StorageChange | null {
  const own = steps.filter(({ pos }) => pos.at === at)
  const [before, after] = [steps.findLast(({ pos }) => pos.at < at), own.at(-1)]
  const causes = own.flatMap((step) => step.causes)
  return before === undefined || after === undefined ? null : describeChange(before.view, after.view, causes)
}

test.each(['n1', 'n3'])('inside %s, no hold is shorter than the motion of its event', (member) => {
  const run = new SeekableRun(recording, [])
  const recorder = new StorageRecorder(run, { member, kind: 'inside' })
  const steps = [...recorder.recent]
  let traced = run.sim.trace.length
  run.advance(posAtEndOfInstant(end), (sim) => {
    const step = recorder.observe(sim, sim.trace.since(traced))
    if (step !== null) steps.push(step)
    traced = sim.trace.length
  })
  const [checked, tooShort] = [new Set<string>(), new Set<string>()]
  const log = run.listActivities()
  for (const focus of CLOSE_UPS)
    for (const { milestone, rank, holdMs } of buildPlaybackPacing(log, { opened: { member, kind: focus } })
      .cues) {
      const { event } = milestone
      const isRival = (other: Milestone): boolean =>
        other.event.at === event.at &&
        other.event.kind !== event.kind &&
        timeMilestone(other, { member, kind: focus })?.rank === 'motion'
      const change = changeAt(steps, event.at)
      if (change === null || rank !== 'motion' || log.milestones.some(isRival)) continue
      for (const view of focus === 'inside' ? (['wal', 'revisions'] as const) : [focus]) {
        const name = `${view} ${event.kind}`
        const phases = Object.entries(LIST_PHASES[view](change))
        const motionMs = sum(phases, ([phase, ms]) =>
          COINCIDENCES.has(`${focus} ${event.kind} ${phase}`) ? 0 : Number(ms),
        )
        if (motionMs > 0) checked.add(`${name} in ${focus}`)
        if (holdMs < motionMs + SETTLE_MS + REST_MS)
          tooShort.add(`${name} in ${focus}: ${holdMs} ms for ${motionMs} ms`)
      }
    }
  expect([...tooShort]).toEqual([])
  expect(checked.size).toBeGreaterThan(15)
})
