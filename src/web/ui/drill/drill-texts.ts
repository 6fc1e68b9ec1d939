import { drillTexts as en } from '../../i18n/en/drill.ts'
import { drillTexts as zh } from '../../i18n/zh/drill.ts'

export const DRILL_TEXTS = { en, zh }
