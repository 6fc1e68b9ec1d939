import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { keys as en } from './en.ts'
import { keys as zh } from './zh.ts'

export const keysTexts = { en, zh }

export type KeysT = CatalogTranslator<typeof en>
