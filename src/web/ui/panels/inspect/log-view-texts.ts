import type { texts } from '../../../i18n/en/log-view.ts'
import { useChunkTexts } from '../../../i18n/use-t.ts'

const TEXTS = import.meta.glob<typeof texts>('../../../i18n/*/log-view.ts', { eager: true, import: 'texts' })

export function useLogViewTexts(): typeof texts {
  return useChunkTexts(TEXTS)
}
