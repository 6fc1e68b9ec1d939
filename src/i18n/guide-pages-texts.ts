import { defineTexts } from './texts.ts'
import { texts } from './en/guide-pages.ts'

export const guidePageTexts = defineTexts(texts, (lang) => import(`./${lang}/guide-pages.ts`))
