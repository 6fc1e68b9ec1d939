import { b, members, p, type Carried, type Part, type Say } from '../part.ts'
import { promise } from './promises.ts'

export const violation: Say<'violation'> = {
  en: (e) => p`${b`A promise is broken:`} ${promise(e.claim, 'en')}${on(e.members, 'en')}; ${e.detail}.`,
  zh: (e) => p`${b`有个承诺没守住：`}${promise(e.claim, 'zh')}${on(e.members, 'zh')}。`,
}

/** Not every promise is some member's: what a client was told is everybody's. */
function on(names: Carried<readonly string[]>, lang: 'en' | 'zh'): readonly Part[] {
  if (names.length === 0) return []
  return lang === 'zh' ? p`（${members(names, lang)}）` : p` (${members(names, lang)})`
}
