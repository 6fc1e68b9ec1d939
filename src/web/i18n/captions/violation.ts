import {
  b,
  memberListParts,
  p,
  type CaptionData,
  type TextPart,
  type EventCaptionTemplate,
} from '../text-part.ts'
import { describeInvariant } from './invariants.ts'

export const violationCaption: EventCaptionTemplate<'violation'> = {
  en: (e) =>
    p`${b`A promise is broken:`} ${describeInvariant(e.claim, 'en')}${involvedMembers(e.members, 'en')}; ${e.detail}.`,
  zh: (e) =>
    p`${b`有个承诺没守住：`}${describeInvariant(e.claim, 'zh')}${involvedMembers(e.members, 'zh')}。`,
}

/**
 * Lists the members involved in parentheses. Empty for violations that concern no particular member, such as
 * linearizability.
 */
function involvedMembers(names: CaptionData<readonly string[]>, lang: 'en' | 'zh'): readonly TextPart[] {
  if (names.length === 0) return []
  return lang === 'zh' ? p`（${memberListParts(names, lang)}）` : p` (${memberListParts(names, lang)})`
}
