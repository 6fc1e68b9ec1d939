import type { AreaTexts } from '../../i18n/catalogue.ts'
import { comparing as en } from '../../i18n/en/comparing.ts'
import { comparing as zh } from '../../i18n/zh/comparing.ts'

/** Words of two runs side by side. */
export const AGAIN: AreaTexts<typeof en> = { en, zh }
