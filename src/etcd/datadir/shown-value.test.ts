import { expect, test } from 'vitest'

import { utf8 } from '../../base/bytes.ts'
import { shownValue, wholeValue } from './shown-value.ts'

const SECRET =
  '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","namespace":"prod"},"data":{"password":"aHVudGVyMg=="}}'

test('what is in a Secret is shown to who asks for it, and to nobody else', () => {
  expect(shownValue(utf8(SECRET))).toBe('v1 Secret prod/db')
  expect(wholeValue(utf8(SECRET))).toContain('"password": "aHVudGVyMg=="')
})

test('other JSON is JSON, and text is text', () => {
  const widget = '{"apiVersion":"example.org/v1","kind":"Widget","metadata":{"name":"w"}}'
  expect(shownValue(utf8(widget))).toBe(widget)
  expect(wholeValue(utf8('{"a":[1]}'))).toBe('{\n  "a": [\n    1\n  ]\n}')
  expect(wholeValue(utf8('red'))).toBe('red')
})
