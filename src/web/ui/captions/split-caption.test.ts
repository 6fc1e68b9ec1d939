import { expect, test } from 'vitest'

import { b, p, partsToPlainText } from '../../../i18n/text-part.ts'
import { splitCaption } from './split-caption.ts'

test.each([
  ['n1 won.', ' It leads.', p`${b`n1 won.`} It leads.`],
  ['n1 won:', ' it leads.', p`${b`n1 won`}: it leads.`],
  ['n1 won the vote.', '', p`${b`n1 won`} the vote.`],
  ['n1 won.', '', b`n1 won.`],
  ['Now n1 leads.', '', p`Now ${b`n1`} leads.`],
])('the headline "%s" is followed by "%s"', (first, second, parts) => {
  const { headline, detail } = splitCaption(parts)
  expect([headline, detail].map(partsToPlainText)).toEqual([first, second])
})
