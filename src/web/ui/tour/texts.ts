import type { AreaTexts } from '../../i18n/catalogue.ts'
import { opening as en, said as enSaid } from '../../i18n/en/opening.ts'
import { opening as zh, said as zhSaid } from '../../i18n/zh/opening.ts'

export const SAID: AreaTexts<typeof enSaid> = { en: enSaid, zh: zhSaid }
export const OPENING: AreaTexts<typeof en> = { en, zh }
export type OpeningSentence = keyof typeof enSaid
