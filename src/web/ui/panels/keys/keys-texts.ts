import type { CatalogTranslator } from '../../../../i18n/catalog.ts'
import type { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

export type KeysPanelTranslator = CatalogTranslator<typeof keyPanelTexts>
