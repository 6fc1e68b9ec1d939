import { defineTexts } from './texts.ts'
import { texts } from './en/logs-view.ts'

export const logsViewTexts = defineTexts(texts, (lang) => import(`./${lang}/logs-view.ts`))
