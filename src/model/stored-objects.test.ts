import { expect, test } from 'vitest'

import { encodeUtf8 } from '../base/bytes.ts'
import { labelObjectKey, maskObjectOutput, maskObjectValue, maskStoredValue } from './stored-objects.ts'

test.each([
  ['/registry/pods/default/web', 'Pod web', 'Pod default/web'],
  ['/registry/services/specs/prod/db', 'Service db', 'Service prod/db'],
  ['/registry/minions/node-1', 'Node node-1', 'Node node-1'],
  ['/registry/apiregistration.k8s.io/apiservices/v1.', 'APIService v1.', 'APIService v1.'],
])('%s is labeled with its kind', (key, brief, full) => {
  expect([labelObjectKey(key), labelObjectKey(key, 'full')]).toEqual([brief, full])
})

test('an unknown kind falls back to its key and size', () => {
  const key = '/registry/example.org/pods/default/w'
  expect(labelObjectKey(key)).toBe(key)
  expect(maskStoredValue(encodeUtf8(key), encodeUtf8('{"kind":"Pod"}'))).toBe('<14 B>')
})

test('values of other programs are not masked, but a Secret is under any prefix', () => {
  expect(maskObjectValue('/registry/pods/default/web', 'red')).toBe('red')
  expect(maskObjectValue('config', '{"kind":"cat"}')).toBe('{"kind":"cat"}')
  expect(maskObjectOutput('/registry/pods/a\nk8s is fun')).toBe('/registry/pods/a\nk8s is fun')
  expect(maskObjectOutput('/other/secrets/a\n{"kind":"Secret"}')).toBe('/other/secrets/a\n<object>')
})
