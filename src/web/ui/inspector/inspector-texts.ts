import type { texts } from '../../i18n/en/inspector.ts'
import { useChunkTexts } from '../../i18n/use-t.ts'

export type InspectorTexts = typeof texts

const TEXTS = import.meta.glob<InspectorTexts>('../../i18n/*/inspector.ts', { eager: true, import: 'texts' })

export function useInspectorTexts(): InspectorTexts {
  return useChunkTexts(TEXTS)
}
