import { expect, test } from 'vitest'

import { remoteRequest, remoteSession } from '../support/remote-session.ts'
import { startSyncWorker } from '../support/sync-worker.ts'
import { defined } from '../../src/base/assert.ts'
import { toBinaryString } from '../../src/base/binary-string.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import { posAtEndOfInstant, type SimMicros } from '../../src/model/position.ts'
import type { PanelQuery } from '../../src/model/panels/panel.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { readSession } from '../../src/node/cli/read-guide.ts'
import { decodeSessionRecording } from '../../src/story/recorded-session.ts'

const SECOND = 1_000_000
/** The password, and the part of its base64 that does not depend on what follows it. */
const PASSWORD = /hunter2|aHVudGVy/

function findPassword(data: unknown): string | undefined {
  const text = JSON.stringify(data, (_, part: unknown) =>
    part instanceof Uint8Array ? toBinaryString(part) : part,
  )
  const at = text.search(PASSWORD)
  return at < 0 ? undefined : text.slice(Math.max(0, at - 200), at + 20)
}

/** Plays the writes to Secrets with every close-up open, and queries the panels after each. */
function expectHidden(recording: Recording): void {
  const writes = recording.inputs.flatMap(({ pos, input }): (readonly [SimMicros, string])[] => {
    const [op] =
      input.kind !== 'client' ? [] : input.request.verb === 'txn' ? input.request.success : [input.request]
    return op?.verb === 'put' && op.value.search(PASSWORD) >= 0 ? [[pos.at, op.key]] : []
  })
  expect(writes).not.toEqual([])
  const worker = startSyncWorker()
  for (const [sentAt, key] of writes) {
    const at = posAtEndOfInstant(sentAt + SECOND / 2)
    const messages = new Set<number>()
    for (const focus of [null, 'wal', 'revisions', 'db'] as const) {
      const reset = worker.move({
        kind: 'load',
        recording,
        at: posAtEndOfInstant(sentAt - 1),
        opened: { member: 'n1', focus },
      })
      const batches = worker.play({ kind: 'watch', playhead: reset.pos, until: at.at, grain: 0 })
      // The page needs the recording to save and share the run, and does not display it.
      expect(findPassword([batches, { ...worker.seek(at), recording: null }])).toBeUndefined()
      for (const { id, type } of batches.flatMap(({ flights }) => flights))
        if (type === 'ClientRequest' || type === 'MsgApp') messages.add(id)
    }
    const keys = { about: 'keys', member: 'n1', prefix: '', read: 0, key } as const
    const ask = (query: PanelQuery) => worker.send({ kind: 'panel', at, query })
    const queries: readonly PanelQuery[] = [
      keys,
      { about: 'leases-and-watchers' },
      { about: 'sequence', since: sentAt - 1, hasHeartbeats: false },
      { about: 'disk', member: 'n1', selected: null },
      ...[...messages].slice(0, 4).map((id) => ({ about: 'message', id }) as const),
    ]
    expect(findPassword(queries.map(ask))).toBeUndefined()
    expect(findPassword(ask({ ...keys, isRaw: true }))).toBeDefined()
  }
}

test('the recorded Secret is in no frame or panel until its raw value is requested', () => {
  expectHidden(decodeSessionRecording(defined(readSession('kubernetes-secrets'), 'the recording exists')))
})

test.each([
  ['with short metadata', 'k8s\0\n\nhunter2'],
  ['stored as JSON', '{"data":{"p":"aHVudGVyMg=="},"kind":"Secret","apiVersion":"v1"}'],
])('a Secret %s is hidden when it is written, watched and read', (_, value) => {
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
  expectHidden(
    remoteSession(requests.map((request, i) => remoteRequest(3 * SECOND + (i * SECOND) / 20, request))),
  )
})
