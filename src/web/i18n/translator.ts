import { type Lang, DEFAULT_LANG } from '../../base/lang.ts'
import { defined } from '../../base/assert.ts'
import type { MessageCatalog, CatalogTranslator, Catalogs, CatalogName, TranslatorOf } from './catalog.ts'
import { language as english } from './en/language.ts'
import type { LanguagePack } from './language.ts'

/** Key of a text in any catalog, in the form `area.key`. */
export type TranslationKey = { [A in CatalogName]: `${A}.${keyof Catalogs[A] & string}` }[CatalogName]

type TextOf<K> = K extends `${infer A}.${infer B}`
  ? A extends CatalogName
    ? B extends keyof Catalogs[A]
      ? Catalogs[A][B]
      : never
    : never
  : never
type Params<K> = TextOf<K> extends (p: infer P) => string ? [params: P] : []

/** Translation function for all catalogs: `t('shell.share')`, `t('shell.revision', { n: 2 })`. */
export interface Translator {
  <K extends TranslationKey>(key: K, ...params: Params<K>): string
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
export function getLanguagePack(lang: Lang): LanguagePack {
  return getLoaded(loadedLangOrDefault(lang)).language
}

/** Returns whether a language's catalogs are loaded, so that `getTranslator` will not throw. */
export function areTranslationsLoaded(lang: Lang): boolean {
  return LOADED.has(lang)
}

/** Loads the catalogs of a language, once. Rejects if loading fails, and can then be retried. */
export async function loadTranslations(lang: Lang): Promise<void> {
  if (areTranslationsLoaded(lang)) return
  // The bundlers expand this pattern into one lazy chunk per language folder.
  const { language } = (await import(`./${lang}/language.ts`)) as { readonly language: LanguagePack }
  register(lang, language)
}

/** Like `loadTranslations`, for callers that can go on with the default language if loading fails. */
export function tryLoadTranslations(lang: Lang): Promise<void> {
  return loadTranslations(lang).catch(() => undefined)
}

/** Returns `lang` if its texts are loaded, or else the default language. */
export function loadedLangOrDefault(lang: Lang): Lang {
  return areTranslationsLoaded(lang) ? lang : DEFAULT_LANG
}

const LOADED = new Map<Lang, { readonly language: LanguagePack; readonly translator: Translator }>()
register(DEFAULT_LANG, english)

function register(lang: Lang, language: LanguagePack): void {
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

export function createCatalogTranslator<A extends CatalogName>(area: A, lang: Lang): CatalogTranslator<A> {
  const catalog: MessageCatalog = getLanguagePack(lang).catalogs[area]
  return translatorOf(catalog as Catalogs[A], lang)
}

/** Returns the translation function of a catalog in `lang`, also of one that loads with its page. */
export function translatorOf<C extends MessageCatalog>(catalog: C, lang: Lang): TranslatorOf<C> {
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
