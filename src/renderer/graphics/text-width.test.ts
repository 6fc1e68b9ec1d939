import { expect, test } from 'vitest'

import { wrapText } from './text-width.ts'

test.each([
  ['abcdef', 1, ['abcdef']],
  ['abcdefg', 1, ['abcde…']],
  ['put key value', 3, ['put', 'key', 'value']],
  ['put key value', 2, ['put', 'key v…']],
  ['一二三四', 1, ['一二三…']],
])('in six monospace columns and with "%s", %i lines hold %j', (text, maxLines, lines) => {
  expect(wrapText(text, 37, 10, maxLines, true)).toEqual(lines)
})
