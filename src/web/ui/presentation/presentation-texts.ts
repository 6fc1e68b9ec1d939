import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { presentationTexts as en } from '../../i18n/en/presentation.ts'
import { presentationTexts as zh } from '../../i18n/zh/presentation.ts'

export const PRESENTATION_TEXTS: BilingualCatalog<typeof en> = { en, zh }
