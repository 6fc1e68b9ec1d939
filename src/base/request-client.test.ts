import { expect, expectTypeOf, test, vi } from 'vitest'

import { RequestClient } from './request-client.ts'
import { err, ok, type Result } from './result.ts'

interface Requests {
  count: { request: { text: string }; response: number }
  name: { request: object; response: string }
}

function createClient(): RequestClient<Requests, string> {
  const client = new RequestClient<Requests, string>('disconnected')
  client.connect({ postMessage: () => undefined })
  return client
}

test('responses are matched by ID and typed by the kind of the request', async () => {
  const client = createClient()
  const count = client.request({ kind: 'count', text: 'abc' })
  const name = client.request({ kind: 'name' })
  expectTypeOf(count).toEqualTypeOf<Promise<Result<number>>>()
  client.receive({ kind: 'failed', id: 2, error: 'unnamed' })
  client.receive({ kind: 'done', id: 1, response: 3 })
  expect([await count, await name]).toEqual([ok(3), err('unnamed')])
})

test('disconnecting fails pending and later requests', async () => {
  const client = createClient()
  const pending = client.request({ kind: 'name' })
  client.disconnect('crashed')
  expect(await pending).toEqual(err('crashed'))
  expect(await client.request({ kind: 'name' })).toEqual(err('disconnected'))
})

test('a new port receives only the pending requests', () => {
  const client = createClient()
  void client.request({ kind: 'count', text: '' })
  void client.request({ kind: 'name' })
  client.receive({ kind: 'done', id: 1, response: 0 })
  const postMessage = vi.fn<(message: unknown) => void>()
  client.connect({ postMessage })
  expect(postMessage.mock.calls).toEqual([[{ kind: 'request', id: 2, request: { kind: 'name' } }]])
})
