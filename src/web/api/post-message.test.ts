import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'

import { createSession } from '../session/create-session.ts'
import type { Session } from '../session/session.ts'
import { OPENING } from '../../model/recording/opening.ts'
import { spawnInProcess } from '../../../tests/support/in-process-worker.ts'
import { API_EVENTS, createApi } from './js-api.ts'
import type { Etcdscope } from '../../embed/element/api.d.ts'
import { answer, listenToMessages, type FrameReply } from './post-message.ts'
import { FUZZ_SCALE } from '../../../tests/support/seeds.ts'

const MESSAGES = 400 * FUZZ_SCALE
const FRIEND = 'https://friend.example'
const HUGE = 'x'.repeat(200_000)
const OPTIONS = {
  allow: [FRIEND],
  ownOrigin: 'https://example.org',
  closed: () => null,
  events: API_EVENTS,
}

/** A window without a page around it: messages arrive, and whoever sent one hears the answer. */
const page = new EventTarget() as Window
Object.assign(page, { parent: page })

let session: Session
let api: Etcdscope
let stop: () => void

beforeAll(async () => {
  session = createSession({
    spawn: spawnInProcess,
    recording: OPENING,
    at: null,
    view: {},
    play: false,
    page: 'https://example.org/',
  })
  api = createApi(session)
  await api.ready()
  stop = listenToMessages(api, page, OPTIONS)
})
afterAll(() => {
  stop()
  session.dispose()
})

function send(origin: string, data: unknown): Promise<FrameReply> {
  return new Promise((hear) => {
    const source = { postMessage: hear }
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
  [{ etcdscope: 1, id: 1, call: 'show', args: [{ lens: 'soup' }] }],
])('the malformed %j is answered with an error and changes nothing', async (message) => {
  const before = api.state()
  expect(await send(FRIEND, message)).toHaveProperty('error')
  expect(api.state()).toEqual(before)
})

test('while private files are open nobody is answered, not even who may act', async () => {
  const closed = () => 'private data open'
  const message = { etcdscope: 1, id: 7, call: 'traceHash' }
  expect(await answer(api, message, FRIEND, { ...OPTIONS, closed })).toEqual({
    etcdscope: 1,
    id: 7,
    error: 'private data open',
  })
})

interface Hostile {
  readonly origin: string
  readonly data: Readonly<Record<string, unknown>>
}

const whatever = fc.anything({
  withBigInt: true,
  withDate: true,
  withMap: true,
  withSet: true,
  withNullPrototype: true,
  withTypedArray: true,
  withSparseArray: true,
})
const rubbish = fc.oneof(whatever, fc.constantFrom(HUGE, '__proto__', { toString: null }, [[[]]]))
const fromFriend = (data: fc.Arbitrary<Readonly<Record<string, unknown>>>): fc.Arbitrary<Hostile> =>
  data.map((said) => ({ origin: FRIEND, data: { etcdscope: 1, id: 7, ...said } }))

const hostile: fc.Arbitrary<Hostile> = fc.oneof(
  // What would be taken from a friend, from somebody who only looks like one.
  fc.record({
    origin: fc.oneof(
      fc.webUrl(),
      fc.constantFrom('', 'null', 'file://', `${FRIEND}.evil`, `${FRIEND}:8443`, 'http://friend.example'),
    ),
    data: fc.constantFrom(
      { etcdscope: 1, id: 7, call: 'act', args: ['crash n1'] },
      { etcdscope: 1, id: 7, call: 'undo' },
      { etcdscope: 1, id: 7, call: 'show', args: [{ theme: 'night' }] },
      { etcdscope: 1, id: 7, call: 'load', args: [{ seed: 3 }] },
    ),
  }),
  fromFriend(fc.record({ etcdscope: rubbish, call: fc.constant('pause') })),
  fromFriend(
    fc.record({
      id: rubbish.filter((id) => typeof id !== 'number' && !(typeof id === 'string' && id.length < 100)),
      call: fc.constant('pause'),
    }),
  ),
  fromFriend(
    fc.record({ call: fc.oneof(rubbish, fc.constantFrom('constructor', 'toString', 'on', 'version')) }),
  ),
  fromFriend(
    fc.record({
      call: fc.constant('state'),
      args: rubbish.filter((args) => args !== undefined && args !== null && !Array.isArray(args)),
    }),
  ),
  fromFriend(
    fc.record({
      call: fc.constantFrom('seek', 'load', 'act', 'step', 'play', 'show'),
      args: fc.tuple(rubbish.filter((value) => typeof value === 'object')),
    }),
  ),
)

test(`${MESSAGES} hostile messages are refused, in a few words, and change nothing`, async () => {
  const before = api.state()
  await fc.assert(
    fc.asyncProperty(hostile, async ({ origin, data }) => {
      const reply = await send(origin, data)
      expect(reply).toHaveProperty('error')
      expect(JSON.stringify(reply).length).toBeLessThan(500)
      expect(api.state()).toEqual(before)
    }),
    { numRuns: MESSAGES },
  )
})

test('of a flood of calls a hundred are taken, and whoever asks afterwards is answered', async () => {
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

test('any origin may read and move the eye; only a trusted one may act', async () => {
  const call = (origin: string, name: string, args: unknown[] = []): Promise<FrameReply> =>
    send(origin, { etcdscope: 1, id: 7, call: name, args })
  const stranger = 'https://stranger.example'
  expect(await call(stranger, 'seek', ['1s'])).toEqual({ etcdscope: 1, id: 7, result: null })
  expect(await call(stranger, 'traceHash')).toEqual({ etcdscope: 1, id: 7, result: api.traceHash() })
  expect(await call(stranger, 'act', ['crash n1'])).toHaveProperty('error')
  expect(await call('null', 'load', [{ seed: 1 }])).toHaveProperty('error')
  expect(await call(FRIEND, 'act', ['crash n1'])).toMatchObject({ result: { exit: 0 } })
  expect(api.recording().inputs.at(-1)).toMatchObject({ input: { kind: 'crash', member: 'n1' } })
})
