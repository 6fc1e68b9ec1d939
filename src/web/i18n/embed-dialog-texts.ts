import { defineTexts } from './texts.ts'
import { texts } from './en/embed-dialog.ts'

export const embedDialogTexts = defineTexts(texts, (lang) => import(`./${lang}/embed-dialog.ts`))
