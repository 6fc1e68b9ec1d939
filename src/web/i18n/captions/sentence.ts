import type { Lang } from '../../../base/lang.ts'
import type { SaidKind } from '../../../model/events/events.ts'
import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import { carry, type Part, type Say } from '../part.ts'
import { clientSentences } from './client.ts'
import { diskSentences } from './disk.ts'
import { electionSentences } from './election.ts'
import { input } from './input.ts'
import { keySpaceSentences } from './key-space.ts'
import { logSentences } from './log.ts'
import { processSentences } from './member-life.ts'
import { membershipSentences } from './membership.ts'
import { networkSentences } from './network.ts'
import { violation } from './violation.ts'
import { vote } from './vote.ts'

const SAY: { readonly [K in SaidKind]: Say<K> } = {
  ...clientSentences,
  ...diskSentences,
  ...electionSentences,
  ...keySpaceSentences,
  ...logSentences,
  ...membershipSentences,
  ...networkSentences,
  ...processSentences,
  input,
  violation,
  vote,
}

/** One sentence about an event in a language; null for what is seen but not told. */
export function sentence(event: TraceEvent, lang: Lang): readonly Part[] | null {
  const say = (SAY as Partial<Record<TraceKind, Say<TraceKind>>>)[event.kind]
  return say === undefined ? null : say[lang](carry(event))
}
