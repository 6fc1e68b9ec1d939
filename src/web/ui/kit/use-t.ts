import type { Lang } from '../../../base/lang.ts'
import { createContext, use, useMemo } from 'react'

import type { CatalogTranslator, CatalogName, LanguagePack } from '../../../i18n/catalog.ts'
import {
  createCatalogTranslator,
  getTranslator,
  type Translator,
  getLanguagePack,
} from '../../../i18n/translator.ts'

/** The display language, whose catalogs are already loaded. `App` provides it based on `view.lang`. */
export const LangContext = createContext<Lang>('en')

/** Returns a typed translation function in the user's language, for `area.key` keys or for the keys of one catalog. */
export function useT(): Translator
export function useT<C extends CatalogName>(catalog: C): CatalogTranslator<C>
export function useT(catalog?: CatalogName): unknown {
  const lang = use(LangContext)
  return useMemo(
    () => (catalog === undefined ? getTranslator(lang) : createCatalogTranslator(catalog, lang)),
    [catalog, lang],
  )
}

/** Returns a catalog in the user's language as an object. Use it for a catalog with nested tables, which `useT` cannot read. */
export function useTexts<N extends CatalogName>(name: N): LanguagePack[N] {
  return getLanguagePack(use(LangContext))[name]
}
