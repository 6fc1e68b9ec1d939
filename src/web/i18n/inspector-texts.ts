import { defineTexts } from './texts.ts'
import { texts } from './en/inspector.ts'

export const inspectorTexts = defineTexts(texts, (lang) => import(`./${lang}/inspector.ts`))
