import { metrics as en } from '../../../i18n/en/metrics.ts'
import { metrics as zh } from '../../../i18n/zh/metrics.ts'

export const metricsTexts = { en, zh }
