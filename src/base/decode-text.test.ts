import { expect, test } from 'vitest'

import { decodeText } from './decode-text.ts'

const TEXT = '# 选举 é 🙂\nput a \uFFFD\n'
const toUtf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16LE', toUtf16(`\uFEFF${TEXT}`)],
  ['UTF-16BE', toUtf16(`\uFEFF${TEXT}`).swap16()],
  ['CRLF', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
  ['CR', Buffer.from(TEXT.replaceAll('\n', '\r'))],
])('%s gives the same text', (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT)
})

test.each([
  ['GBK', Buffer.from('d5c5c8fd', 'hex')],
  ['Windows-1252', Buffer.from('José', 'latin1')],
  ['UTF-16 without a byte order mark', toUtf16('wait 1s')],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex')],
  ['a file that ends inside a character', Buffer.from('选').subarray(0, 2)],
])('%s is rejected', (_, bytes) => {
  expect(decodeText(bytes)).toBeNull()
})
