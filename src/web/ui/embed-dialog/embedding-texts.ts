import type { AreaTexts } from '../../i18n/catalogue.ts'
import { embedding as en } from '../../i18n/en/embedding.ts'
import { embedding as zh } from '../../i18n/zh/embedding.ts'

export const TEXTS: AreaTexts<typeof en> = { en, zh }
