export type { InspectTranslator } from '../../../i18n/inspect-report.ts'
