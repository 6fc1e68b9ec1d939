import { expect, test } from 'vitest'

import { revisionHeader } from '../../model/pb/rpcpb.ts'
import type { WatchRequest } from '../../model/input/client-request.ts'
import { emptyWatchResponse } from '../../etcd/server/rpc/watch.ts'
import { formatReply } from './reply-text.ts'

const WATCH: WatchRequest = {
  verb: 'watch',
  key: 'a',
  revision: 2,
  prevKv: false,
  filters: [],
  progressNotify: false,
}

test('a watch canceled by compaction ends with etcdctl’s error message', () => {
  const response = emptyWatchResponse(revisionHeader(5))
  expect(formatReply(WATCH, response)).toBe('')
  expect(formatReply(WATCH, { ...response, canceled: true, compactRevision: 4 })).toBe(
    'watch was canceled (etcdserver: mvcc: required revision has been compacted)',
  )
  expect(formatReply(WATCH, { ...response, canceled: true, cancelReason: 'why not' })).toBe(
    'watch was canceled (why not)',
  )
})
