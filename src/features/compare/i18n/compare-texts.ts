import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/compare.ts'

export const compareTexts = defineTexts(texts, (lang) => import(`./${lang}/compare.ts`))
