import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/export.ts'

export const exportTexts = defineTexts(texts, (lang) => import(`./${lang}/export.ts`))
