import { getReleaseBehavior } from '../../../src/model/releases/releases.ts'
import { isTxnReadingOldRevision } from './bug-attacks.ts'
import type { FuzzOutcome } from './fuzz-run.ts'

/**
 * Returns true if a run's first violation is *A failed transaction is applied by some members* (etcd issue 18667, unfixed before 3.7):
 * after such a transaction, one entry left members at different revisions. Any later violations are just consequences.
 */
export function hitTxnDivergenceBug({
  violations: [first],
  recording: { config, inputs },
}: FuzzOutcome): boolean {
  return (
    first?.invariant === 'state-machine-safety' &&
    config.rulesOff.length === 0 &&
    getReleaseBehavior(config.release).has('txn-drops-reads') &&
    inputs.some(({ pos, input }) => pos.at < first.at && isTxnReadingOldRevision(input))
  )
}
