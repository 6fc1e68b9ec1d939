import { once } from 'node:events'
import { get } from 'node:http'
import { describe, expect, test, type TestContext } from 'vitest'
import { WebSocket, type ClientOptions } from 'ws'

import { defined } from '../../../../base/assert.ts'
import { posAtEndOfInstant } from '../../../../model/position.ts'
import { RecordingPlayer } from '../../../../sim/cluster/player.ts'
import { CLOSE_CODES, type ActionOutcome, type MessageToPage } from '../../model/socket-messages.ts'
import { startPageTestSession, type PageTestSession } from '../page-session.ts'
import { InputLog, INPUT_LOG_LIMITS, type InputLogLimits } from '../../node/page/input-log.ts'
import { MAX_RUNNING_ACTIONS } from '../../node/page/page-actions.ts'
import { MESSAGE_RATE, POLICY_VIOLATION, MAX_MESSAGE_BYTES, MAX_PAGES } from '../../node/page/page-server.ts'
import { until } from '../../../../../tests/support/until.ts'

const MESSAGE_TOO_BIG = 1009

/** Starts a session that ends with the test. It runs in real time, so the tests wait side by side. */
async function start(context: TestContext, limits?: Partial<InputLogLimits>): Promise<PageTestSession> {
  const session = await startPageTestSession(limits)
  context.onTestFinished(() => session.close())
  return session
}

/** Connects as the page does, unless `changes` say otherwise. */
function connect({ url }: PageTestSession, changes: ClientOptions & { token?: string; path?: string } = {}) {
  const { host, origin, hash } = new URL(url)
  const { token = hash.replace('#live=', ''), path = '/live?from=0', ...options } = changes
  const socket = new WebSocket(`ws://${host}${path}`, token === '' ? [] : token, { origin, ...options })
  const messages: MessageToPage[] = []
  socket.on('message', (data: Buffer) => messages.push(JSON.parse(data.toString()) as MessageToPage))
  const opened = once(socket, 'open').then(() => 'open', String)
  const all = <K extends MessageToPage['kind']>(kind: K) =>
    messages.filter((message): message is Extract<MessageToPage, { kind: K }> => message.kind === kind)
  let lastId = 0
  const request = async (action: unknown): Promise<ActionOutcome> => {
    const id = ++lastId
    await opened
    socket.send(JSON.stringify({ id, action }))
    await until(() => all('outcome').some((one) => one.id === id))
    return defined(all('outcome').find((one) => one.id === id)?.outcome, 'the outcome has arrived')
  }
  const closed = new Promise<number>((resolve) => socket.on('close', resolve))
  return { socket, opened, closed, all, request, inputs: () => all('extend').flatMap(({ inputs }) => inputs) }
}

