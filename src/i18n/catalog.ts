/** The shape of a language's texts. The English catalogs define the keys and parameters for all languages. */
import type { RequestCauseTexts } from './request-cause-texts.ts'
import type { ClusterStateClaim } from '../model/claims/claim.ts'
import type { WhyCardRuleId } from '../model/claims/why-card.ts'
import type { Lang } from '../base/lang.ts'
import type { CaptionedEventKind } from '../model/events/event-specs.ts'
import type { GoalText } from '../story/exercise.ts'
import type { GlossaryTermId } from '../story/guide/terms.ts'
import type { GlossaryEntry } from './en/glossary.ts'
import type * as guide from './en/guide.ts'
import type * as picture from './en/picture.ts'
import type * as shell from './en/shell.ts'
import type * as stage from './en/stage.ts'
import type * as standalone from './en/standalone.ts'
import type * as clients from './en/clients.ts'
import type * as dialogs from './en/dialogs.ts'
import type * as panels from './en/panels.ts'
import type * as search from './en/search.ts'
import type * as staticPages from './en/static-pages.ts'
import type * as tour from './en/tour.ts'
import type * as views from './en/views.ts'
import type {
  ExplainedClaimKind,
  OwnRuleTexts,
  StateTexts,
  StorageTexts,
  WhyCardTemplate,
  WhyCardRuleText,
  EventCaptionTemplate,
  StateClaimTemplate,
  StepCaptionTable,
  UserActionTextsByKind,
  StageTexts,
  SummaryTexts,
} from './text-part.ts'
import type { LocaleConventions, PhraseFormatters } from './phrases.ts'
import type { InvariantTexts } from './violations.ts'

export type StartupCatalogs = typeof guide &
  typeof picture &
  typeof shell &
  typeof stage &
  typeof standalone &
  typeof dialogs &
  typeof panels &
  typeof tour &
  typeof views
type LazyCatalogs = typeof clients & typeof search & typeof staticPages

/** The English catalogs by name. A feature adds its own with `declare module`. */
export interface Catalogs extends StartupCatalogs, LazyCatalogs {}

export type CatalogName = keyof Catalogs

/** The texts of one area of the UI, in any language. Each is a string, a function of named parameters, or a table of those. */
export type Catalog<N extends CatalogName> = { readonly [K in keyof Catalogs[N]]: Translated<Catalogs[N][K]> }

/** Widens a text that returns one of a few English strings. */
type Translated<T> = T extends (...params: infer P) => string
  ? (...params: P) => string
  : T extends string
    ? string
    : T

type CatalogsNamed<Names extends CatalogName> = { readonly [N in Names]: Catalog<N> }

type ClaimTemplates = {
  readonly [K in ClusterStateClaim['kind']]: StateClaimTemplate<
    Extract<ClusterStateClaim, { readonly kind: K }>
  >
}

/** The texts that load with the page, which a language folder exports from `startup.ts`. */
export interface StartupTexts extends CatalogsNamed<keyof StartupCatalogs> {
  readonly locale: LocaleConventions
  readonly phrases: PhraseFormatters
  /** Captions for trace events. Those for `input` events are in `inputs`. */
  readonly captions: { readonly [K in Exclude<CaptionedEventKind, 'input'>]: EventCaptionTemplate<K> }
  readonly invariants: InvariantTexts
  /** Says that the invariant with this demand is violated. It follows the damage. */
  readonly formatViolated: (demand: string) => string
  /** Captions for the steps of planned actions. */
  readonly steps: StepCaptionTable
  readonly inputs: UserActionTextsByKind
  readonly storage: StorageTexts
  readonly summaries: SummaryTexts
  readonly requestCauses: RequestCauseTexts
  readonly stages: StageTexts
  readonly states: StateTexts
  readonly glossary: Readonly<Record<GlossaryTermId, GlossaryEntry>>
  readonly explanations: { readonly [K in ExplainedClaimKind]: WhyCardTemplate<K> }
  readonly citedRules: Readonly<Record<WhyCardRuleId, WhyCardRuleText>>
  readonly ownRules: OwnRuleTexts
  readonly facts: ClaimTemplates
  /** Words the goal of an exercise. */
  readonly formatGoal: (goal: GoalText) => string
}

/** The texts that load with the first lazy component, which a language folder exports from `lazy.ts`. */
export type LazyTexts = CatalogsNamed<keyof LazyCatalogs>

/** All texts and conventions of a language, including the features' catalogs. */
export type LanguagePack = StartupTexts & LazyTexts & CatalogsNamed<CatalogName>

/** Translation function for one catalog: `t('size')`, `t('segments', { n: 2 })`. */
export interface CatalogTranslator<N extends CatalogName> {
  <K extends keyof Catalogs[N] & string>(
    key: K,
    ...params: Catalogs[N][K] extends (p: infer P) => string ? [params: P] : []
  ): string
  readonly lang: Lang
}

/**
 * Marks an English string that stands in for a missing translation. Returns it unchanged.
 * @public Unused while every text is translated.
 */
export function markUntranslated<T>(text: T): T {
  return text
}
