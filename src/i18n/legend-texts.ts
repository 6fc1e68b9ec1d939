import { defineTexts } from './texts.ts'
import { texts } from './en/legend.ts'

export const legendTexts = defineTexts(texts, (lang) => import(`./${lang}/legend.ts`))
