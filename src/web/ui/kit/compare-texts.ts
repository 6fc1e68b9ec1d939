import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { compareTexts as en } from '../../i18n/en/compare.ts'
import { compareTexts as zh } from '../../i18n/zh/compare.ts'

export const COMPARE_TEXTS: BilingualCatalog<typeof en> = { en, zh }
