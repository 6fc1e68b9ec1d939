import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'

import { ID_NONE } from '../../base/id64.ts'
import { encodeDataDirs } from './parse-data-dirs.ts'

test('the limit of 12 MB counts compressed bytes, not their base64', () => {
  const files = [{ path: 'member/snap/db', bytes: randomBytes(9_600_000) }]
  const members = [{ name: 'n1', id: ID_NONE, membership: 'voter', unstarted: false, files }] as const
  expect(
    encodeDataDirs({ clusterId: ID_NONE, confChangeIndex: 0, forceNewClusterMember: '', members }).ok,
  ).toBe(true)
})
