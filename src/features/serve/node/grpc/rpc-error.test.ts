import { expect, it } from 'vitest'

import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import { errorToGrpcCode } from './rpc-error.ts'

it('maps errors to the same gRPC codes as a real etcd', () => {
  // Observed on etcd 3.4.23, with one request per error.
  const expected = {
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
  expect(Object.fromEntries(Object.keys(expected).map((text) => [text, errorToGrpcCode(text)]))).toEqual(
    expected,
  )
})

it('has a gRPC code for every server error, except those explicitly marked Unknown', () => {
  const isUnknown = (text: string): boolean =>
    errorToGrpcCode(text) === 'Unknown' && !text.includes('code = Unknown')
  expect(Object.values(RPC_ERRORS).filter(isUnknown)).toEqual([])
})
