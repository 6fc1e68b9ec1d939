import type { Lang } from '../../base/lang.ts'
import type { catalogs } from './en/catalogs.ts'

/** Message catalog for one area of the UI. Each value is a string or a function of named parameters. */
export type MessageCatalog = Readonly<Record<string, string | ((p: never) => string)>>

/** Translation of a message catalog, with the same keys and parameters as the English original. */
export type TranslatedCatalog<A extends MessageCatalog> = {
  readonly [K in keyof A]: A[K] extends (p: infer P) => string ? (p: P) => string : string
}

/** Marks an English string that stands in for a missing translation. Returns it unchanged. */
export function markUntranslated<T>(text: T): T {
  return text
}

/** The English message catalogs, which define the keys and parameters for all languages. */
export type Catalogs = typeof catalogs

export type CatalogName = keyof Catalogs

/** Translation function for one catalog: `t('size')`, `t('segments', { n: 2 })`. */
export interface TranslatorOf<C extends MessageCatalog> {
  <K extends keyof C & string>(
    key: K,
    ...params: C[K] extends (p: infer P) => string ? [params: P] : []
  ): string
  readonly lang: Lang
}

export type CatalogTranslator<A extends CatalogName> = TranslatorOf<Catalogs[A]>
