import { expect, test } from 'vitest'

import { concatBytes, utf8 } from '../../base/bytes.ts'
import { kubeValue } from './kubernetes.ts'
import { protoText } from './proto-text.ts'
import { encode, type FieldWriter } from './wire.ts'

/** As the API server writes it: `k8s\0`, then the type and the object's own bytes. */
function stored(apiVersion: string, kind: string, write: (out: FieldWriter) => void): Uint8Array {
  const unknown = encode((out) => {
    out.record(1, (meta) => void meta.string(1, apiVersion).string(2, kind), {})
    out.record(2, write, {})
  }, null)
  return concatBytes([utf8('k8s\0'), unknown])
}

const SECRET = stored('v1', 'Secret', (out) => {
  out.record(1, (meta) => void meta.string(1, 'db').string(3, 'prod'), {})
  out.record(2, (data) => void data.string(1, 'password').string(2, 'hunter2'), {})
})

test('an object of Kubernetes says what and whose it is', () => {
  expect(kubeValue(SECRET)).toEqual({
    kind: 'object',
    apiVersion: 'v1',
    type: 'Secret',
    namespace: 'prod',
    name: 'db',
  })
  expect(kubeValue(utf8('{"kind":"Widget","apiVersion":"example.org/v1","metadata":{"name":"w"}}'))).toEqual({
    kind: 'object',
    apiVersion: 'example.org/v1',
    type: 'Widget',
    namespace: '',
    name: 'w',
  })
})

test.each([
  ['k8s:enc:aescbc:v1:key1:…', 'aescbc', 'key1'],
  ['k8s:enc:secretbox:v1:2026:…', 'secretbox', '2026'],
  ['k8s:enc:kms:v2:vault:…', 'kms', 'vault'],
])('%s is encrypted', (text, provider, key) => {
  expect(kubeValue(utf8(text))).toEqual({ kind: 'encrypted', provider, key })
})

test.each(['red', '{"a":1}', '{half', 'k8s', ''])('%s is no value of Kubernetes', (text) => {
  expect(kubeValue(utf8(text))).toBeNull()
})

test('whoever asks sees the fields of a message', () => {
  const text = protoText(SECRET.subarray(4))
  expect(text).toContain('1: "v1"')
  expect(text).toContain('2: "hunter2"')
  expect(protoText(utf8('\u0003\u0004'))).toBeNull()
})
