import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/labels.ts'

export const inspectLabels = defineTexts(texts, (lang) => import(`./${lang}/labels.ts`))
