import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'

import { createSession } from '../session/create-session.ts'
import type { Session } from '../session/session.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { spawnInProcessWorker } from '../../../tests/support/in-process-worker.ts'
import { PUBLIC_API_EVENT_NAMES, createPublicApi } from './js-api.ts'
import type { Etcdscope } from '../../embed/api.d.ts'
import { handlePostMessageRequest, servePostMessageApi, type PostMessageReply } from './post-message.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const MESSAGES = caseCount(400)
const TRUSTED_ORIGIN = 'https://friend.example'
const HUGE = 'x'.repeat(200_000)
const OPTIONS = {
  allow: [TRUSTED_ORIGIN],
  ownOrigin: 'https://example.org',
  blockedReason: () => null,
  events: PUBLIC_API_EVENT_NAMES,
}

/** A fake top-level window that receives the tests' message events. */
const page = new EventTarget() as Window
Object.assign(page, { parent: page })

let session: Session
let api: Etcdscope
let stop: () => void

beforeAll(async () => {
  session = createSession({
    spawn: spawnInProcessWorker,
    recording: DEFAULT_RECORDING,
    at: null,
    view: {},
    play: false,
    pageUrl: 'https://example.org/',
  })
  api = createPublicApi(session)
  await api.ready()
  stop = servePostMessageApi(api, page, OPTIONS)
})
afterAll(() => {
  stop()
  session.dispose()
})

function send(origin: string, data: unknown): Promise<PostMessageReply> {
  return new Promise((resolve) => {
    const source = { postMessage: resolve }
    page.dispatchEvent(Object.assign(new Event('message'), { origin, source, data: structuredClone(data) }))
  })
}

test.each([
  [{ etcdscope: 2, id: 1, call: 'state' }],
  [{ etcdscope: 1, call: 'state' }],
  [{ etcdscope: 1, id: {}, call: 'state' }],
  [{ etcdscope: 1, id: 1, call: 'constructor' }],
  [{ etcdscope: 1, id: 1, call: { toString: null } }],
  [{ etcdscope: 1, id: 1, call: 'on', args: ['step'] }],
  [{ etcdscope: 1, id: 1, call: 'seek', args: 'now' }],
  [{ etcdscope: 1, id: 1, call: 'seek', args: [12] }],
  [{ etcdscope: 1, id: 1, call: 'play', args: ['fast'] }],
  [{ etcdscope: 1, id: 1, call: 'show', args: [{}] }],
  [{ etcdscope: 1, id: 1, call: 'show', args: [{ panel: 'soup' }] }],
])('the malformed message %j gets an error reply and changes nothing', async (message) => {
  const before = api.state()
  expect(await send(TRUSTED_ORIGIN, message)).toHaveProperty('error')
  expect(api.state()).toEqual(before)
})

test('a huge sparse array of arguments is rejected instead of exhausting memory', async () => {
  const args = new Array<unknown>(2 ** 32 - 1)
  expect(await send(TRUSTED_ORIGIN, { etcdscope: 1, id: 1, call: 'state', args })).toHaveProperty('error')
})

test('while private files are open, even a trusted origin gets an error reply', async () => {
  const blockedReason = () => 'private data open'
  const message = { etcdscope: 1, id: 7, call: 'traceHash' }
  expect(await handlePostMessageRequest(api, message, TRUSTED_ORIGIN, { ...OPTIONS, blockedReason })).toEqual(
    {
      etcdscope: 1,
      id: 7,
      error: 'private data open',
    },
  )
})

test('a call that was waiting when private files opened gets an error reply', async () => {
  let reason: string | null = null
  const options = { ...OPTIONS, blockedReason: () => reason }
  const reply = handlePostMessageRequest(
    api,
    { etcdscope: 1, id: 8, call: 'recording' },
    'https://evil.example',
    options,
  )
  reason = 'private data open'
  expect(await reply).toEqual({ etcdscope: 1, id: 8, error: 'private data open' })
})

interface HostileMessage {
  readonly origin: string
  readonly data: Readonly<Record<string, unknown>>
}

