import { assertNever } from '../../base/assert.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Parting, Turn, TwoRuns } from '../../model/claims/two-runs.ts'
import { RunTally } from './run-tally.ts'

/** What comes later in one run than in the other by less than this is no difference. */
const SLACK: SimMicros = 500_000

/** Two runs up to the same moment: where they part, and what each cost. Asked again of the same ones it plays on from there. */
export class Comparison {
  private readonly a: RunTally
  private readonly b: RunTally

  constructor(a: Recording, b: Recording) {
    this.a = new RunTally(a)
    this.b = new RunTally(b)
  }

  /** Whether it is of these two. */
  isOf(a: Recording, b: Recording): boolean {
    return [a, b].every(
      (one, i) => JSON.stringify(one) === JSON.stringify((i === 0 ? this.a : this.b).recording),
    )
  }

  upTo(until: SimMicros): TwoRuns {
    for (const run of [this.a, this.b]) run.playTo(until + SLACK)
    return {
      until,
      parting: partingOf(this.a.turns, this.b.turns, until),
      a: this.a.figures(until),
      b: this.b.figures(until),
    }
  }
}

const KINDS: readonly Turn['kind'][] = ['leads', 'stands', 'answered', 'committed']

/** The earliest turn that one run has and the other has not at the same place in the order of its kind. */
function partingOf(a: readonly Turn[], b: readonly Turn[], until: SimMicros): Parting | null {
  let first: Parting | null = null
  for (const kind of KINDS) {
    const [ours, theirs] = [a, b].map((turns) => turns.filter((turn) => turn.kind === kind))
    const length = Math.max(ours?.length ?? 0, theirs?.length ?? 0)
    for (let i = 0; i < length; i++) {
      const pair = { a: ours?.[i] ?? null, b: theirs?.[i] ?? null }
      if (nameOf(pair.a) === nameOf(pair.b) && Math.abs((pair.a?.at ?? 0) - (pair.b?.at ?? 0)) < SLACK)
        continue
      const at = Math.min(pair.a?.at ?? Infinity, pair.b?.at ?? Infinity)
      if (at <= until && (first === null || at < first.at)) first = { at, ...pair }
      break
    }
  }
  return first
}

/** What a turn is without its time. */
function nameOf(turn: Turn | null): string {
  if (turn === null) return ''
  switch (turn.kind) {
    case 'stands':
    case 'leads':
      return `${turn.member} ${turn.term}`
    case 'committed':
      return `${turn.index} ${turn.term}`
    case 'answered':
      return `${turn.client} ${turn.status} ${turn.text}`
    default:
      return assertNever(turn)
  }
}
