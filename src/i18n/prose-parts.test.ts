import { expect, test } from 'vitest'

import { proseToTextParts } from './prose-parts.ts'

test.each(['leader', 'constructor'])('the placeholder {%s} stays in braces if it has no value', (text) => {
  const parts = proseToTextParts([{ kind: 'placeholder', text, strong: false, href: null }], {}, 'en')
  expect(parts).toMatchObject([{ text: `{${text}}` }])
})
