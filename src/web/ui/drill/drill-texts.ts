import { onCall as en } from '../../i18n/en/on-call.ts'
import { onCall as zh } from '../../i18n/zh/on-call.ts'

/** The words of a drill's page. */
export const ON_CALL = { en, zh }
