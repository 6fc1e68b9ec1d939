import type { Claim, ClaimOfKind } from '../../model/claims/claim.ts'
import type { BrandedCaptionData, RichTextPart, StateClaimTemplate } from '../text-part.ts'
import type { ExplainableEventKind } from '../../model/events/event-specs.ts'
import type { StorageEventKind } from '../../model/events/storage-topics.ts'

/**
 * Question and answer templates for one kind of claim. The answer uses this run's values; general
 * statements belong to the cited rule.
 */
export type WhyCardTemplate<K extends Claim['kind']> = {
  readonly question: (claim: BrandedCaptionData<ClaimOfKind<K>>) => readonly RichTextPart[]
  readonly answer: (claim: BrandedCaptionData<ClaimOfKind<K>>) => readonly RichTextPart[]
}

/** Why-card templates for one topic, keyed by the kind of claim they explain. */
export type WhyCardTemplatesByKind = { readonly [K in Claim['kind']]?: WhyCardTemplate<K> }

/** The texts of the inside view: a caption and a why-card for each storage event, and the captions of an idle member. */
export type StorageTexts = {
  readonly [K in StorageEventKind]: WhyCardTemplate<K> & {
    readonly caption: StateClaimTemplate<ClaimOfKind<K>>
  }
} & Readonly<Record<'idle' | 'idleWal' | 'idleRevisions' | 'idleDb' | 'down', StateClaimTemplate<string>>>

/**
 * Claim kinds that have an explanation. Follower progress is explained from the current state (`sends`), not from the
 * last `progress` event.
 */
export type ExplainedClaimKind = Exclude<ExplainableEventKind, 'progress'> | 'entry' | 'sends'

export interface WhyCardRuleText {
  /** Statement of the rule. It must hold in every run, which `tests/support/claims/rules.ts` verifies. */
  readonly rule: string
  /** How etcd differs from the Raft paper on this rule. */
  readonly etcdDifference?: string
}
