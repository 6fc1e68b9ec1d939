import type { Lang } from '../../../base/lang.ts'
import type { CaptionedEventKind } from '../../../model/events/event-specs.ts'
import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import { asCaptionData, type TextPart, type EventCaptionTemplate } from '../text-part.ts'
import { clientCaptions } from './client.ts'
import { diskCaptions } from './disk.ts'
import { electionCaptions } from './election.ts'
import { inputCaption } from './input.ts'
import { keySpaceCaptions } from './key-space.ts'
import { replicationCaptions } from './replication.ts'
import { processCaptions } from './process.ts'
import { membershipCaptions } from './membership.ts'
import { networkCaptions } from './network.ts'
import { violationCaption } from './violation.ts'
import { voteCaption } from './vote.ts'

const CAPTIONS: { readonly [K in CaptionedEventKind]: EventCaptionTemplate<K> } = {
  ...clientCaptions,
  ...diskCaptions,
  ...electionCaptions,
  ...keySpaceCaptions,
  ...replicationCaptions,
  ...membershipCaptions,
  ...networkCaptions,
  ...processCaptions,
  input: inputCaption,
  violation: violationCaption,
  vote: voteCaption,
}

/** Returns the caption of a trace event in the given language, or null if the event has none. */
export function formatEventCaption(event: TraceEvent, lang: Lang): readonly TextPart[] | null {
  const template = (CAPTIONS as Partial<Record<TraceKind, EventCaptionTemplate<TraceKind>>>)[event.kind]
  return template === undefined ? null : template[lang](asCaptionData(event))
}
