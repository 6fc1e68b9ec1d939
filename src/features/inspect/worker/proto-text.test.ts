import { expect, test } from 'vitest'

import { encodeUtf8 } from '../../../base/bytes.ts'
import { encodeProto } from '../../../model/pb/wire.ts'
import { formatRawProto } from './proto-text.ts'

test('formatRawProto prints the fields of a message and returns null for other bytes', () => {
  const message = encodeProto((out) => {
    out.record(1, (meta) => void meta.string(1, 'v1').string(2, 'Secret'), {})
    out.record(2, (data) => void data.string(1, 'password').string(2, 'hunter2'), {})
  }, null)
  const text = formatRawProto(message)
  expect(text).toContain('1: "v1"')
  expect(text).toContain('2: "hunter2"')
  expect(formatRawProto(encodeUtf8('\u0003\u0004'))).toBeNull()
})
