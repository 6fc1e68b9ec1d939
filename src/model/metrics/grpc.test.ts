import { expect, it } from 'vitest'

import { ERRORS } from '../../etcd/server/rpc/errors.ts'
import { codeOf } from './grpc.ts'

it('gives an error the code under which a real etcd counts it', () => {
  // Asked of a 3.4.23, one request each.
  const asked = {
    'etcdserver: mvcc: required revision is a future revision': 'OutOfRange',
    'etcdserver: mvcc: required revision has been compacted': 'OutOfRange',
    'etcdserver: mvcc: database space exceeded': 'ResourceExhausted',
    'etcdserver: requested lease not found': 'NotFound',
    'etcdserver: member not found': 'NotFound',
    'etcdserver: unhealthy cluster': 'Unavailable',
    'etcdserver: request timed out': 'Unavailable',
    'etcdserver: key not found': 'InvalidArgument',
    'rpc error: code = Unknown desc = context deadline exceeded': 'Unknown',
  }
  expect(Object.fromEntries(Object.keys(asked).map((text) => [text, codeOf(text)]))).toEqual(asked)
})

it('knows a code for everything that the server refuses with, unless that says itself that it has none', () => {
  const isUnknown = (text: string): boolean => codeOf(text) === 'Unknown' && !text.includes('code = Unknown')
  expect(Object.values(ERRORS).filter(isUnknown)).toEqual([])
})
