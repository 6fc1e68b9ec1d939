import { expect, test } from 'vitest'

import type { Lang } from '../../src/base/lang.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { type ActivityRow, listActivityRows, listStretchRequests } from '../../src/model/activities/rows.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { RecordedInput } from '../../src/model/recording/recording.ts'
import { createView } from '../../src/model/view.ts'
import { describeRemoteRequest, describeRow, type RowText } from '../../src/web/ui/activities/row-text.ts'
import { inputAt, remoteRequest, remoteSession, steadyPuts } from '../support/remote-session.ts'
import { startSyncWorker } from '../support/sync-worker.ts'

const SECOND = 1_000_000
const put = (key: string): ClientRequest => ({ verb: 'put', key, value: '1' })
const FUTURE_GET: ClientRequest = { verb: 'get', key: 'a', revision: 99_999, serializable: false }
const WATCH: ClientRequest = {
  verb: 'watch',
  key: 'a',
  revision: 0,
  prevKv: false,
  filters: [],
  progressNotify: false,
}

/** Returns the requests that `@app` sends from the third second on, `gap` seconds apart. */
const sendEach = (gap: number, requests: readonly ClientRequest[]) =>
  requests.map((one, i) => remoteRequest((3 + i * gap) * SECOND, one))

const formatText = ({ title, result, reason }: RowText): string =>
  [partsToPlainText(title), result, reason].filter(Boolean).join(' | ')

/** Returns the rows of a session's requests after `seconds`, and the words of each and of each stretch's lines. */
function list(inputs: readonly RecordedInput[], seconds: number, lang: Lang = 'en') {
  const worker = startSyncWorker()
  const at = posAtEndOfInstant(seconds * SECOND)
  const { activities, world } = worker.move({ kind: 'load', recording: remoteSession(inputs), at })
  const context = { lang, stage: createView('cluster'), world, at: at.at }
  const rows = listActivityRows(activities.milestones, activities.tallies).filter(
    ({ kind }) => kind === 'request',
  )
  const describeLines = ({ stretch }: ActivityRow) =>
    stretch &&
    listStretchRequests(stretch).map((one) => formatText(describeRemoteRequest(one, context, false)))
  const heads = rows.map((row) => formatText(describeRow(row, context)))
  return { worker, activities, rows, heads, lines: rows.map(describeLines) }
}

test('an isolated request has a row, with its result or etcd’s error and a printable command', () => {
  const inputs = sendEach(2.5, [{ verb: 'put', key: 'a\udcff', value: '\0' }, FUTURE_GET, WATCH])
  expect(list(inputs, 9).heads).toEqual([
    'put a· · · @app → n1 | Saved as rev 2',
    'get a --rev=99999 · @app → n1 | Refused | mvcc: required revision is a future revision',
    'watch a · @app → n1 | Listening',
  ])
})

test('quick requests share a row, and a lone one reads like any other', () => {
  expect(list(sendEach(0.5, [put('a'), put('b')]), 4).heads[1]).toBe('put b 1 · @app → n1 | Saved as rev 3')
  const inputs = sendEach(0.5, [put('a'), put('b'), FUTURE_GET])
  const { heads, lines } = list(inputs, 5)
  expect(heads[1]).toBe('2 requests · @app | 1 failed')
  expect(lines[1]).toEqual(['put b 1 → n1 | Saved as rev 3', expect.stringContaining('Refused')])
  expect(list(inputs, 5, 'zh').heads[1]).toBe('2 个请求 · @app | 1 个失败')
})

test('a client that stops waiting has given up a request, but a stream that it closes has not failed', () => {
  const interrupts = [2, 3].map((request) =>
    inputAt(4 * SECOND + 2 * request, { kind: 'interrupt', client: '@app', request }),
  )
  const { heads, lines } = list(
    [...sendEach(0.2, [put('a'), WATCH]), remoteRequest(4 * SECOND - 1000, put('b')), ...interrupts],
    5,
  )
  expect(heads[1]).toBe('2 requests · @app | 1 failed')
  expect(lines[1]).toEqual(['watch a → n1 | Ended', 'put b 1 → n1 | Client gave up'])
})

