import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { bugCatalogTexts as en } from '../../i18n/en/bug-catalog.ts'
import { bugCatalogTexts as zh } from '../../i18n/zh/bug-catalog.ts'

/** UI strings of the bug catalog. The bug descriptions themselves are in `guide/en/bugs.md`. */
export const BUG_CATALOG_TEXTS: BilingualCatalog<typeof en> = { en, zh }
