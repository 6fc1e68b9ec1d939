import { inspectTexts as en } from '../../../i18n/en/inspect.ts'
import { diagnosisTexts as pastedEn } from '../../../i18n/en/diagnosis.ts'
import { inspectTexts as zh } from '../../../i18n/zh/inspect.ts'
import { diagnosisTexts as pastedZh } from '../../../i18n/zh/diagnosis.ts'

export type { InspectTranslator } from '../../../i18n/inspect-report.ts'

export const inspectTexts = { en, zh }
export const diagnosisTexts = { en: pastedEn, zh: pastedZh }
