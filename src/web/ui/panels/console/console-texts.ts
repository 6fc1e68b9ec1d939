import type { CatalogTranslator } from '../../../i18n/catalog.ts'

export type ConsoleTranslator = CatalogTranslator<'console'>
