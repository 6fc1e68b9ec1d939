import { expect, test } from 'vitest'

import { createSimClient, clientWithRequest, type SimClient, type SimRequest } from './client-state.ts'

function request(number: number, isForeground: boolean, state: SimRequest['state']): SimRequest {
  return { request: number, isForeground, state } as SimRequest
}

function retainedAfter(requests: readonly SimRequest[]): readonly number[] {
  return requests
    .reduce<SimClient>(clientWithRequest, createSimClient('c1'))
    .requests.map((one) => one.request)
}

test('old finished requests are evicted, while pending ones are kept regardless of age', () => {
  const ended = [1, 2, 3, 4, 5, 6, 7, 8].map((number) => request(number, false, 'ok'))
  expect(retainedAfter([request(0, false, 'waiting'), ...ended])).toEqual([0, 3, 4, 5, 6, 7, 8])
})

test('a user request that finishes after many later ones is kept, so that its command can read the response', () => {
  const later = [2, 3, 4, 5, 6, 7, 8].map((number) => request(number, true, 'ok'))
  expect(retainedAfter([request(1, true, 'waiting'), ...later, request(1, true, 'ok')])).toContain(1)
})

test('a finished user request is not evicted by later workload requests', () => {
  const busy = Array.from({ length: 20 }, (_, i) => request(i + 2, false, 'ok'))
  expect(retainedAfter([request(1, true, 'timeout'), ...busy])).toContain(1)
})
