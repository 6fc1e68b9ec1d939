import { defineTexts } from './texts.ts'
import { texts } from './en/side-by-side.ts'

export const sideBySideTexts = defineTexts(texts, (lang) => import(`./${lang}/side-by-side.ts`))
