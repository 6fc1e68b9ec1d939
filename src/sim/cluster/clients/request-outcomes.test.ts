import { expect, test } from 'vitest'

import { revisionOnlyResponseHeader } from '../../../etcd/pb/rpcpb.ts'
import type { WatchRequest } from '../../../model/input/client-request.ts'
import { emptyWatchResponse } from '../../../etcd/server/rpc/watch.ts'
import { formatReplyAsEtcdctl } from './request-outcomes.ts'

const WATCH: WatchRequest = {
  verb: 'watch',
  key: 'a',
  revision: 2,
  prevKv: false,
  filters: [],
  progressNotify: false,
}

test('a watch canceled by compaction ends with etcdctl’s error message', () => {
  const response = emptyWatchResponse(revisionOnlyResponseHeader(5))
  expect(formatReplyAsEtcdctl(WATCH, response)).toBe('')
  expect(formatReplyAsEtcdctl(WATCH, { ...response, canceled: true, compactRevision: 4 })).toBe(
    'watch was canceled (etcdserver: mvcc: required revision has been compacted)',
  )
  expect(formatReplyAsEtcdctl(WATCH, { ...response, canceled: true, cancelReason: 'why not' })).toBe(
    'watch was canceled (why not)',
  )
})
