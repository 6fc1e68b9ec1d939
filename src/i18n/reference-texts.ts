import { defineTexts } from './texts.ts'
import { texts } from './en/reference.ts'

export const referenceTexts = defineTexts(texts, (lang) => import(`./${lang}/reference.ts`))
