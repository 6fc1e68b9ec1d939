import type { CatalogTranslator } from '../../../../i18n/catalog.ts'
import type { consoleTexts } from '../../../../i18n/console-texts.ts'

export type ConsoleTranslator = CatalogTranslator<typeof consoleTexts>
