import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/drill.ts'

export const drillTexts = defineTexts(texts, (lang) => import(`./${lang}/drill.ts`))
