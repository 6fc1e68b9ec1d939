import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/presentation.ts'

export const presentationTexts = defineTexts(texts, (lang) => import(`./${lang}/presentation.ts`))
