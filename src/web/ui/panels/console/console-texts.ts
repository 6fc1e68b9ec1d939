import type { AreaT } from '../../../i18n/catalogue.ts'
import { consoleTexts as en } from './en.ts'
import { consoleTexts as zh } from './zh.ts'

export const consoleTexts = { en, zh }

export type ConsoleT = AreaT<typeof en>
