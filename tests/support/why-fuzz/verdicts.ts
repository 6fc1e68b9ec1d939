import type { Card } from '../../../src/model/claims/card.ts'
import type { Claim, EntryFate } from '../../../src/model/claims/claim.ts'
import type { SimMicros } from '../../../src/model/position.ts'

/** What an explanation says of an entry's end: settled for ever, open at that moment, or only that it was not committed by then. */
type Verdict = 'committed' | 'struck' | 'open' | 'uncommitted'

interface Said {
  readonly at: SimMicros
  readonly verdict: Verdict
  readonly claim: Claim
}

/** Listens to all explanations of a run, and finds two that disagree about one thing. */
export class Contradictions {
  readonly contradictions: { readonly at: SimMicros; readonly claims: readonly Claim[] }[] = []
  private readonly settled = new Map<string, Said>()

  hear(claim: Claim, at: SimMicros): void {
    for (const [entry, verdict] of verdictsOf(claim)) {
      const before = this.settled.get(entry)
      const isFinal = verdict === 'committed' || verdict === 'struck'
      // What became of it later says nothing of the moment.
      if (before === undefined || (!isFinal && before.claim.kind === 'came')) {
        if (isFinal) this.settled.set(entry, { at, verdict, claim })
      } else if (verdict !== before.verdict && !(verdict === 'uncommitted' && before.verdict === 'struck'))
        this.contradictions.push({ at, claims: [before.claim, claim] })
    }
  }

  /** The answer to a question was another when the reader stood elsewhere. */
  changed(at: SimMicros, before: Card | null, after: Card | null): void {
    const claims = [before, after].flatMap((card) =>
      card === null ? [] : [card.of, ...card.more, ...card.counts],
    )
    this.contradictions.push({ at, claims })
  }
}

/** What is settled for good. That an entry was committed stays true when it is lost. */
const VERDICT_OF: Partial<Record<EntryFate, Verdict>> = {
  committed: 'committed',
  lost: 'committed',
  struck: 'struck',
}

function verdictsOf(claim: Claim): readonly (readonly [entry: string, verdict: Verdict])[] {
  switch (claim.kind) {
    case 'entry':
      return [[nameOf(claim), VERDICT_OF[claim.fate] ?? 'open']]
    case 'came':
      return [[nameOf(claim), claim.came]]
    case 'write':
      return claim.stands === 'nowhere' ? [] : [[nameOf(claim), claim.stands]]
    case 'left-open':
      return [[nameOf({ index: claim.to, term: claim.term }), 'open']]
    case 'truncated':
      return [[nameOf({ index: claim.from, term: claim.oldTerm }), 'uncommitted']]
    case 'committed':
      return claim.leads ? [[nameOf({ index: claim.to, term: claim.term }), 'committed']] : []
    default:
      return []
  }
}

function nameOf({ index, term }: { readonly index: number; readonly term: number }): string {
  return `${index} ${term}`
}
