import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { keys as en } from '../../../i18n/en/keys.ts'
import { keys as zh } from '../../../i18n/zh/keys.ts'

export const keysTexts = { en, zh }

export type KeysT = CatalogTranslator<typeof en>
