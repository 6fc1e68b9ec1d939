import { langFromTag, pickByLang, type Lang } from '../base/lang.ts'
import type { Catalog } from '../i18n/catalog.ts'

const TEXTS = import.meta.glob<Catalog<'element'>>('../i18n/*/standalone.ts', {
  eager: true,
  import: 'element',
})

/** Returns the language of the page around an element, or else the browser's. */
export function getElementLang(element: Element): Lang {
  return langFromTag(element.closest('[lang]')?.getAttribute('lang') ?? navigator.language)
}

export function getElementTexts(element: Element): Catalog<'element'> {
  return pickByLang(TEXTS, getElementLang(element))
}
