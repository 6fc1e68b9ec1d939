import { inspect as en } from '../../../i18n/en/inspect.ts'
import { pasted as pastedEn } from '../../../i18n/en/pasted.ts'
import { inspect as zh } from '../../../i18n/zh/inspect.ts'
import { pasted as pastedZh } from '../../../i18n/zh/pasted.ts'

export type { InspectT } from '../../../i18n/inspect-words.ts'

export const inspectTexts = { en, zh }
export const pastedTexts = { en: pastedEn, zh: pastedZh }
