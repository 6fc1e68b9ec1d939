import type { WhyCardData } from '../../../src/model/claims/why-card.ts'
import type { Claim, EntryCommitStatus } from '../../../src/model/claims/claim.ts'
import type { SimMicros } from '../../../src/model/position.ts'

/**
 * An entry's fate according to one explanation: final (committed or truncated), still open, or merely not committed at
 * that time.
 */
type Verdict = 'committed' | 'superseded' | 'open' | 'uncommitted'

interface RecordedVerdict {
  readonly at: SimMicros
  readonly verdict: Verdict
  readonly claim: Claim
}

/** Collects all explanations of a run, and finds pairs that contradict each other about one entry. */
export class ContradictionFinder {
  readonly contradictions: { readonly at: SimMicros; readonly claims: readonly Claim[] }[] = []
  private readonly settled = new Map<string, RecordedVerdict>()

  record(claim: Claim, at: SimMicros): void {
    for (const [entry, verdict] of verdictsOf(claim)) {
      const before = this.settled.get(entry)
      const isFinal = verdict === 'committed' || verdict === 'superseded'
      // A claim about an entry's later outcome does not contradict its state at an earlier time.
      if (before === undefined || (!isFinal && before.claim.kind === 'write-outcome')) {
        if (isFinal) this.settled.set(entry, { at, verdict, claim })
      } else if (
        verdict !== before.verdict &&
        !(verdict === 'uncommitted' && before.verdict === 'superseded')
      )
        this.contradictions.push({ at, claims: [before.claim, claim] })
    }
  }

  /** Records that the same why-card had different content with the playhead at another position. */
  recordUnstableCard(at: SimMicros, before: WhyCardData | null, after: WhyCardData | null): void {
    const claims = [before, after].flatMap((card) =>
      card === null ? [] : [card.subject, ...card.relatedFacts, ...card.counts],
    )
    this.contradictions.push({ at, claims })
  }
}

/** The fates that are final. An entry that is later lost was still committed. */
const VERDICT_OF: Partial<Record<EntryCommitStatus, Verdict>> = {
  committed: 'committed',
  lost: 'committed',
  superseded: 'superseded',
}

function verdictsOf(claim: Claim): readonly (readonly [entry: string, verdict: Verdict])[] {
  switch (claim.kind) {
    case 'entry':
      return [[entryId(claim), VERDICT_OF[claim.fate] ?? 'open']]
    case 'write-outcome':
      return [[entryId(claim), claim.outcome]]
    case 'write':
      return claim.status === 'nowhere' ? [] : [[entryId(claim), claim.status]]
    case 'uncommitted-entries':
      return [[entryId({ index: claim.to, term: claim.term }), 'open']]
    case 'truncated':
      return [[entryId({ index: claim.from, term: claim.oldTerm }), 'uncommitted']]
    case 'committed':
      return claim.leads ? [[entryId({ index: claim.to, term: claim.term }), 'committed']] : []
    default:
      return []
  }
}

function entryId({ index, term }: { readonly index: number; readonly term: number }): string {
  return `${index} ${term}`
}
