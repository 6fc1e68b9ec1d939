import type { texts } from '../../i18n/en/inspector.ts'
import { useTexts } from '../../i18n/use-t.ts'
import { inspectorTexts } from '../../i18n/inspector-texts.ts'

export type InspectorTexts = typeof texts

export function useInspectorTexts(): InspectorTexts {
  return useTexts(inspectorTexts)
}
