import type { Lang } from '../../base/lang.ts'

export const LANGS: readonly Lang[] = ['en', 'zh']

/** Message catalog for one area of the UI. Each value is a string or a function of named parameters. */
export type MessageCatalog = Readonly<Record<string, string | ((p: never) => string)>>

/** Translation of a message catalog, with the same keys and parameters as the English original. */
export type TranslatedCatalog<A extends MessageCatalog> = {
  readonly [K in keyof A]: A[K] extends (p: infer P) => string ? (p: P) => string : string
}

/** Marks an English string that stands in for a missing Chinese translation. Returns it unchanged. */
export function untranslated<T>(text: T): T {
  return text
}

/** English and Chinese catalogs of a lazily loaded area such as a panel. Both ship in that area's chunk. */
export interface BilingualCatalog<A extends MessageCatalog> {
  readonly en: A
  readonly zh: TranslatedCatalog<A>
}

/** Translation function for one catalog: `t('size')`, `t('segments', { n: 2 })`. */
export interface CatalogTranslator<A extends MessageCatalog> {
  <K extends keyof A & string>(
    key: K,
    ...params: A[K] extends (p: infer P) => string ? [params: P] : []
  ): string
  readonly lang: Lang
}
