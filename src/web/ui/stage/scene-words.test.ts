import { expect, test } from 'vitest'

import { LANGS } from '../../i18n/catalogue.ts'
import { texts } from '../../i18n/texts.ts'
import type { WriteCame } from '../../../model/claims/claim.ts'
import { textWidth } from '../../scene/text-width.ts'
import { sceneTexts } from './scene-words.ts'

const struck: WriteCame = {
  kind: 'came',
  request: 1,
  index: 120,
  term: 2,
  came: 'struck',
  revision: 0,
  leader: 'n5',
  leaderTerm: 12,
}

test.each(LANGS)('what became of a write fits into the narrowest card in %s', (lang) => {
  const words = sceneTexts(texts(lang))
  const all: readonly WriteCame[] = [
    struck,
    { ...struck, leader: null },
    { ...struck, came: 'committed' },
    { ...struck, came: 'committed', revision: 12345 },
  ]
  for (const line of all.flatMap((came) => words.fate(came)))
    expect([line, textWidth(line, 13.5) <= 140 - 2 * 12]).toEqual([line, true])
})
