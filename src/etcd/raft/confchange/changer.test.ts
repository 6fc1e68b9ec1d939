import { quorumSize } from '../../../base/quorum.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ID_NONE, id64, type Id64 } from '../../../base/id64.ts'
import type { ConfChangeSingle } from '../../pb/raftpb.ts'
import { ProgressTracker, toConfState } from '../tracker/progress-tracker.ts'
import { Changer, type ConfigChangeResult, restoreConfig } from './changer.ts'
import { caseCount } from '../../../../tests/support/scale.ts'

const changes = fc.array(
  fc.record({
    type: fc.constantFrom<ConfChangeSingle['type'][]>(
      'ConfChangeAddNode',
      'ConfChangeAddNode',
      'ConfChangeAddLearnerNode',
      'ConfChangeRemoveNode',
      'ConfChangeUpdateNode',
    ),
    nodeId: fc.nat(6).map((n) => (n === 0 ? ID_NONE : id64(n))),
  }),
  { maxLength: 4 },
)
const steps = fc.array(
  fc.record({
    how: fc.constantFrom('simple', 'simple', 'enter', 'enter-auto', 'leave', 'leave'),
    changes,
  }),
  { maxLength: 25, size: 'max' },
)

interface Step {
  readonly how: string
  readonly changes: readonly ConfChangeSingle[]
}

const fresh = (): ProgressTracker => new ProgressTracker(10, 0, true)

function applyChange(tracker: ProgressTracker, how: string, list: readonly ConfChangeSingle[], last: number) {
  const changer = new Changer(tracker, last)
  if (how === 'simple') return changer.simple(list)
  return how === 'leave' ? changer.leaveJoint() : changer.enterJoint(how === 'enter-auto', list)
}

function commitChange(tracker: ProgressTracker, { config, progress }: ConfigChangeResult): void {
  tracker.config = config
  tracker.progress = progress
}

/** Applies the steps in order, calling `visit` with the tracker after each one that succeeds. */
function walk(list: readonly Step[], visit: (tracker: ProgressTracker) => void): void {
  const tracker = fresh()
  list.forEach((step, i) => {
    const before = JSON.stringify([tracker.config, [...tracker.progress]])
    const next = applyChange(tracker, step.how, step.changes, i)
    expect(JSON.stringify([tracker.config, [...tracker.progress]])).toBe(before)
    if (!next.ok) return
    commitChange(tracker, next.value)
    visit(tracker)
  })
}

const sorted = (ids: Iterable<Id64>): Id64[] => [...new Set(ids)].sort()

describe('a random sequence of configuration changes', () => {
  it('preserves the configuration invariants', async () => {
    await fc.assert(
      fc.property(steps, (list) => {
        walk(list, ({ config, progress }) => {
          const [incoming, outgoing] = config.voters
          const voters = sorted([...incoming, ...outgoing])
          expect(incoming.length).toBeGreaterThan(0)
          expect(config.learners.filter((id) => voters.includes(id))).toEqual([])
          expect(config.learnersNext.filter((id) => !outgoing.includes(id))).toEqual([])
          expect(config.learnersNext.filter((id) => incoming.includes(id))).toEqual([])
          if (outgoing.length === 0) expect([config.learnersNext, config.autoLeave]).toEqual([[], false])
          expect([...progress.keys()]).toEqual(sorted([...voters, ...config.learners]))
          for (const [id, pr] of progress) expect(pr.isLearner).toBe(config.learners.includes(id))
          for (const ids of [incoming, outgoing, config.learners, config.learnersNext])
            expect(ids).toEqual(sorted(ids))
        })
      }),
      { numRuns: caseCount(400) },
    )
  })

  it('keeps the progress of existing members and gives new members fresh progress', async () => {
    await fc.assert(
      fc.property(steps, (list) => {
        const tracker = fresh()
        const matches = new Map<Id64, number>()
        list.forEach((step, i) => {
          const next = applyChange(tracker, step.how, step.changes, i)
          if (!next.ok) return
          commitChange(tracker, next.value)
          // A member that is removed and re-added in one change starts with fresh progress.
          const removed = step.changes.filter(({ type }) => type === 'ConfChangeRemoveNode')
          for (const id of matches.keys()) {
            const gone = !tracker.progress.has(id)
            const readded =
              removed.some(({ nodeId }) => nodeId === id) && tracker.progress.get(id)?.match === 0
            if (gone || readded) matches.delete(id)
          }
          for (const [id, pr] of tracker.progress) {
            if (matches.has(id)) expect(pr.match).toBe(matches.get(id))
            else expect([pr.match, pr.next, pr.recentActive]).toEqual([0, Math.max(i, 1), true])
            pr.match = i + 1
            matches.set(id, i + 1)
          }
        })
      }),
    )
  })

  it('produces a ConfState that restores to the same configuration', async () => {
    await fc.assert(
      fc.property(steps, (list) => {
        walk(list, (tracker) => {
          const restored = restoreConfig(fresh(), 5, toConfState(tracker.config))
          expect(restored.ok && restored.value.config).toEqual(tracker.config)
          expect(restored.ok && [...restored.value.progress.keys()]).toEqual([...tracker.progress.keys()])
        })
      }),
    )
  })

  it('allows a simple change only if every old majority overlaps every new one', async () => {
    await fc.assert(
      fc.property(steps, (list) => {
        const tracker = fresh()
        list.forEach((step, i) => {
          const [before] = tracker.config.voters
          const next = applyChange(tracker, step.how, step.changes, i)
          if (!next.ok) return
          commitChange(tracker, next.value)
          if (step.how !== 'simple') return
          const [after] = tracker.config.voters
          const union = sorted([...before, ...after]).length
          const quorums = quorumSize(before.length) + quorumSize(after.length)
          if (before.length > 0) expect(quorums).toBeGreaterThan(union)
        })
      }),
    )
  })

  it('gives the same result by entering and leaving a joint configuration as by a simple change', async () => {
    await fc.assert(
      fc.property(steps, changes, (list, last) => {
        const tracker = fresh()
        for (const step of list) {
          const next = applyChange(tracker, step.how, step.changes, 1)
          if (next.ok) commitChange(tracker, next.value)
        }
        const direct = new Changer(tracker, 1).simple(last)
        const joint = new Changer(tracker, 1).enterJoint(false, last)
        if (!direct.ok || !joint.ok) return
        commitChange(tracker, joint.value)
        const left = new Changer(tracker, 1).leaveJoint()
        expect(left.ok && left.value.config).toEqual(direct.value.config)
      }),
    )
  })
})
