import type { TermAndIndex } from '../../model/raft-state.ts'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Entry, Snapshot } from '../pb/raftpb.ts'
import { RaftEventBuffer } from './journal.ts'
import { EMPTY_CONF_STATE } from './storage.ts'
import { UnstableLog } from './unstable.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const entry = (index: number, term: number): Entry => ({ type: 'EntryNormal', term, index, data: null })
const snapshotAt = (index: number, term: number): Snapshot => ({
  data: null,
  metadata: { confState: EMPTY_CONF_STATE, index, term },
})

const actions = fc.array(
  fc.record({
    what: fc.constantFrom(
      'append',
      'append',
      'append',
      'accept',
      'accept',
      'stable',
      'stable',
      'restore',
      'clone',
    ),
    back: fc.nat(6),
    count: fc.integer({ min: 1, max: 4 }),
  }),
  { maxLength: 40, size: 'max' },
)

/** Reference model of `UnstableLog`: the entries, how many are being written, and the pending snapshot. */
interface Model {
  entries: Entry[]
  offset: number
  offsetInProgress: number
  snapshot: Snapshot | null
  snapshotInProgress: boolean
}

function append(model: Model, entries: readonly Entry[]): void {
  const from = entries[0]!.index
  if (from <= model.offset) {
    model.offset = from
    model.entries = []
  }
  model.entries = [...model.entries.filter(({ index }) => index < from), ...entries]
  model.offsetInProgress = Math.min(model.offsetInProgress, from)
}

/** Marks the model's entries up to `at` as stable, unless that entry was overwritten. */
function stable(model: Model, at: TermAndIndex): void {
  if (!model.entries.some(({ index, term }) => index === at.index && term === at.term)) return
  model.entries = model.entries.filter(({ index }) => index > at.index)
  model.offset = at.index + 1
  model.offsetInProgress = Math.max(model.offsetInProgress, model.offset)
}

it('the unstable log matches an array model under any mix of appends, writes and snapshots', async () => {
  await fc.assert(
    fc.property(actions, (list) => {
      let unstable = UnstableLog.startingAt(new RaftEventBuffer(false, false), 5)
      const model: Model = {
        entries: [],
        offset: 5,
        offsetInProgress: 5,
        snapshot: null,
        snapshotInProgress: false,
      }
      const writes: TermAndIndex[] = []
      list.forEach(({ what, back, count }, i) => {
        const term = i + 1
        const end = model.offset + model.entries.length
        if (what === 'append') {
          const first = (model.snapshot?.metadata.index ?? 1) + 1
          const from = Math.max(first, end - back)
          const entries = Array.from({ length: count }, (_, k) => entry(from + k, term))
          append(model, entries)
          unstable.truncateAndAppend(entries)
        } else if (what === 'accept') {
          expect(unstable.nextEntries()).toEqual(
            model.entries.filter(({ index }) => index >= model.offsetInProgress),
          )
          const last = model.entries.at(-1)
          if (last !== undefined) writes.push(last)
          model.offsetInProgress = end
          model.snapshotInProgress = model.snapshot !== null
          unstable.acceptInProgress()
        } else if (what === 'stable') {
          const written = writes.splice(0, 1)[0]
          if (written === undefined) return
          stable(model, written)
          unstable.stableTo(written)
        } else if (what === 'restore') {
          const snapshot = snapshotAt(end + back, term)
          model.entries = []
          model.offset = end + back + 1
          model.offsetInProgress = model.offset
          model.snapshot = snapshot
          model.snapshotInProgress = false
          unstable.restore(snapshot)
        } else unstable = unstable.clone(new RaftEventBuffer(false, false))
        expect([unstable.offset, unstable.length]).toEqual([model.offset, model.entries.length])
        expect(unstable.slice(unstable.offset, unstable.offset + unstable.length)).toEqual(model.entries)
        expect(unstable.nextSnapshot()).toBe(model.snapshotInProgress ? null : model.snapshot)
        for (const at of model.entries) expect(unstable.term(at.index)).toBe(at.term)
      })
    }),
    { numRuns: caseCount(300) },
  )
})

it('stableTo ignores a write whose term does not match the entry', () => {
  const unstable = UnstableLog.startingAt(new RaftEventBuffer(false, false), 1)
  unstable.truncateAndAppend([entry(1, 2), entry(2, 2)])
  for (const term of [1, 3]) unstable.stableTo({ term, index: 2 })
  expect(unstable.length).toBe(2)
  unstable.stableTo({ term: 2, index: 2 })
  expect(unstable.length).toBe(0)
})

it('a completed write of an older snapshot does not mark a newer one as stable', () => {
  const unstable = UnstableLog.startingAt(new RaftEventBuffer(false, false), 1)
  unstable.restore(snapshotAt(4, 2))
  unstable.acceptInProgress()
  unstable.restore(snapshotAt(9, 3))
  unstable.stableSnapTo(4)
  expect(unstable.nextSnapshot()).toEqual(snapshotAt(9, 3))
  unstable.stableSnapTo(9)
  expect([unstable.nextSnapshot(), unstable.lastIndex()]).toEqual([null, null])
})
