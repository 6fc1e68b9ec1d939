const MAX_REPEATS = 600
/** Once a run has had this many of a kind in all, each further action allows only `FEW_REPEATS`. */
const MANY = 3000
const FEW_REPEATS = 20

/**
 * Limits how often each kind of episode or key event recurs after a user action, so that the pacing of a long, busy run
 * stays small. Clones are independent.
 */
export class RepeatLimit {
  private totals = new Map<string, number>()
  private sinceAction = new Map<string, number>()

  /** Counts an occurrence and returns true, or returns false if its kind has reached the limit. */
  admit(kind: string): boolean {
    const [total = 0, repeats = 0] = [this.totals.get(kind), this.sinceAction.get(kind)]
    if (repeats >= (total < MANY ? MAX_REPEATS : FEW_REPEATS)) return false
    this.totals.set(kind, total + 1)
    this.sinceAction.set(kind, repeats + 1)
    return true
  }

  /** Starts counting again, after a user action. */
  reset(): void {
    this.sinceAction.clear()
  }

  clone(): RepeatLimit {
    const copy = new RepeatLimit()
    copy.totals = new Map(this.totals)
    copy.sinceAction = new Map(this.sinceAction)
    return copy
  }
}