test('under heavy load the counts are exact, and the listed requests are bounded but include the failure', () => {
  const inputs = [...steadyPuts(4, 240).slice(1), remoteRequest(6.5 * SECOND + 100, FUTURE_GET)]
  const { activities, heads, lines } = list(inputs, 9)
  expect(heads).toEqual([
    expect.stringContaining('Saved as rev 2'),
    `${inputs.length - 1} requests · @app | 1 failed`,
  ])
  expect(activities.tallies?.length).toBeLessThan(20)
  expect(lines[1]?.length).toBeLessThan(400 + 5 * 6)
  expect(lines[1]?.filter((line) => !line.includes('Saved'))).toEqual([expect.stringContaining('Refused')])
})

test('a pause, an action or the end of a minute starts a new row', () => {
  const send = (seconds: number) => remoteRequest(seconds * SECOND, put('a'))
  const count = (inputs: readonly RecordedInput[], seconds: number) =>
    list(inputs, seconds).heads.map((head) => Number.parseInt(head) || 1)
  expect(count([3, 4, 5, 8, 9, 10].map(send), 11)).toEqual([1, 2, 1, 2])
  const crash = inputAt(5.5 * SECOND, { kind: 'crash', member: 'n2' })
  expect(count([...[3, 4, 5, 6, 7].map(send), crash], 8)).toEqual([1, 2, 2])
  expect(
    count(
      Array.from({ length: 65 }, (_, i) => send(3 + i)),
      70,
    ),
  ).toEqual([1, 60, 4])
})

test('the last requests are counted even if every member has crashed', () => {
  const crashes = ['n1', 'n2', 'n3'].map((member) => inputAt(3.015 * SECOND, { kind: 'crash', member }))
  const puts = Array.from({ length: 21 }, (_, i) => put(`k${i}`))
  expect(list([...sendEach(0.0001, puts), ...crashes], 9).heads[1]).toBe('20 requests · @app | 20 failed')
})

test('Kubernetes’ background and keep-alives have one row, apart from the other requests', () => {
  const update = (key: string): ClientRequest => ({
    verb: 'txn',
    compare: [{ target: 'MOD', key, result: 'EQUAL', value: '7' }],
    success: [{ verb: 'put', key, value: 'k8s\0' }],
    failure: [{ verb: 'get', key, serializable: false }],
  })
  const requests: readonly ClientRequest[] = [
    update('/registry/pods/default/web-5f876cbdc4-429v2'),
    update('/registry/leases/kube-system/kube-scheduler'),
    { verb: 'get', key: '/registry/pods', limit: 1, serializable: false },
    { verb: 'watch-progress' },
    { verb: 'lease-keep-alive', id: '1', once: true },
  ]
  for (const gap of [1, 2.5]) {
    const { heads, lines } = list(sendEach(gap, requests), 15)
    expect(heads).toEqual([
      expect.stringMatching(/^update Pod default\/web-5f876cbdc4-429v2 · @app/),
      expect.stringMatching(/^4 background requests · @app/),
    ])
    expect(lines[1]).toHaveLength(4)
  }
})

test('a picked request gets its milestones inside its stretch, and adds no row', () => {
  const { worker, rows } = list(steadyPuts(2, 50), 7)
  const { request, sentAt, doneAt } = listStretchRequests(rows[1]!.stretch!)[40]!.view
  const { activities } = worker.move({ kind: 'pick-request', span: { request, sentAt, endsAt: doneAt! } })
  const after = listActivityRows(activities.milestones, activities.tallies).filter(
    ({ kind }) => kind === 'request',
  )
  expect(after.map(({ id }) => id)).toEqual(rows.map(({ id }) => id))
  expect(after[1]?.stretch?.parts).toMatchObject([
    { requests: [{ decided: { view: { request, state: 'ok' } } }] },
  ])
})
