import type { Lang } from '../../base/lang.ts'
import { defined } from '../../base/assert.ts'
import type { MessageCatalog, CatalogTranslator, BilingualCatalog } from './catalog.ts'
import { language as english } from './en/index.ts'
import type { Catalogs, Language } from './language.ts'

type AreaName = keyof Catalogs

/** Key of a text in the main catalogs, in the form `area.key`. */
export type TextKey = { [A in AreaName]: `${A}.${keyof Catalogs[A] & string}` }[AreaName]

type TextOf<K> = K extends `${infer A}.${infer B}`
  ? A extends AreaName
    ? B extends keyof Catalogs[A]
      ? Catalogs[A][B]
      : never
    : never
  : never
type Params<K> = TextOf<K> extends (p: infer P) => string ? [params: P] : []

/** Translation function for the main catalogs: `t('shell.share')`, `t('shell.quorum', { n: 2 })`. */
export interface Translator {
  <K extends TextKey>(key: K, ...params: Params<K>): string
  readonly lang: Lang
}

/**
 * Returns the translator for a language, always the same object. Throws unless the language is English or
 * `loadTranslations` has loaded it.
 */
export function getTranslator(lang: Lang): Translator {
  return getLoaded(lang).translator
}

/** Returns all texts and conventions of a language, or those of the default language if it is not loaded. */
export function getLanguage(lang: Lang): Language {
  return getLoaded(loadedOrDefault(lang)).language
}

/** Returns whether a language's catalogs are loaded, so that `getTranslator` will not throw. */
export function hasTranslations(lang: Lang): boolean {
  return LOADED.has(lang)
}

/** Loads the catalogs of a language, once. Rejects if loading fails, and can then be retried. */
export async function loadTranslations(lang: Lang): Promise<void> {
  if (lang === 'zh' && !hasTranslations(lang)) register(lang, (await import('./zh/index.ts')).language)
}

/** Like `loadTranslations`, for callers that can go on with the default language if loading fails. */
export function tryLoadTranslations(lang: Lang): Promise<void> {
  return loadTranslations(lang).catch(() => undefined)
}

/** Returns `lang` if its texts are loaded, or else the default language. */
export function loadedOrDefault(lang: Lang): Lang {
  return hasTranslations(lang) ? lang : 'en'
}

const LOADED = new Map<Lang, { readonly language: Language; readonly translator: Translator }>()
register('en', english)

function register(lang: Lang, language: Language): void {
  LOADED.set(lang, { language, translator: createTranslator(language.catalogs, lang) })
}

function getLoaded(lang: Lang) {
  return defined(LOADED.get(lang), `the texts of ${lang} have been loaded`)
}

function createTranslator(catalogs: Readonly<Record<string, MessageCatalog>>, lang: Lang): Translator {
  const read = (key: string, ...params: readonly unknown[]): string => {
    const dot = key.indexOf('.')
    return resolveText(catalogs[key.slice(0, dot)]?.[key.slice(dot + 1)], key, params)
  }
  return Object.assign(read, { lang })
}

export function createCatalogTranslator<A extends MessageCatalog>(
  area: BilingualCatalog<A>,
  lang: Lang,
): CatalogTranslator<A> {
  const catalog: MessageCatalog = area[lang]
  const read = (key: string, ...params: readonly unknown[]): string => resolveText(catalog[key], key, params)
  return Object.assign(read, { lang })
}

function resolveText(
  text: MessageCatalog[string] | undefined,
  key: string,
  [params]: readonly unknown[],
): string {
  return typeof text === 'function' ? text(params as never) : (text ?? key)
}
