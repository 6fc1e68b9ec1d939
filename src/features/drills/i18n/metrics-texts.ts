import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts } from './en/metrics.ts'

export const metricsTexts = defineTexts(texts, (lang) => import(`./${lang}/metrics.ts`))
