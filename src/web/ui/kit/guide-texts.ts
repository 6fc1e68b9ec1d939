import type { AreaTexts } from '../../i18n/catalogue.ts'
import { guide as en } from '../../i18n/en/guide.ts'
import { guide as zh } from '../../i18n/zh/guide.ts'

/** Buttons and headings of the guide; its stories are the pages in `guide/`. */
export const GUIDE: AreaTexts<typeof en> = { en, zh }
