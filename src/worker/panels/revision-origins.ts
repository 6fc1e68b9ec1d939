import type { RevisionSourceEntry } from '../frames/history.ts'

/**
 * Looks up the log entry that created a revision. Revisions loaded from a pre-existing disk are unknown (index and term
 * 0).
 */
export class RevisionToEntryLookup {
  /** `origins` must be sorted by revision. */
  constructor(private readonly origins: readonly RevisionSourceEntry[]) {}

  entryFor(revision: number): { readonly index: number; readonly term: number } {
    const { origins } = this
    let low = 0
    let high = origins.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((origins[middle]?.revision ?? 0) < revision) low = middle + 1
      else high = middle
    }
    const found = origins[low]
    return found?.revision === revision ? found : UNKNOWN
  }
}

const UNKNOWN = { index: 0, term: 0 }
