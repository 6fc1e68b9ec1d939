import type { Lang } from '../../../base/lang.ts'
import { getLanguage } from '../translator.ts'

export function describeInvariant(name: string, lang: Lang): string {
  return getLanguage(lang).invariants[name] ?? name
}
