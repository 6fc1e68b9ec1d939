import { use } from 'react'

import { pickByLang } from '../../../base/lang.ts'
import type { LogTableTexts } from '../../i18n/en/log-table.ts'
import { LangContext } from '../../i18n/use-t.ts'

// Not among the catalogs, so that only this page loads them.
const TEXTS = import.meta.glob<LogTableTexts>('../../i18n/*/log-table.ts', {
  eager: true,
  import: 'logTableTexts',
})

/** Returns the texts of the page "Start from these logs" in the user's language. */
export function useLogTableTexts(): LogTableTexts {
  return pickByLang(TEXTS, use(LangContext))
}
