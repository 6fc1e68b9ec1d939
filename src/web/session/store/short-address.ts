import { pageConfig } from '../../../model/recording/config.ts'
import { OPENING } from '../../../model/recording/opening.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { ShareState } from './share-state.ts'

/** What names a run in an address. One that nobody has touched needs no recording there: it is the page's own, or follows from three numbers. */
export function runInAddress(recording: Recording): Partial<ShareState> {
  const { seed, config, inputs, typed } = recording
  const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)
  if (typed !== undefined) return { recording }
  if (seed === OPENING.seed && isSame(config, OPENING.config) && isSame(inputs, OPENING.inputs)) return {}
  const members = config.initialCluster.length
  const isPlain = inputs.length === 0 && isSame(config, pageConfig(members, config.release))
  return isPlain ? { release: config.release, seed, members } : { recording }
}
