import { defineTexts } from './texts.ts'
import { texts } from './en/poster.ts'

export const posterTexts = defineTexts(texts, (lang) => import(`./${lang}/poster.ts`))
