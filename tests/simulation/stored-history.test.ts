/** The undo and redo history, as the page stores it. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { ADD_MEMBER, startActingWorker, storageGoal } from '../support/acting-worker.ts'
import { caseCount } from '../support/scale.ts'

type Worker = ReturnType<typeof startActingWorker>

const GESTURES: readonly ((worker: Worker) => unknown)[] = [
  (worker) => worker.act({ kind: 'crash', member: 'n2' }),
  (worker) => worker.act({ kind: 'restart', member: 'n2' }),
  (worker) => worker.plan(storageGoal('write-ten')),
  (worker) => worker.plan(ADD_MEMBER),
  (worker) => worker.line('put k v', { typed: true }),
  (worker) => worker.skip(80),
  (worker) => worker.skip(-60),
  (worker) => worker.undo(),
  (worker) => worker.undo(),
  (worker) => worker.redo(),
]

function readHistory(worker: Worker) {
  const { recording, undoPoints, redoable, hasLeftBranch, undone, hash } = worker.state()
  return { recording, undoPoints, redoable, hasLeftBranch, undone, hash }
}

test('a run that is reloaded after every gesture behaves as one that never is', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(GESTURES.length - 1), { minLength: 20, maxLength: 20 }), (gestures) => {
      const [reloaded, kept] = [startActingWorker(), startActingWorker()]
      for (const gesture of gestures) {
        for (const worker of [reloaded, kept]) GESTURES[gesture]!(worker)
        reloaded.reload()
        expect(readHistory(reloaded)).toEqual(readHistory(kept))
      }
    }),
    { numRuns: caseCount(6) },
  )
})

test('the stored history grows in proportion to the actions', () => {
  const [short = 0, long = 0] = [10, 40].map((count) => {
    const worker = startActingWorker()
    for (let i = 0; i < count; i++) worker.act({ kind: i % 2 === 0 ? 'crash' : 'restart', member: 'n2' })
    for (let i = 0; i < count; i++) worker.undo()
    return worker.historyLength()
  })
  expect(long / short).toBeCloseTo(4, 0)
})
