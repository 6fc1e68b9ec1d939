/** The words of a why-card. A milestone without a card of its own gets a general one, which cites no rule. */
import type { Lang } from '../../../base/lang.ts'
import { formatCompletedUserAction, formatEventCaption } from '../../../i18n/captions.ts'
import { formatRequestFailure, formatWhyCard } from '../../../i18n/format-why-card.ts'
import { plainTextParts, type RichTextPart } from '../../../i18n/text-part.ts'
import { createCatalogTranslator, getLanguagePack } from '../../../i18n/translator.ts'
import type { WhyCardData, WhyCardQuery } from '../../../model/claims/why-card.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import { findClusterCondition } from '../../../model/frames/cluster-condition.ts'
import { reachableVoters } from '../../../model/frames/reachability.ts'
import type { RequestFailure } from '../../../model/frames/request-cause.ts'
import { memberVoterSets } from '../../../model/frames/voter-sets.ts'
import type { World } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/name.ts'
import { type Pos, posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { createView } from '../../../model/view.ts'
import { type Captioned, explainMilestone } from '../captions/milestone-caption.ts'
import { splitCaption, toHeadline } from '../captions/split-caption.ts'
import { type CaptionView, formatState } from '../captions/state-caption.ts'
import type { WhyCardSubject } from '../shared/why-context.tsx'

type Parts = readonly RichTextPart[]

export interface WhyText {
  readonly title: Parts
  readonly text: Parts
}

/** The worker's response. `world` is null if the run no longer reaches back to the subject. */
export interface WhyAnswer {
  readonly card: WhyCardData | null
  readonly world: World | null
  readonly failure?: RequestFailure | null
}

/**
 * Builds the worker query for a why-card. An event is explained at its own position, a request that has only been sent
 * at `seenTo`, the end of what has been played, and anything else at the playhead.
 */
export function buildWhyQuery(
  subject: WhyCardSubject,
  seenTo: SimMicros,
): { readonly question: WhyCardQuery; readonly pos?: Pos } {
  switch (subject.kind) {
    case 'event': {
      const { id, at, seq, kind } = subject.event
      const pos = kind === 'client-sent' && seenTo > at ? posAtEndOfInstant(seenTo) : { at, seq }
      return { question: { about: 'why', event: id }, pos }
    }
    case 'entry':
      return { question: { about: 'why', index: subject.index, term: subject.term } }
    case 'progress':
      return { question: { about: 'why', member: subject.member, peer: subject.peer } }
  }
}

/** Returns a card's title and text. Null only for an entry or a follower's progress that no longer exists. */
export function describeWhy(
  subject: WhyCardSubject,
  { card, world, failure }: WhyAnswer,
  hidesHints: boolean,
  lang: Lang,
): WhyText | null {
  const own = card && formatWhyCard(card, lang)
  if (subject.kind !== 'event') return own
  const { event, name } = subject
  if (event.kind === 'sent') return describeCatchUp(event.from, event.to, [], lang)
  if (event.kind === 'progress' && name === 'caught-up')
    return describeCatchUp(event.member, event.peer, own?.text ?? [], lang)
  const why = own ?? describeMilestone(subject, world, { stage: createView('cluster'), hidesHints }, lang)
  // Why a request has failed may be the answer to an exercise.
  if (failure == null || hidesHints) return why
  const sentences = [formatRequestFailure(failure, lang), own?.text ?? []]
  // A write's fate is what its card is about, so that stays first.
  return {
    ...why,
    text: joinSentences(event.kind === 'client-done' ? sentences : sentences.toReversed(), lang),
  }
}

function describeCatchUp(leader: Name, name: Name, progress: Parts, lang: Lang): WhyText {
  const t = createCatalogTranslator('why', lang)
  return {
    title: plainTextParts(t('catchUp', { name })),
    text: joinSentences([plainTextParts(t('catchUpAnswer', { leader, name })), progress], lang),
  }
}

function describeMilestone(
  milestone: Captioned,
  world: World | null,
  view: CaptionView,
  lang: Lang,
): WhyText {
  const { event, summary } = milestone
  if (event.kind === 'campaign') return describeCampaign(event, world, view, lang)
  const parts =
    explainMilestone(milestone, view, lang) ??
    (event.kind === 'input' ? formatCompletedUserAction(event.input, lang) : [])
  const title = toHeadline(parts)
  // A consequence says what follows from a fault, and the event's own caption how.
  const mechanism =
    summary?.kind === 'consequence' && (event.kind === 'crashed' || event.kind === 'paused')
      ? splitCaption(formatEventCaption(event, lang) ?? []).detail
      : []
  const lacksQuorum = summary?.kind === 'consequence' && summary.state === 'no-quorum'
  // The cluster's condition says more about a lost quorum.
  const detail = lacksQuorum && world !== null && summary.cause !== 'return' ? [] : splitCaption(parts).detail
  const text = joinSentences([mechanism, detail], lang)
  if (world === null || (text.length > 0 && !lacksQuorum)) return { title, text }
  return { title, text: joinSentences([text, describeCluster(world, view, lang)], lang) }
}

/** Describes a campaign that has no result. */
function describeCampaign(
  { member: name, quorum }: TraceEventOf<'campaign'>,
  world: World | null,
  { hidesHints }: CaptionView,
  lang: Lang,
): WhyText {
  const t = createCatalogTranslator('why', lang)
  const member = world?.members.find((one) => one.name === name)
  const reached =
    world && member ? reachableVoters(name, world, memberVoterSets(member, world)).length : quorum
  const reason = reached < quorum && hidesHints !== true ? t('reachesTooFew', { reached, quorum }) : ''
  return {
    title: plainTextParts(t('notElected', { name })),
    text: joinSentences([t('noMajority'), reason].map(plainTextParts), lang),
  }
}

function describeCluster(world: World, view: CaptionView, lang: Lang): Parts {
  const condition = findClusterCondition(world)
  if (condition.severity !== 'none') return formatState({ kind: 'condition', condition }, view, lang)
  const facts = { ...condition, kind: 'hint', view: 'cluster', member: condition.leader } as const
  return toHeadline(formatState(facts, view, lang))
}

/** Joins sentences into one paragraph without bold text, and skips the empty ones. */
function joinSentences(sentences: readonly Parts[], lang: Lang): Parts {
  const gap = plainTextParts(getLanguagePack(lang).locale.space)
  return sentences
    .filter((parts) => parts.some(({ text }) => text.trim() !== ''))
    .map((parts) => parts.map((part, i) => (i === 0 ? { ...part, text: part.text.trimStart() } : part)))
    .flatMap((parts, i) => (i === 0 ? parts : [...gap, ...parts]))
    .map((part) => ({ ...part, strong: false }))
}
