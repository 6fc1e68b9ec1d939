import { expect, test } from 'vitest'

import { remoteRequest, remoteSession, steadyPuts } from '../../../../../tests/support/remote-session.ts'
import { posAtEndOfInstant } from '../../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../../model/recording/recording.ts'
import { SeekableRun } from '../../../../worker/run/seekable-run.ts'
import { MAX_LISTED_REQUESTS, type RemoteRequest } from '../../model/remote-requests.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import { handleRemoteRequests } from '../../worker/request-list.ts'

const SECOND = 1_000_000

function listRequests(recording: Recording, playedSeconds: number): readonly RemoteRequest[] {
  const run = new SeekableRun(recording, [])
  run.moveTo(posAtEndOfInstant(playedSeconds * SECOND))
  return listRequestsAt(run, null)
}

function listRequestsAt(run: SeekableRun, playhead: number | null): readonly RemoteRequest[] {
  for (let queries = 0; queries < 100; queries++) {
    const list = handleRemoteRequests({ kind: 'remote-requests', playhead }, run)
    if (!list.ok) throw new Error('the query failed')
    if (list.value.isComplete) return list.value.requests
  }
  throw new Error('the list is never complete')
}

test('requests are listed newest first, with their results and printable commands', () => {
  const session = remoteSession([
    remoteRequest(3 * SECOND, { verb: 'put', key: 'a\udcff', value: '\0' }),
    remoteRequest(4 * SECOND, { verb: 'get', key: 'a', revision: 9, serializable: false }),
  ])
  expect(listRequests(session, 0)).toMatchObject([
    { command: 'get a --rev=9', state: 'error', error: 'mvcc: required revision is a future revision' },
    { command: 'put a· ·', state: 'ok', client: '@app', member: 'n1' },
  ])
})

test('a client that stops waiting abandons a request, and cancels a stream', () => {
  const interrupt = (request: number): RecordedInput => ({
    pos: { at: 4 * SECOND + request, seq: 0 },
    input: { kind: 'interrupt', client: '@app', request },
  })
  const session = remoteSession([
    remoteRequest(3 * SECOND, {
      verb: 'watch',
      key: 'a',
      revision: 0,
      prevKv: false,
      filters: [],
      progressNotify: false,
    }),
    remoteRequest(4 * SECOND - 1000, { verb: 'put', key: 'a', value: '' }),
    interrupt(1),
    interrupt(2),
  ])
  expect(listRequests(session, 0).map(({ state }) => state)).toEqual(['abandoned', 'canceled'])
})

test('the latest requests of a long session are bounded, and do not depend on how much has been played', () => {
  const session = remoteSession(steadyPuts(20, 20))
  const requests = listRequests(session, 0)
  expect(requests).toHaveLength(MAX_LISTED_REQUESTS)
  for (const seconds of [8, 22]) expect(listRequests(session, seconds)).toEqual(requests)
})

test.for([-1, 0, 1])(
  'the list is complete before the first request, with %i more than it has room for',
  (more) => {
    const count = MAX_LISTED_REQUESTS + more
    const run = new SeekableRun(remoteSession(steadyPuts(20, 20).slice(0, count)), [])
    expect(listRequestsAt(run, 0)).toHaveLength(Math.min(count, MAX_LISTED_REQUESTS))
  },
)

test('every request can be listed by going to its time, and the list stays while one of its own plays', () => {
  const session = remoteSession(steadyPuts(20, 40))
  const run = new SeekableRun(session, [])
  for (const index of [0, 400, 799, 150]) {
    const at = session.inputs[index]?.pos.at ?? 0
    run.moveTo(posAtEndOfInstant(at))
    const requests = listRequestsAt(run, at)
    expect(requests).toHaveLength(MAX_LISTED_REQUESTS)
    expect(requests.find(({ sentAt }) => sentAt === at)?.state).toMatch(/^(ok|listening)$/)
    for (const one of [requests[0], requests.at(-1)])
      expect(listRequestsAt(run, (one?.sentAt ?? 0) - 1)).toEqual(requests)
  }
  expect(listRequestsAt(run, null)).toEqual(listRequests(session, 0))
})

test('Kubernetes’ background is counted, and listed only on request', () => {
  const update = (key: string): ClientRequest => ({
    verb: 'txn',
    compare: [{ target: 'MOD', key, result: 'EQUAL', value: '7' }],
    success: [{ verb: 'put', key, value: 'k8s\0' }],
    failure: [{ verb: 'get', key, serializable: false }],
  })
  const requests: readonly ClientRequest[] = [
    update('/registry/pods/default/web'),
    update('/registry/leases/kube-system/kube-scheduler'),
    { verb: 'get', key: '/registry/pods', limit: 1, serializable: false },
    { verb: 'watch-progress' },
  ]
  const run = new SeekableRun(
    remoteSession(requests.map((one, i) => remoteRequest((3 + i) * SECOND, one))),
    [],
  )
  expect(listRequestsAt(run, null).map(({ command }) => command)).toEqual(['update Pod default/web'])
  expect(
    handleRemoteRequests({ kind: 'remote-requests', playhead: null, showsBackground: true }, run),
  ).toMatchObject({
    value: { background: 3, requests: { length: 4 } },
  })
})
