import type { BilingualCatalog } from '../../i18n/catalog.ts'
import { embedDialogTexts as en } from '../../i18n/en/embed-dialog.ts'
import { embedDialogTexts as zh } from '../../i18n/zh/embed-dialog.ts'

export const EMBED_DIALOG_TEXTS: BilingualCatalog<typeof en> = { en, zh }
