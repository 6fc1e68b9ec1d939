import { test, onTestFinished } from 'vitest'

import * as codecs from '../../src/features/codecs.ts'
import { remoteRequest, remoteSession } from '../support/remote-session.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import { expectSecretHidden } from '../support/hidden-secrets.ts'
import { installCodecs } from '../../src/model/application.ts'

const SECOND = 1_000_000

const PROTOBUF = 'k8s\0\n\nhunter2'
const JSON_TEXT = '{"data":{"p":"aHVudGVyMg=="},"kind":"Secret","apiVersion":"v1"}'

test.each([
  ['with short metadata', PROTOBUF, codecs],
  ['stored as JSON', JSON_TEXT, codecs],
  ['with short metadata and no codec', PROTOBUF, {}],
  ['stored as JSON and with no codec', JSON_TEXT, {}],
])('a Secret %s is hidden when it is written, watched and read', (_, value, registry) => {
  installCodecs(registry)
  onTestFinished(() => installCodecs(codecs))
  const key = '/registry/secrets/a/b'
  const [put, get] = [
    { verb: 'put', key, value, prevKv: true },
    { verb: 'get', key, serializable: false },
  ] as const
  const requests: readonly ClientRequest[] = [
    { verb: 'watch', key, revision: 0, prevKv: true, filters: [], progressNotify: false },
    {
      verb: 'txn',
      compare: [{ target: 'MOD', key, result: 'EQUAL', value: '0' }],
      success: [put],
      failure: [],
    },
    put,
    {
      verb: 'txn',
      compare: [{ target: 'VALUE', key, result: 'NOT_EQUAL', value }],
      success: [],
      failure: [get],
    },
    { ...get, key: '/', span: { kind: 'prefix' } },
    get,
  ]
  expectSecretHidden(
    remoteSession(requests.map((request, i) => remoteRequest(3 * SECOND + (i * SECOND) / 20, request))),
  )
})
