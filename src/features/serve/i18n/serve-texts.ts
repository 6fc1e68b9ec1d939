import { defineTexts } from '../../../i18n/texts.ts'
import { texts } from './en/serve.ts'

export const serveTexts = defineTexts(texts, (lang) => import(`./${lang}/serve.ts`))
