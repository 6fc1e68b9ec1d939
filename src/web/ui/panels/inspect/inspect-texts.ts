import type { inspectTexts } from '../../../i18n/en/inspect.ts'
import type { InspectTranslator } from '../../../i18n/inspect-report.ts'
import { translatorOf } from '../../../i18n/translator.ts'
import { useChunkTexts, useT } from '../../../i18n/use-t.ts'

export type { InspectTranslator }

const TEXTS = import.meta.glob<typeof inspectTexts>('../../../i18n/*/inspect.ts', {
  eager: true,
  import: 'inspectTexts',
})

/** Returns the translation function of the Inspect page. */
export function useInspectT(): InspectTranslator {
  return translatorOf(useChunkTexts(TEXTS), useT().lang)
}
