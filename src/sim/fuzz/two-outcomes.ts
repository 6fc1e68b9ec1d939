import { factsOf } from '../../model/releases/releases.ts'
import { readsOldRevision } from './hunts.ts'
import type { SwarmOutcome } from './swarm-run.ts'

/**
 * Whether the first promise that a run broke was broken by *One transaction, two outcomes* (etcd's issue 18667), which the newest
 * patches before 3.7 still have: members came to other revisions by one entry, after such a transaction was sent. From then on
 * they differ, and whatever else breaks says nothing new.
 */
export function metTwoOutcomes({
  violations: [first],
  recording: { config, inputs },
}: SwarmOutcome): boolean {
  return (
    first?.claim === 'state-machine-safety' &&
    config.rulesOff.length === 0 &&
    factsOf(config.release).has('drops-reads-of-txn') &&
    inputs.some(({ pos, input }) => pos.at < first.at && readsOldRevision(input))
  )
}
