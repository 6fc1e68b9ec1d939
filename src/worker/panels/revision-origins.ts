import type { RevisionSourceEntry } from '../frames/history.ts'
import { partitionPoint } from '../../base/partition-point.ts'

/**
 * Looks up the log entry that created a revision. Revisions loaded from a pre-existing disk are unknown (index and term
 * 0).
 */
export class RevisionToEntryLookup {
  private readonly origins: readonly RevisionSourceEntry[]

  /** `origins` must be sorted by revision. */
  constructor(origins: readonly RevisionSourceEntry[]) {
    this.origins = origins
  }

  entryFor(revision: number): { readonly index: number; readonly term: number } {
    const { origins } = this
    const found = origins[partitionPoint(origins, (origin) => origin.revision < revision)]
    return found?.revision === revision ? found : UNKNOWN
  }
}

const UNKNOWN = { index: 0, term: 0 }
