import { expect, test } from 'vitest'

import { describeUnsupportedSyntax } from './unsupported-syntax.ts'

test.each(['；', '＜', '＞'])('the error for %s advises quotes, since its ASCII form is refused too', (c) => {
  expect(describeUnsupportedSyntax(`put a 你好${c}世界`, 8, false)).toBe(
    `"${c}" is a full-width character: put the text that contains it in straight quotes`,
  )
})
