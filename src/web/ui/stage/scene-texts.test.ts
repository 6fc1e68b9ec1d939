import { expect, test } from 'vitest'

import { LANGS } from '../../../base/lang.ts'
import { getTranslator } from '../../i18n/translator.ts'
import type { WriteOutcome } from '../../../model/claims/claim.ts'
import { estimateTextWidth } from '../../scene/text-width.ts'
import { getStageTexts } from './scene-texts.ts'

const truncated: WriteOutcome = {
  kind: 'came',
  request: 1,
  index: 120,
  term: 2,
  outcome: 'struck',
  revision: 0,
  leader: 'n5',
  leaderTerm: 12,
}

test.each(LANGS)('every write outcome fits in the narrowest client card in %s', (lang) => {
  const words = getStageTexts(getTranslator(lang))
  const all: readonly WriteOutcome[] = [
    truncated,
    { ...truncated, leader: null },
    { ...truncated, outcome: 'committed' },
    { ...truncated, outcome: 'committed', revision: 12345 },
  ]
  for (const line of all.flatMap((came) => words.writeOutcome(came)))
    expect([line, estimateTextWidth(line, 13.5) <= 140 - 2 * 12]).toEqual([line, true])
})
