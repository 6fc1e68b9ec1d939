import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/labels.ts'

export const compareLabels = defineTexts(texts, (lang) => import(`./${lang}/labels.ts`))
