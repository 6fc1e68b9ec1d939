import { expect, test } from 'vitest'

import * as pb from './schema.ts'

test('a repeated field fails to decode with more than its maximum of values', () => {
  const schema = pb.message<{ names: readonly string[] }>({ names: pb.repeated(1, 'names', pb.string, 2) })
  const decode = (...names: string[]) => schema.decode(schema.encode({ names }))
  expect(decode('a', 'b')).toEqual({ ok: true, value: { names: ['a', 'b'] } })
  expect(decode('a', 'b', 'c')).toEqual({ ok: false, error: 'proto: too many values of field 1' })
})
