/** Formatters for code that has a language code at hand. See `createPhrases` for what each returns. */
import type { Lang } from '../../base/lang.ts'
import type { LabeledEntry } from './phrases.ts'
import { getLanguage } from './translator.ts'

export function clientDisplayName(name: string, lang: Lang): string {
  return getLanguage(lang).phrases.clientDisplayName(name)
}

export function formatEntryLabel(entry: LabeledEntry, lang: Lang): string {
  return getLanguage(lang).phrases.formatEntryLabel(entry)
}

export function formatList(items: readonly string[], lang: Lang): string {
  return getLanguage(lang).phrases.formatList(items)
}

export function formatLocalizedDuration(micros: number, lang: Lang): string {
  return getLanguage(lang).phrases.formatLocalizedDuration(micros)
}
