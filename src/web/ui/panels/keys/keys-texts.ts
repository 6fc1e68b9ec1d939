import type { AreaT } from '../../../i18n/catalogue.ts'
import { keys as en } from './en.ts'
import { keys as zh } from './zh.ts'

export const keysTexts = { en, zh }

export type KeysT = AreaT<typeof en>
