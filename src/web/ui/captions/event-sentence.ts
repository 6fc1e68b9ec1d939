import type { Lang } from '../../../base/lang.ts'
import { carry, plain, type Part } from '../../i18n/part.ts'
import { committedAgain } from '../../i18n/captions/log.ts'
import { sentence } from '../../i18n/captions/sentence.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { classOf, foldsCommit, type RankedEvent } from './pick-event.ts'

export interface EventSentence extends RankedEvent {
  readonly parts: readonly Part[]
}

const made: Readonly<Record<Lang, WeakMap<TraceEvent, EventSentence | 'untold'>>> = {
  en: new WeakMap(),
  zh: new WeakMap(),
}

/** The class of what only the feed tells. */
export const FEED_ONLY = 99

/** The events that have a sentence, each made once. */
export function sentenceOf(events: readonly TraceEvent[], lang: Lang): readonly EventSentence[] {
  return events.flatMap((_, i) => {
    const told = toldAt(events, i, lang)
    return told === 'untold' ? [] : [told]
  })
}

/** The last `count` of them that the narration may say, oldest first; those that `isIdle` it passes over. */
export function lastSentence(
  events: readonly TraceEvent[],
  lang: Lang,
  count: number,
  isIdle: (event: TraceEvent) => boolean,
): readonly EventSentence[] {
  const last: EventSentence[] = []
  for (let i = events.length - 1; i >= 0 && last.length < count; i--) {
    const told = toldAt(events, i, lang)
    if (told !== 'untold' && told.rank < FEED_ONLY && !isIdle(told.event)) last.push(told)
  }
  return last.reverse()
}

function toldAt(events: readonly TraceEvent[], i: number, lang: Lang): EventSentence | 'untold' {
  const event = events[i] as TraceEvent
  const known = made[lang].get(event)
  if (known !== undefined) return known
  const before = LOOK_BACK.has(event.kind) ? events.slice(Math.max(0, i - 400), i) : []
  const told = tell(event, before, lang)
  made[lang].set(event, told)
  return told
}

/** What they are worth depends on what came before. */
const LOOK_BACK: ReadonlySet<TraceEvent['kind']> = new Set(['committed', 'client-done'])

function tell(event: TraceEvent, before: readonly TraceEvent[], lang: Lang): EventSentence | 'untold' {
  const parts = folded(event, before, lang) ?? sentence(event, lang)
  if (parts === null) return 'untold'
  const rank = classOf(event, before) ?? FEED_ONLY
  return { event, rank, parts, length: plain(parts).length, zh: lang === 'zh' }
}

/** A commit like the ones before it, in fewer words; null for any other event. */
function folded(event: TraceEvent, before: readonly TraceEvent[], lang: Lang): readonly Part[] | null {
  return event.kind === 'committed' && foldsCommit(event, before) ? committedAgain[lang](carry(event)) : null
}
