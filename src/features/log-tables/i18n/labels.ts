import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/labels.ts'

export const logTableLabels = defineTexts(texts, (lang) => import(`./${lang}/labels.ts`))
