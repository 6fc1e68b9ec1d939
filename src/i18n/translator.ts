import { type Lang, LANGS } from '../base/lang.ts'
import { defined } from '../base/assert.ts'
import type { MessageCatalog, CatalogTranslator, Catalogs, CatalogName, CatalogRef } from './catalog.ts'
import { texts as english } from './en/language.ts'
import type { LanguagePack } from './language.ts'
import { defineTexts } from './texts.ts'

/** Key of a text in any catalog, in the form `area.key`. */
type TranslationKey = { [A in CatalogName]: `${A}.${keyof Catalogs[A] & string}` }[CatalogName]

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

/** Returns the core's texts and conventions for a language, or the English ones if it is not loaded. */
export const getLanguagePack = defineTexts<LanguagePack>(english, (lang) => import(`./${lang}/language.ts`))

const TRANSLATORS = new Map(LANGS.map((lang) => [lang, createTranslator(lang)]))

/** Returns the translator for the catalogs of a language pack, always the same object. */
export function getTranslator(lang: Lang): Translator {
  return defined(TRANSLATORS.get(lang), `${lang} is a language`)
}

function createTranslator(lang: Lang): Translator {
  const read = (key: string, ...params: readonly unknown[]): string => {
    const catalogs: Readonly<Record<string, MessageCatalog>> = getLanguagePack(lang).catalogs
    const dot = key.indexOf('.')
    return resolveText(catalogs[key.slice(0, dot)]?.[key.slice(dot + 1)], key, params)
  }
  return Object.assign(read, { lang })
}

/** Returns the translation function of one catalog. */
export function createCatalogTranslator<C extends CatalogRef>(catalog: C, lang: Lang): CatalogTranslator<C> {
  const ref: CatalogRef = catalog
  const texts: MessageCatalog = typeof ref === 'string' ? getLanguagePack(lang).catalogs[ref] : ref(lang)
  const read = (key: string, ...params: readonly unknown[]): string => resolveText(texts[key], key, params)
  return Object.assign(read, { lang })
}

function resolveText(
  text: MessageCatalog[string] | undefined,
  key: string,
  [params]: readonly unknown[],
): string {
  return typeof text === 'function' ? text(params as never) : (text ?? key)
}
