import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/handout.ts'

export const handoutTexts = defineTexts(texts, (lang) => import(`./${lang}/handout.ts`))
