import { defineTexts } from './texts.ts'
import { texts } from './en/failover-chart.ts'

export const failoverChartTexts = defineTexts(texts, (lang) => import(`./${lang}/failover-chart.ts`))
