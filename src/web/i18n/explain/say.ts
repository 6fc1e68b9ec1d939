import type { Lang } from '../../../base/lang.ts'
import type { Card } from '../../../model/claims/card.ts'
import type { Claim, Fact } from '../../../model/claims/claim.ts'
import type { AskedKind } from '../../../model/events/events.ts'
import { carry, type Part, type SayFact } from '../part.ts'
import { calm } from '../captions/calm.ts'
import { entry as entryStands } from '../captions/entry.ts'
import { electionQuestions } from './elections.ts'
import * as facts from './facts.ts'
import { logQuestions } from './logs.ts'
import { machineQuestions } from './machines.ts'
import type { Ask } from './words.ts'

/** The words of a card: its question, and the answer in one piece. */
export function sayCard(
  { of, more }: Card,
  lang: Lang,
): { readonly title: readonly Part[]; readonly text: readonly Part[] } {
  const ask = ASKED[of.kind as AskedClaim][lang] as unknown as Ask<Claim['kind']>[Lang]
  const gap: readonly Part[] = lang === 'zh' ? [] : [{ kind: 'text', text: ' ', strong: false }]
  const sentences = [ask.because(carry(of) as never), ...more.map((fact) => sayFact(fact, lang))]
  return {
    title: ask.asks(carry(of) as never),
    text: sentences.flatMap((said, i) => (i === 0 || said.length === 0 ? said : [...gap, ...said])),
  }
}

export function sayFact(fact: Fact, lang: Lang): readonly Part[] {
  return (FACTS[fact.kind] as SayFact<Fact>)[lang](carry(fact))
}

/** How a leader sends to a follower is asked of the moment, not of the event that told it last. */
type AskedClaim = Exclude<AskedKind, 'progress'> | 'entry' | 'sends'

const ASKED: { readonly [K in AskedClaim]: Ask<K> } = {
  ...electionQuestions,
  ...logQuestions,
  ...machineQuestions,
}

const FACTS: { readonly [K in Fact['kind']]: SayFact<Extract<Fact, { readonly kind: K }>> } = {
  entry: entryStands,
  calm,
  sends: { en: (f) => logQuestions.sends.en.because(f), zh: (f) => logQuestions.sends.zh.because(f) },
  /** Drawn, not said. */
  count: { en: () => [], zh: () => [] },
  reached: facts.reached,
  'timer-restarted': facts.timerRestarted,
  'left-open': facts.leftOpen,
  waited: facts.waited,
  running: facts.running,
  handover: facts.handover,
  'read-waits': facts.readWaits,
  'loop-stuck': facts.loopStuck,
  replaced: facts.replaced,
  'own-clock': facts.ownClock,
  'passed-on': facts.passedOn,
  write: facts.write,
  'dropped-write': facts.droppedWrite,
  came: facts.came,
}
