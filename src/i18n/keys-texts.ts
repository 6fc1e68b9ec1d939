import { defineTexts } from './texts.ts'
import { texts } from './en/keys.ts'

export const keyPanelTexts = defineTexts(texts, (lang) => import(`./${lang}/keys.ts`))
