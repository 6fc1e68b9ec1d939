import { defineTexts } from './texts.ts'
import { texts } from './en/selection-card.ts'

export const selectionCardTexts = defineTexts(texts, (lang) => import(`./${lang}/selection-card.ts`))
