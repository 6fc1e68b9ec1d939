import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { guideTexts as en } from '../../i18n/en/guide.ts'
import { guideTexts as zh } from '../../i18n/zh/guide.ts'

/** Texts for the guide's buttons and headings. The stories themselves are the pages in `guide/`. */
export const GUIDE_TEXTS: BilingualCatalog<typeof en> = { en, zh }
