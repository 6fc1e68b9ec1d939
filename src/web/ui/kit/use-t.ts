import type { Lang } from '../../../base/lang.ts'
import { createContext, use, useMemo } from 'react'

import type { CatalogTranslator, CatalogRef } from '../../../i18n/catalog.ts'
import { createCatalogTranslator, getTranslator, type Translator } from '../../../i18n/translator.ts'
import type { Texts } from '../../../i18n/texts.ts'

/** The display language, whose catalogs are already loaded. `App` provides it based on `view.lang`. */
export const LangContext = createContext<Lang>('en')

/** Returns a typed translation function in the user's language, for `area.key` keys or for the keys of one catalog. */
export function useT(): Translator
export function useT<C extends CatalogRef>(catalog: C): CatalogTranslator<C>
export function useT(catalog?: CatalogRef): Translator | CatalogTranslator<CatalogRef> {
  const lang = use(LangContext)
  return useMemo(
    () => (catalog === undefined ? getTranslator(lang) : createCatalogTranslator(catalog, lang)),
    [catalog, lang],
  )
}

/** Returns texts in the user's language. Use `useT` instead if they form a flat catalog. */
export function useTexts<T>(texts: Texts<T>): T {
  return texts(use(LangContext))
}
