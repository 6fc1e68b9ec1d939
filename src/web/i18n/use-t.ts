import type { Lang } from '../../base/lang.ts'
import { createContext, use } from 'react'

import type { Area, AreaT, AreaTexts } from './catalogue.ts'
import { areaTexts, texts, type T } from './texts.ts'

/** The language of everything below, its texts loaded; the shell sets it from `look.lang`. */
export const LangContext = createContext<Lang>('en')

/** Typed texts in the reader's language: `t('shell.share')` of the page's own, `t('size')` of an area that comes late. */
export function useT(): T
export function useT<A extends Area>(area: AreaTexts<A>): AreaT<A>
export function useT(area?: AreaTexts<Area>): T | AreaT<Area> {
  const lang = use(LangContext)
  return area === undefined ? texts(lang) : areaTexts(area, lang)
}
