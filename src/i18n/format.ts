/** Formatters for code that has a language code at hand. See `createPhraseFormatters` for what each returns. */
import type { Lang } from '../base/lang.ts'
import type { EntryLabelFields } from './phrases.ts'
import { getLanguagePack } from './translator.ts'

export function clientDisplayName(name: string, lang: Lang): string {
  return getLanguagePack(lang).phrases.clientDisplayName(name)
}

export function formatEntryLabel(entry: EntryLabelFields, lang: Lang): string {
  return getLanguagePack(lang).phrases.formatEntryLabel(entry)
}

export function formatLocalizedDuration(micros: number, lang: Lang): string {
  return getLanguagePack(lang).phrases.formatLocalizedDuration(micros)
}
