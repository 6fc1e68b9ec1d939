import type { Lang } from '../../base/lang.ts'
import { getLanguagePack } from '../translator.ts'

export function describeInvariant(name: string, lang: Lang): string {
  return getLanguagePack(lang).invariants[name] ?? name
}
