import { pickByLang, type Lang } from '../../base/lang.ts'
import type { LanguagePack } from '../../i18n/language.ts'

type LoadingTexts = LanguagePack['catalogs']['loading']

const TEXTS = import.meta.glob<LoadingTexts>('../../i18n/*/loading.ts', { eager: true, import: 'loadingTexts' })

/** Returns the texts that the boot script shows before a language has loaded. */
export function getLoadingTexts(lang: Lang): LoadingTexts {
  return pickByLang(TEXTS, lang)
}
