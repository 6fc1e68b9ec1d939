import { expect, test } from 'vitest'

import { encodeUtf8 } from '../../../base/bytes.ts'
import { classifyKubeBackground, isKubeResourceKey, describeKubeRevision } from './codec.ts'

/** Protobuf objects are covered by the recordings of a real control plane, in ../tests/drawing/picture.test.ts. */

const KEY = '/registry/example.org/widgets/default/w'

function widget(fields: object, metadata: object = {}): Uint8Array {
  const object = { apiVersion: 'example.org/v1', kind: 'Widget', spec: { size: 1 }, ...fields }
  return encodeUtf8(JSON.stringify({ ...object, metadata: { name: 'w', ...metadata } }))
}

function managedBy(...entries: readonly (readonly [manager: string, time: number])[]): Uint8Array {
  return widget({}, { managedFields: entries.map(([manager, time]) => ({ manager, time })) })
}

function describeUpdate(previous: Uint8Array | null, value: Uint8Array | null) {
  return describeKubeRevision({ key: KEY, value, version: 2, previous })
}

test.for([
  ['spec', widget({ spec: { size: 2 } })],
  ['status', widget({ status: { ready: true } })],
  ['metadata', widget({}, { labels: { a: 'b' } })],
  ['terminating', widget({}, { deletionTimestamp: '2026-01-01T00:00:00Z' })],
  ['deleted', null],
  ['encrypted', encodeUtf8('k8s:enc:aescbc:v1:key1:x')],
  ['unknown', encodeUtf8('k8s\0\u00ff')],
] as const)('recognizes the change "%s"', ([kind, value]) => {
  expect(describeUpdate(widget({}), value)).toMatchObject({ type: 'Widget', change: { kind } })
})

test('does not guess the change or the writer once the previous revision is compacted', () => {
  expect(describeUpdate(null, managedBy(['alice', 1]))).toMatchObject({
    writer: null,
    change: { kind: 'stored' },
  })
})

test.for([
  ['a new manager, who takes fields from another', managedBy(['alice', 2], ['bob', 1], ['eve', 2]), 'eve'],
  ['the only changed entry', managedBy(['alice', 1], ['bob', 2]), 'bob'],
  ['two changed entries', managedBy(['alice', 2], ['bob', 2]), null],
  ['no changed entry', managedBy(['alice', 1], ['bob', 1]), null],
] as const)('the writer, given %s', ([, value, manager]) => {
  expect(describeUpdate(managedBy(['alice', 1], ['bob', 1]), value)?.writer).toBe(manager)
})

test('ignores the keys of other programs', () => {
  expect(describeKubeRevision({ key: 'w', value: widget({}), version: 1, previous: null })).toBeNull()
})

test.for([
  ['/registry/events/default/web.1', 'event'],
  ['/registry/leases/kube-system/kube-scheduler', 'lease'],
  ['/registry/services/specs/default/kubernetes', 'built-in'],
  ['/registry/services/specs/kube-system/kube-dns', 'built-in'],
  ['/registry/clusterroles/system:node', 'built-in'],
  ['compact_rev_key', 'built-in'],
  ['/registry/leases/default/my-lock', null],
  ['/registry/namespaces/prod', null],
  ['/registry/clusterroles/viewer', null],
  ['/registry/pods/default/kube-system', null],
  ['color', null],
] as const)('the background class of %s is %s', ([key, expected]) => {
  expect(classifyKubeBackground(key)).toBe(expected)
})

test('tells whole resources from namespaces and objects', () => {
  const resources = ['pods', 'pods/', 'services/specs/', 'example.org/widgets/']
  const others = ['pods/default/', 'namespaces/prod', 'services/specs/default/web']
  expect([...resources, ...others].filter((path) => isKubeResourceKey(`/registry/${path}`))).toEqual(
    resources,
  )
})
