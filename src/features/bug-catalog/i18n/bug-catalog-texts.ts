import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/bug-catalog.ts'

export const bugCatalogTexts = defineTexts(texts, (lang) => import(`./${lang}/bug-catalog.ts`))
