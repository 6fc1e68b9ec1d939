import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { consoleTexts as en } from '../../../i18n/en/console.ts'
import { consoleTexts as zh } from '../../../i18n/zh/console.ts'

export const consoleTexts = { en, zh }

export type ConsoleT = CatalogTranslator<typeof en>
