import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/authoring.ts'

export const authoringTexts = defineTexts(texts, (lang) => import(`./${lang}/authoring.ts`))
