import type { Lang } from '../../../base/lang.ts'
import type { WhyCardData } from '../../../model/claims/why-card.ts'
import type { Claim, StateFact } from '../../../model/claims/claim.ts'
import type { ExplainableEventKind } from '../../../model/events/event-specs.ts'
import { asCaptionData, type TextPart, type FactTemplate } from '../text-part.ts'
import { idleCaption } from '../captions/idle.ts'
import { entryStatusCaption as entryStands } from '../captions/entry.ts'
import { electionExplanations } from './elections.ts'
import * as facts from './facts.ts'
import { logExplanations } from './logs.ts'
import { memberAndClientExplanations } from './machines.ts'
import type { ExplanationTemplate } from './explanation-template.ts'

/** Formats a why-card: its question as the title, and the answer followed by the supporting facts as the text. */
export function formatWhyCard(
  { subject, relatedFacts }: WhyCardData,
  lang: Lang,
): { readonly title: readonly TextPart[]; readonly text: readonly TextPart[] } {
  const template = EXPLANATIONS[subject.kind as ExplainedClaimKind][lang] as unknown as ExplanationTemplate<
    Claim['kind']
  >[Lang]
  const gap: readonly TextPart[] = lang === 'zh' ? [] : [{ kind: 'text', text: ' ', strong: false }]
  const sentences = [
    template.answer(asCaptionData(subject) as never),
    ...relatedFacts.map((fact) => formatFact(fact, lang)),
  ]
  return {
    title: template.question(asCaptionData(subject) as never),
    text: sentences.flatMap((parts, i) => (i === 0 || parts.length === 0 ? parts : [...gap, ...parts])),
  }
}

export function formatFact(fact: StateFact, lang: Lang): readonly TextPart[] {
  return (FACT_TEMPLATES[fact.kind] as FactTemplate<StateFact>)[lang](asCaptionData(fact))
}

/**
 * Claim kinds that have an explanation. Follower progress is explained from the current state (`sends`), not from the
 * last `progress` event.
 */
type ExplainedClaimKind = Exclude<ExplainableEventKind, 'progress'> | 'entry' | 'sends'

const EXPLANATIONS: { readonly [K in ExplainedClaimKind]: ExplanationTemplate<K> } = {
  ...electionExplanations,
  ...logExplanations,
  ...memberAndClientExplanations,
}

const FACT_TEMPLATES: {
  readonly [K in StateFact['kind']]: FactTemplate<Extract<StateFact, { readonly kind: K }>>
} = {
  entry: entryStands,
  calm: idleCaption,
  sends: { en: (f) => logExplanations.sends.en.answer(f), zh: (f) => logExplanations.sends.zh.answer(f) },
  /** A tally is drawn as a graphic and has no text. */
  count: { en: () => [], zh: () => [] },
  reached: facts.matchIndexFact,
  'timer-restarted': facts.timerRestartedFact,
  'left-open': facts.uncommittedEntriesFact,
  waited: facts.clientWaitFact,
  running: facts.runningVotersFact,
  handover: facts.transferProgressFact,
  'read-waits': facts.readAppliedIndexFact,
  'loop-stuck': facts.blockedOnDiskFact,
  replaced: facts.deposedLeaderFact,
  'own-clock': facts.clockSkewFact,
  'passed-on': facts.forwardedProposalFact,
  write: facts.writeStatusFact,
  'dropped-write': facts.droppedWriteFact,
  came: facts.writeOutcomeFact,
}
