import { expect, test } from 'vitest'

import type { ClientRequest } from '../../../model/input/client-request.ts'
import { checkCallLimits, type LiveLimits } from './call-limits.ts'

const PUT = { verb: 'put', key: 'a', value: '' } as const
const DEL = { verb: 'del', key: 'a' } as const
const txn = (puts: number): ClientRequest => ({
  verb: 'txn',
  compare: [],
  success: [DEL],
  failure: Array.from({ length: puts }, () => PUT),
})

test.each<[string, ClientRequest, Partial<LiveLimits>, RegExp]>([
  ['the last call that fits', PUT, { openCalls: 1, openBytes: 90, clusterBytes: 999 }, /^accepted/],
  ['one call too many', PUT, { openCalls: 2 }, /too many requests/],
  ['one byte too many', PUT, { openBytes: 91 }, /too many requests/],
  ['512 operations', txn(511), {}, /^accepted/],
  ['513 operations', txn(512), {}, /too many operations/],
  ['a delete in a full cluster', DEL, { clusterBytes: 1000 }, /^accepted/],
  ['a put in a transaction in a full cluster', txn(1), { clusterBytes: 1000 }, /ResourceExhausted/],
])('the limits decide on %s', (_, request, changes, expected) => {
  const used = { openCalls: 0, openBytes: 0, clusterBytes: 0, ...changes }
  const limits = { openCalls: 2, openBytes: 100, clusterBytes: 1000 }
  expect(checkCallLimits(request, 10, used, limits) ?? 'accepted').toMatch(expected)
})
