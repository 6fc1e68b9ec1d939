import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/log-table.ts'

export const logTableTexts = defineTexts(texts, (lang) => import(`./${lang}/log-table.ts`))
