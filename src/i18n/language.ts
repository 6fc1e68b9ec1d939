import type { ClusterStateClaim } from '../model/claims/claim.ts'
import type { WhyCardRuleId } from '../model/claims/why-card.ts'
import type { CaptionedEventKind } from '../model/events/event-specs.ts'
import type { StepCaptionFacts } from '../model/steps/captions.ts'
import type { GlossaryTermId } from '../story/guide/terms.ts'
import type { TranslatedCatalog, Catalogs } from './catalog.ts'
import type { GlossaryEntry } from './en/glossary.ts'
import type {
  ExplainedClaimKind,
  StorageTexts,
  WhyCardTemplate,
  WhyCardRuleText,
} from './explain/explanation-template.ts'
import type { UserActionTextsByKind } from './inputs/input-texts.ts'
import type { LocaleConventions } from './locale.ts'
import type { PhraseFormatters } from './phrases.ts'
import type { EventCaptionTemplate, StateClaimTemplate, StepCaptionTable } from './text-part.ts'
import type { StoryWording } from './story-wording.ts'

/** Everything that a language folder exports from its own `language.ts`. A missing text is a type error there. */
export interface LanguagePack {
  readonly locale: LocaleConventions
  readonly phrases: PhraseFormatters
  readonly catalogs: { readonly [A in keyof Catalogs]: TranslatedCatalog<Catalogs[A]> }
  /** Captions for trace events. Those for `input` events are in `inputs`. */
  readonly captions: { readonly [K in Exclude<CaptionedEventKind, 'input'>]: EventCaptionTemplate<K> }
  /** Captions for the steps of demos, the tour and planned actions. */
  readonly steps: StepCaptionTable<StepCaptionFacts>
  readonly invariants: Readonly<Record<string, string>>
  readonly inputs: UserActionTextsByKind
  readonly storage: StorageTexts
  readonly facts: {
    readonly [K in ClusterStateClaim['kind']]: StateClaimTemplate<
      Extract<ClusterStateClaim, { readonly kind: K }>
    >
  }
  readonly story: StoryWording
}

/** The glossary and the texts of why-cards, which a language folder exports from `reference.ts`. */
export interface ReferenceTexts {
  readonly glossary: Readonly<Record<GlossaryTermId, GlossaryEntry>>
  readonly explanations: { readonly [K in ExplainedClaimKind]: WhyCardTemplate<K> }
  readonly citedRules: Readonly<Record<WhyCardRuleId, WhyCardRuleText>>
}
