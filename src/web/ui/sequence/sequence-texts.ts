import { useMemo } from 'react'

import { useT, useTexts } from '../kit/use-t.ts'
import type { SequenceTexts } from '../../../renderer/sequence/sequence-text.ts'
import { sequenceTexts } from '../../../i18n/sequence-texts.ts'

export function useSequenceTexts(): SequenceTexts {
  const [chunk, { lang }] = [useTexts(sequenceTexts), useT()]
  return useMemo(() => ({ ...chunk, lang }), [chunk, lang])
}
