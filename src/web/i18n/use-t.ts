import type { Lang } from '../../base/lang.ts'
import { createContext, use } from 'react'

import type { MessageCatalog, CatalogTranslator, BilingualCatalog } from './catalog.ts'
import { createCatalogTranslator, getTranslator, type Translator } from './translator.ts'

/** The display language, whose catalogs are already loaded. `App` provides it based on `view.lang`. */
export const LangContext = createContext<Lang>('en')

/**
 * Returns a typed translation function in the user's language, for the main catalogs or for the given lazily loaded
 * one.
 */
export function useT(): Translator
export function useT<A extends MessageCatalog>(area: BilingualCatalog<A>): CatalogTranslator<A>
export function useT(
  area?: BilingualCatalog<MessageCatalog>,
): Translator | CatalogTranslator<MessageCatalog> {
  const lang = use(LangContext)
  return area === undefined ? getTranslator(lang) : createCatalogTranslator(area, lang)
}
