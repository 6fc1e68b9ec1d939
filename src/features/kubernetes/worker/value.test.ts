import { expect, test } from 'vitest'

import { concatBytes, encodeUtf8 } from '../../../base/bytes.ts'
import { parseKubeValue } from './value.ts'
import { encodeProto, type ProtoFieldWriter } from '../../../etcd/pb/wire.ts'

/** Encodes an object as the Kubernetes API server stores it: `k8s\0`, then its type and its raw bytes. */
function stored(apiVersion: string, kind: string, write: (out: ProtoFieldWriter) => void): Uint8Array {
  const unknown = encodeProto((out) => {
    out.record(1, (meta) => void meta.string(1, apiVersion).string(2, kind), {})
    out.record(2, write, {})
  }, null)
  return concatBytes([encodeUtf8('k8s\0'), unknown])
}

const SECRET = stored('v1', 'Secret', (out) => {
  out.record(1, (meta) => void meta.string(1, 'db').string(3, 'prod'), {})
  out.record(2, (data) => void data.string(1, 'password').string(2, 'hunter2'), {})
})

test('reads the type, namespace and name of a Kubernetes object', () => {
  expect(parseKubeValue(SECRET)).toMatchObject({
    kind: 'object',
    apiVersion: 'v1',
    type: 'Secret',
    namespace: 'prod',
    name: 'db',
  })
  expect(
    parseKubeValue(encodeUtf8('{"kind":"Widget","apiVersion":"example.org/v1","metadata":{"name":"w"}}')),
  ).toMatchObject({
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
])('recognizes %s as encrypted', (text, provider, key) => {
  expect(parseKubeValue(encodeUtf8(text))).toEqual({ kind: 'encrypted', provider, key })
})

test.each(['red', '{"a":1}', '{half', 'k8s', ''])('%s is not a Kubernetes value', (text) => {
  expect(parseKubeValue(encodeUtf8(text))).toBeNull()
})
