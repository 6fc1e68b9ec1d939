import type { Lang } from '../../base/lang.ts'
import { getTranslator } from '../../i18n/translator.ts'
import type { UiViewState } from '../session/store/app-state.ts'

/** Returns the title of an embedded playground, which names its view, or null for anything else. */
export function formatPlaygroundTitle(embed: UiViewState['embed'], lang: Lang): string | null {
  const t = getTranslator(lang)
  const view = embed?.playground
  return view === undefined ? null : `${t(`stage.${view}View`)} · ${t('shell.playground')}`
}
