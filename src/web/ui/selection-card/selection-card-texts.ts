import type { texts } from '../../../i18n/en/selection-card.ts'
import { useTexts } from '../kit/use-t.ts'
import { selectionCardTexts } from '../../../i18n/selection-card-texts.ts'

export type SelectionCardTexts = typeof texts

export function useSelectionCardTexts(): SelectionCardTexts {
  return useTexts(selectionCardTexts)
}