describe.concurrent('access', () => {
  test('the socket needs the token, its own Origin and its own Host', async (context) => {
    const session = await start(context)
    const { port, hash } = new URL(session.url)
    expect(hash).toMatch(/^#live=[\da-f]{32}$/)
    const rebound = `attacker.example:${port}`
    for (const changes of [
      { token: '' },
      { token: 'short' },
      { token: '0'.repeat(32) },
      { origin: 'http://attacker.example' },
      { origin: 'http://127.0.0.1:1' },
      { origin: 'null' },
      { origin: '' },
      { origin: `http://${rebound}`, headers: { host: rebound } },
      { path: '/other?from=0' },
      { path: '/live?from=-1' },
    ])
      expect(await connect(session, changes).opened, JSON.stringify(changes)).toContain('403')
    expect(await connect(session).opened).toBe('open')
    const host = `localhost:${port}`
    expect(await connect(session, { origin: `http://${host}`, headers: { host } }).opened).toBe('open')
  })

  test('files are not served under another host name', async (context) => {
    const { url } = await start(context)
    const headers = { host: `attacker.example:${new URL(url).port}` }
    const status = await new Promise((resolve) =>
      get(url, { headers }, (one) => resolve(one.resume().statusCode)),
    )
    expect(status).toBe(403)
  })

  test('an invalid or oversized message closes the socket, and there is a limit on pages', async (context) => {
    const session = await start(context)
    const unknownGoal = { kind: 'plan', goal: { kind: 'no-such-goal' } }
    for (const [text, code] of [
      ['{', POLICY_VIOLATION],
      ['null', POLICY_VIOLATION],
      [JSON.stringify({ id: 1, action: { kind: 'undo' } }), POLICY_VIOLATION],
      [JSON.stringify({ id: 1, action: unknownGoal }), POLICY_VIOLATION],
      ['x'.repeat(MAX_MESSAGE_BYTES + 1), MESSAGE_TOO_BIG],
    ] as const) {
      const page = connect(session)
      await page.opened
      page.socket.send(text)
      expect(await page.closed).toBe(code)
    }
    const full = await start(context)
    await Promise.all(Array.from({ length: MAX_PAGES }, () => connect(full).opened))
    expect(await connect(full).closed).toBe(CLOSE_CODES.tooManyPages)
  })
})

describe.concurrent('actions', () => {
  test('an input is applied, unless it is invalid or names a remote client', async (context) => {
    const session = await start(context)
    const page = connect(session)
    const act = (input: unknown) => page.request({ kind: 'act', input })
    const put = { kind: 'client', request: { verb: 'put', key: 'a', value: '1' }, to: ['n2'] }
    for (const input of [
      { kind: 'crash', member: 'n9' },
      { kind: 'crash', member: 'n1', extra: true },
      { kind: 'wipe', member: 'n1' },
      { ...put, client: '@test' },
      { kind: 'interrupt', client: '@test', request: 1 },
      null,
    ])
      expect(await act(input), JSON.stringify(input)).toMatchObject({ ok: false })
    const line = { kind: 'line', line: 0, text: 'as @test etcdctl put a 1' }
    expect(await page.request(line)).toMatchObject({ ok: false })
    expect(await act({ kind: 'restart', member: 'n1' })).toMatchObject({ ok: true })
    expect(await act({ kind: 'crash', member: 'n1' })).toMatchObject({ ok: true })
    await until(() => page.inputs().length > 0)
    expect(page.inputs().map(({ input }) => input)).toEqual([{ kind: 'crash', member: 'n1' }])
  })

  test('a flood of actions is refused', async (context) => {
    const page = connect(await start(context))
    const flood = Array.from({ length: 20 * MESSAGE_RATE.burst }, () =>
      page.request({ kind: 'interrupt', line: 0 }),
    )
    expect(await Promise.all(flood)).toContainEqual({
      ok: false,
      error: { why: 'message', text: 'too many actions at once' },
    })
  })

  test('console lines stream their output, can be interrupted, and are limited', async (context) => {
    const session = await start(context)
    const page = connect(session)
    const output = () => page.all('output').findLast(({ line }) => line === 0)
    for (let line = 0; line <= MAX_RUNNING_ACTIONS; line++)
      expect((await page.request({ kind: 'line', line, text: 'watch color' })).ok).toBe(
        line < MAX_RUNNING_ACTIONS,
      )
    await until(() => output()?.isStreaming)
    await session.put('color', 'red')
    await until(() => output()?.stdout === 'PUT\ncolor\nred\n')
    await page.request({ kind: 'interrupt', line: 0 })
    await until(() => output()?.exit !== null)
  })

  test('a plan adds a member and starts it', async (context) => {
    const session = await start(context)
    const page = connect(session)
    await page.request({ kind: 'plan', goal: { kind: 'add-member', learner: false, start: true } })
    await until(() => session.cluster.portState('n4') === 'open')
    await until(() => page.all('extend').at(-1)?.status.endpoints.length === 4)
  })
})

describe.concurrent('the log', () => {
  test('a late page and a resumed page replay to the same hash, even if they read slowly', async (context) => {
    const session = await start(context)
    const slow = connect(session)
    await slow.opened
    slow.socket.pause()
    for (let i = 0; i < 8; i++) await session.put(`key\udcff${i}`, 'v'.repeat(1_000_000))
    const late = connect(session)
    slow.socket.resume()
    for (const page of [slow, late]) {
      await until(() => page.inputs().length === 8 && page.all('extend').at(-1)?.hash)
      const { recording } = defined(page.all('start')[0], 'the first message is the start')
      const last = defined(page.all('extend').at(-1), 'there is an extension')
      const player = RecordingPlayer.start({ ...recording, inputs: page.inputs() })
      player.runTo(posAtEndOfInstant(last.until))
      expect(player.sim.hash()).toBe(last.hash)
    }
    await session.put('last', '1')
    const resumed = connect(session, { path: '/live?from=8' })
    await until(() => resumed.inputs().length > 0)
    expect(resumed.inputs()).toMatchObject([{ input: { request: { key: 'last' } } }])
    await session.close()
    expect(await resumed.closed).toBe(CLOSE_CODES.ended)
  })

  test('beyond its limits, open pages keep following, new ones are refused, and the terminal says so once', async (context) => {
    const session = await start(context, { inputs: 2 })
    const page = connect(session)
    await page.opened
    for (let i = 0; i < 5; i++) await session.put('a', String(i))
    await until(() => page.inputs().length === 5)
    expect(page.all('extend').at(-1)?.status.isTooLong).toBe(true)
    expect(await connect(session).closed).toBe(CLOSE_CODES.tooLong)
    expect(session.notices.filter((text) => text.includes('too long'))).toHaveLength(1)
  })

  test.each([{ inputs: 10 }, { actions: 10 }, { bytes: 1000 }, { micros: 10 }])(
    'over %o, only the tail is kept',
    (limit) => {
      const log = new InputLog({ ...INPUT_LOG_LIMITS, tailBytes: 500, ...limit })
      for (let at = 1; at <= 100; at++) {
        log.append({ pos: { at, seq: 0 }, input: { kind: 'heal' } })
        log.seal({ at, hash: 'h' })
        if (at === 5) expect([log.isTooLong, log.read(0)?.next]).toEqual([false, 5])
      }
      expect([log.isTooLong, log.read(0), log.read(80), log.read(101)]).toEqual([true, null, null, null])
      expect(log.read(95)).toMatchObject({ next: 100, until: 100, hash: 'h' })
    },
  )
})