const anyValue = fc.anything({
  withBigInt: true,
  withDate: true,
  withMap: true,
  withSet: true,
  withNullPrototype: true,
  withTypedArray: true,
  withSparseArray: true,
})
const garbage = fc.oneof(anyValue, fc.constantFrom(HUGE, '__proto__', { toString: null }, [[[]]]))
const fromTrustedOrigin = (
  data: fc.Arbitrary<Readonly<Record<string, unknown>>>,
): fc.Arbitrary<HostileMessage> =>
  data.map((fields) => ({ origin: TRUSTED_ORIGIN, data: { etcdscope: 1, id: 7, ...fields } }))

const hostile: fc.Arbitrary<HostileMessage> = fc.oneof(
  // Valid privileged calls from untrusted origins, including lookalikes of the trusted one.
  fc.record({
    origin: fc.oneof(
      fc.webUrl(),
      fc.constantFrom(
        '',
        'null',
        'file://',
        `${TRUSTED_ORIGIN}.evil`,
        `${TRUSTED_ORIGIN}:8443`,
        'http://friend.example',
      ),
    ),
    data: fc.constantFrom(
      { etcdscope: 1, id: 7, call: 'act', args: ['crash n1'] },
      { etcdscope: 1, id: 7, call: 'undo' },
      { etcdscope: 1, id: 7, call: 'show', args: [{ theme: 'dark' }] },
      { etcdscope: 1, id: 7, call: 'load', args: [{ seed: 3 }] },
    ),
  }),
  fromTrustedOrigin(fc.record({ etcdscope: garbage, call: fc.constant('pause') })),
  fromTrustedOrigin(
    fc.record({
      id: garbage.filter((id) => typeof id !== 'number' && !(typeof id === 'string' && id.length < 100)),
      call: fc.constant('pause'),
    }),
  ),
  fromTrustedOrigin(
    fc.record({ call: fc.oneof(garbage, fc.constantFrom('constructor', 'toString', 'on', 'version')) }),
  ),
  fromTrustedOrigin(
    fc.record({
      call: fc.constant('state'),
      args: garbage.filter((args) => args !== undefined && args !== null && !Array.isArray(args)),
    }),
  ),
  fromTrustedOrigin(
    fc.record({
      call: fc.constantFrom('seek', 'load', 'act', 'step', 'play', 'show'),
      args: fc.tuple(garbage.filter((value) => typeof value === 'object')),
    }),
  ),
)

test(`${MESSAGES} hostile messages each get a short error reply and change nothing`, async () => {
  const before = api.state()
  await fc.assert(
    fc.property(hostile, async ({ origin, data }) => {
      const reply = await send(origin, data)
      expect(reply).toHaveProperty('error')
      expect(JSON.stringify(reply).length).toBeLessThan(500)
      expect(api.state()).toEqual(before)
    }),
    { numRuns: MESSAGES },
  )
})

test('only 100 calls of a flood are accepted, and later calls succeed again', async () => {
  const calls = Array.from({ length: 2000 }, () =>
    send('https://stranger.example', { etcdscope: 1, id: 7, call: 'seek', args: ['2s'] }),
  )
  const replies = await Promise.all(calls)
  expect(replies.filter((reply) => 'result' in reply)).toHaveLength(100)
  expect(await send('https://stranger.example', { etcdscope: 1, id: 8, call: 'traceHash' })).toEqual({
    etcdscope: 1,
    id: 8,
    result: api.traceHash(),
  })
})

test('any origin may read state and control playback, but only a trusted origin may change the run', async () => {
  const call = (origin: string, name: string, args: unknown[] = []): Promise<PostMessageReply> =>
    send(origin, { etcdscope: 1, id: 7, call: name, args })
  const otherOrigin = 'https://stranger.example'
  expect(await call(otherOrigin, 'seek', ['1s'])).toEqual({ etcdscope: 1, id: 7, result: null })
  expect(await call(otherOrigin, 'traceHash')).toEqual({ etcdscope: 1, id: 7, result: api.traceHash() })
  expect(await call(otherOrigin, 'act', ['crash n1'])).toHaveProperty('error')
  expect(await call('null', 'load', [{ seed: 1 }])).toHaveProperty('error')
  expect(await call(TRUSTED_ORIGIN, 'act', ['crash n1'])).toMatchObject({ result: { exit: 0 } })
  expect(api.recording().inputs.at(-1)).toMatchObject({ input: { kind: 'crash', member: 'n1' } })
})
