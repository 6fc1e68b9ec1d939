import type { Lang } from '../../../base/lang.ts'
import { type WhyCardData, CITED_RULES, type CitedRule } from '../../../model/claims/why-card.ts'
import type { Claim, StateFact } from '../../../model/claims/claim.ts'
import { asCaptionData, type TextPart, type FactTemplate, plainPart } from '../text-part.ts'
import type { ExplanationTemplate, ExplainedClaimKind } from './explanation-template.ts'
import { getLanguage } from '../translator.ts'

/** Formats a why-card: its question as the title, and the answer followed by the supporting facts as the text. */
export function formatWhyCard(
  { subject, relatedFacts }: WhyCardData,
  lang: Lang,
): { readonly title: readonly TextPart[]; readonly text: readonly TextPart[] } {
  const { explanations, locale } = getLanguage(lang)
  const template = explanations[subject.kind as ExplainedClaimKind] as unknown as ExplanationTemplate<
    Claim['kind']
  >
  const gap = plainPart(locale.space)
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
  return (getLanguage(lang).facts[fact.kind] as FactTemplate<StateFact>)(asCaptionData(fact))
}

/** Formats the sources of a rule, such as `Raft §5.2, thesis §9.6`. */
export function formatRuleCitation(rule: CitedRule, lang: Lang): string {
  const { phrases, locale } = getLanguage(lang)
  const sections = { raft: null, thesis: null, docs: null, ...CITED_RULES[rule] }
  return (['raft', 'thesis', 'docs'] as const)
    .flatMap((source) =>
      sections[source] === null ? [] : `${phrases.words.sources[source]}${sections[source]}`,
    )
    .join(locale.comma)
}
