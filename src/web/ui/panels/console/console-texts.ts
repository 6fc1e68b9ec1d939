import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { consoleTexts as en } from './en.ts'
import { consoleTexts as zh } from './zh.ts'

export const consoleTexts = { en, zh }

export type ConsoleT = CatalogTranslator<typeof en>
