import { defineTexts } from './texts.ts'
import { texts } from './en/console.ts'

export const consoleTexts = defineTexts(texts, (lang) => import(`./${lang}/console.ts`))
