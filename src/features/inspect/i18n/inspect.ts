import type { TranslatedCatalog, TranslatorOf } from '../../../web/i18n/catalog.ts'
import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/inspect.ts'

/** The texts of the Inspect page and of the `inspect` command. */
export const inspectTexts = defineTexts<TranslatedCatalog<typeof texts>>(
  texts,
  (lang) => import(`./${lang}/inspect.ts`),
)

export type InspectTranslator = TranslatorOf<ReturnType<typeof inspectTexts>>
