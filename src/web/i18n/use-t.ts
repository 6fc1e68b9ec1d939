import { pickByLang, type Lang } from '../../base/lang.ts'
import { createContext, use } from 'react'

import type { CatalogTranslator, CatalogName } from './catalog.ts'
import { createCatalogTranslator, getTranslator, type Translator } from './translator.ts'

/** The display language, whose catalogs are already loaded. `App` provides it based on `view.lang`. */
export const LangContext = createContext<Lang>('en')

/** Returns a typed translation function in the user's language, for `area.key` keys or for the keys of one area. */
export function useT(): Translator
export function useT<A extends CatalogName>(area: A): CatalogTranslator<A>
export function useT(area?: CatalogName): Translator | CatalogTranslator<CatalogName> {
  const lang = use(LangContext)
  return area === undefined ? getTranslator(lang) : createCatalogTranslator(area, lang)
}

/**
 * Returns the user's language of texts that load with their component instead of with the catalogs.
 * @param byPath The result of an eager `import.meta.glob` over one file in every language folder.
 */
export function useChunkTexts<T>(byPath: Readonly<Record<string, T>>): T {
  return pickByLang(byPath, use(LangContext))
}
