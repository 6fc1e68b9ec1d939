import type { Lang } from '../base/lang.ts'
import {
  asCaptionData,
  type RichTextPart,
  type StateClaimTemplate,
  plainTextParts,
  type WhyCardTemplate,
  type ExplainedClaimKind,
} from './text-part.ts'
import { getLanguagePack } from './translator.ts'
import { isStorageEvent } from '../model/events/storage-topics.ts'
import { type WhyCardData, WHY_CARD_RULES, type WhyCardRuleId } from '../model/claims/why-card.ts'
import type { Claim, ClusterStateClaim } from '../model/claims/claim.ts'
import { formatStorageText } from './captions.ts'

/** Formats a why-card: its question as the title, and the answer followed by the supporting facts as the text. */
export function formatWhyCard(
  { subject, relatedFacts }: WhyCardData,
  lang: Lang,
): { readonly title: readonly RichTextPart[]; readonly text: readonly RichTextPart[] } {
  if ('id' in subject && isStorageEvent(subject))
    return {
      title: formatStorageText(subject, 'question', lang),
      text: formatStorageText(subject, 'answer', lang),
    }
  const { explanations, locale } = getLanguagePack(lang)
  const template = explanations[subject.kind as ExplainedClaimKind] as unknown as WhyCardTemplate<
    Claim['kind']
  >
  const gap = plainTextParts(locale.space)
  const sentences = [
    template.answer(asCaptionData(subject) as never),
    ...relatedFacts.map((fact) => formatClusterStateClaim(fact, lang)),
  ]
  return {
    title: template.question(asCaptionData(subject) as never),
    text: sentences.flatMap((parts, i) => (i === 0 || parts.length === 0 ? parts : [...gap, ...parts])),
  }
}

export function formatClusterStateClaim(fact: ClusterStateClaim, lang: Lang): readonly RichTextPart[] {
  return (getLanguagePack(lang).facts[fact.kind] as StateClaimTemplate<ClusterStateClaim>)(
    asCaptionData(fact),
  )
}

/** Formats the sources of a rule, such as `Raft §5.2, thesis §9.6`. */
export function formatRuleCitation(rule: WhyCardRuleId, lang: Lang): string {
  const { phrases, locale } = getLanguagePack(lang)
  const sections = { raft: null, thesis: null, docs: null, ...WHY_CARD_RULES[rule] }
  return (['raft', 'thesis', 'docs'] as const)
    .flatMap((source) =>
      sections[source] === null ? [] : `${phrases.words.sources[source]}${sections[source]}`,
    )
    .join(locale.comma)
}
