import { expect, test } from 'vitest'

import { parseGatewayRequest } from './parse-request.ts'

// Each name's index is its number in the `Compare` message of etcd's rpc.proto.
test.each([
  ['result', ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']],
  ['target', ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE']],
])('the gateway accepts the %s of a txn comparison by name or by number', (field, names) => {
  for (const [number, name] of names.entries()) {
    for (const value of [name, number]) {
      const body = JSON.stringify({ compare: [{ key: 'YQ==', [field]: value }] })
      expect(parseGatewayRequest('kv/txn', body), body).toMatchObject({ compare: [{ [field]: name }] })
    }
  }
})
