import type { Lang } from '../../base/lang.ts'
import { getTranslator } from '../../i18n/translator.ts'
import type { PlaygroundView } from '../../model/view.ts'

/** Returns the title of an embedded playground, which names its view, or null for anything else. */
export function formatPlaygroundTitle(view: PlaygroundView | null, lang: Lang): string | null {
  const t = getTranslator(lang)
  return view === null ? null : `${t(`stage.${view}View`)} · ${t('shell.playground')}`
}
