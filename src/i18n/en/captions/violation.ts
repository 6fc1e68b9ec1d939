import {
  b,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTemplate,
} from '../../text-part.ts'
import { memberListParts } from '../phrases.ts'
import { INVARIANT_DESCRIPTIONS } from './invariants.ts'

export const violationCaption: EventCaptionTemplate<'violation'> = (e) =>
  p`${b`Invariant violated:`} ${INVARIANT_DESCRIPTIONS[e.invariant] ?? e.invariant}${involvedMembers(e.members)}; ${e.detail}.`

/**
 * Lists the members involved in parentheses. Empty for violations that concern no particular member, such as
 * linearizability.
 */
function involvedMembers(names: BrandedCaptionData<readonly string[]>): readonly RichTextPart[] {
  if (names.length === 0) return []
  return p` (${memberListParts(names)})`
}
