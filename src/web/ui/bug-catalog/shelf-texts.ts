import type { AreaTexts } from '../../i18n/catalogue.ts'
import { shelf as en } from '../../i18n/en/shelf.ts'
import { shelf as zh } from '../../i18n/zh/shelf.ts'

/** Around the bugs; what is said of each stands in `guide/en/bugs.md`. */
export const SHELF_TEXTS: AreaTexts<typeof en> = { en, zh }
