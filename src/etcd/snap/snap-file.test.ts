import { expect, it } from 'vitest'

import { encodeUtf8 } from '../../base/bytes.ts'
import { id64 } from '../../base/id64.ts'
import type { Snapshot } from '../pb/raftpb.ts'
import { decodeSnapFile, encodeSnapFile, isSnapFileName, snapFileName } from './snap-file.ts'

const SNAPSHOT: Snapshot = {
  data: encodeUtf8('{"Root":{},"CurrentVersion":2}'),
  metadata: {
    confState: { voters: [id64(0xa1)], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
    index: 44,
    term: 2,
  },
}

it('a snapshot file round-trips', () => {
  expect(decodeSnapFile(encodeSnapFile(SNAPSHOT))).toEqual({ ok: true, value: SNAPSHOT })
})

it('a corrupt or empty snapshot file fails with etcd’s error message', () => {
  const bytes = encodeSnapFile(SNAPSHOT)
  bytes[20] = (bytes[20] ?? 0) ^ 1
  expect(decodeSnapFile(bytes)).toEqual({ ok: false, error: 'snap: crc mismatch' })
  expect(decodeSnapFile(new Uint8Array(0))).toEqual({ ok: false, error: 'snap: empty snapshot' })
})

it("a snapshot file's name starts with its term", () => {
  expect(snapFileName(2, 44)).toBe('0000000000000002-000000000000002c.snap')
  expect(isSnapFileName('000000000000002c.snap.db')).toBe(false)
})
