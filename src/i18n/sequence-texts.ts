import { defineTexts } from './texts.ts'
import { texts } from './en/sequence.ts'

export const sequenceTexts = defineTexts(texts, (lang) => import(`./${lang}/sequence.ts`))
