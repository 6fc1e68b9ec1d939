import type { StateFact, WriteOutcome } from '../../model/claims/claim.ts'
import type { CitedRule } from '../../model/claims/why-card.ts'
import type { CaptionedEventKind } from '../../model/events/event-specs.ts'
import type { TermId } from '../../model/story/terms.ts'
import type { TranslatedCatalog, Catalogs } from './catalog.ts'
import type { GlossaryEntry } from './en/glossary.ts'
import type { ExplainedClaimKind, ExplanationTemplate, RuleText } from './explain/explanation-template.ts'
import type { InputTextsByKind } from './inputs/input-texts.ts'
import type { Locale } from './locale.ts'
import type { Phrases } from './phrases.ts'
import type { CaptionData, EventCaptionTemplate, FactTemplate, NotableEventLabels } from './text-part.ts'
import type { StoryWording } from './story-wording.ts'

/** Everything that a language folder exports from its own `language.ts`. A missing text is a type error there. */
export interface Language {
  readonly locale: Locale
  readonly phrases: Phrases
  readonly catalogs: { readonly [A in keyof Catalogs]: TranslatedCatalog<Catalogs[A]> }
  readonly glossary: Readonly<Record<TermId, GlossaryEntry>>
  /** Captions for trace events. Those for `input` events are in `inputs`. */
  readonly captions: { readonly [K in Exclude<CaptionedEventKind, 'input'>]: EventCaptionTemplate<K> }
  readonly shortCommitCaption: EventCaptionTemplate<'committed'>
  readonly writeOutcomeLabel: (outcome: CaptionData<WriteOutcome>) => readonly [string, string]
  readonly notableEventLabels: NotableEventLabels
  readonly invariants: Readonly<Record<string, string>>
  readonly inputs: InputTextsByKind
  readonly explanations: { readonly [K in ExplainedClaimKind]: ExplanationTemplate<K> }
  readonly facts: {
    readonly [K in StateFact['kind']]: FactTemplate<Extract<StateFact, { readonly kind: K }>>
  }
  readonly story: StoryWording
  readonly citedRules: Readonly<Record<CitedRule, RuleText>>
}
