import { defineTexts } from './texts.ts'
import { texts } from './en/help.ts'

export const helpTexts = defineTexts(texts, (lang) => import(`./${lang}/help.ts`))
