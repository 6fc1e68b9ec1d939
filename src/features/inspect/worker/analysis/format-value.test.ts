import { expect, test } from 'vitest'

import { encodeUtf8 } from '../../../../base/bytes.ts'
import { formatValuePreview, formatFullValue } from './format-value.ts'

const SECRET =
  '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","namespace":"prod"},"data":{"password":"aHVudGVyMg=="}}'

const preview = (key: string, value: string): string =>
  formatValuePreview({ key: encodeUtf8(key), value: encodeUtf8(value) })

test('the contents of a Secret are hidden in the preview and shown only in the full value', () => {
  expect(preview('db', SECRET)).toBe('v1 Secret prod/db')
  expect(preview('/registry/secrets/prod/db', SECRET.slice(0, -1))).toBe('<Secret>')
  expect(formatFullValue(encodeUtf8(SECRET))).toContain('"password": "aHVudGVyMg=="')
})

test('other JSON is shown as JSON, and text as text', () => {
  const widget = '{"apiVersion":"example.org/v1","kind":"Widget","metadata":{"name":"w"}}'
  expect(preview('/registry/example.org/widgets/w', widget)).toBe(widget)
  expect(formatFullValue(encodeUtf8('{"a":[1]}'))).toBe('{\n  "a": [\n    1\n  ]\n}')
  expect(formatFullValue(encodeUtf8('red'))).toBe('red')
})
