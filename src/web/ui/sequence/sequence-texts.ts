import { useMemo } from 'react'

import type { texts } from '../../i18n/en/sequence.ts'
import { useChunkTexts, useT } from '../../i18n/use-t.ts'
import type { SequenceTexts } from '../../scene/timeline/sequence-text.ts'

const TEXTS = import.meta.glob<typeof texts>('../../i18n/*/sequence.ts', { eager: true, import: 'texts' })

export function useSequenceTexts(): SequenceTexts {
  const [chunk, { lang }] = [useChunkTexts(TEXTS), useT()]
  return useMemo(() => ({ ...chunk, lang }), [chunk, lang])
}
