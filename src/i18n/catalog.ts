import type { Lang } from '../base/lang.ts'
import type { catalogs } from './en/catalogs.ts'
import type { Texts } from './texts.ts'

/** Message catalog for one area of the UI. Each value is a string or a function of named parameters. */
export type MessageCatalog = Readonly<Record<string, string | ((p: never) => string)>>

/** Translation of a message catalog, with the same keys and parameters as the English original. */
export type TranslatedCatalog<A extends MessageCatalog> = {
  readonly [K in keyof A]: A[K] extends (p: infer P) => string ? (p: P) => string : string
}

/**
 * Marks an English string that stands in for a missing translation. Returns it unchanged.
 * @public Unused while every text is translated.
 */
export function markUntranslated<T>(text: T): T {
  return text
}

/** The English message catalogs, which define the keys and parameters for all languages. */
export type Catalogs = typeof catalogs

export type CatalogName = keyof Catalogs

/** Translation function for one catalog: `t('size')`, `t('segments', { n: 2 })`. */
interface TranslatorOf<C extends MessageCatalog> {
  <K extends keyof C & string>(
    key: K,
    ...params: C[K] extends (p: infer P) => string ? [params: P] : []
  ): string
  readonly lang: Lang
}

/** A catalog: the name of one in the language pack, or one that loads with the code that uses it. */
export type CatalogRef = CatalogName | Texts<MessageCatalog>

type CatalogOf<C extends CatalogRef> = C extends CatalogName
  ? Catalogs[C]
  : C extends Texts<infer T extends MessageCatalog>
    ? T
    : never

export type CatalogTranslator<C extends CatalogRef> = TranslatorOf<CatalogOf<C>>
