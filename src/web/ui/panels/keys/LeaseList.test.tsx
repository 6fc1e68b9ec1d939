import { expect, test } from 'vitest'

import type { KeySpaceView } from '../../../../model/panels/keys.ts'
import { renderTexts } from '../../../../../tests/support/static-session.tsx'
import { LeaseList } from './LeaseList.tsx'

test.each([
  [4_900_000, 'abcd', 0, ['2 s of 5 left', 'a, b, c and 1 more']],
  [1_000_000, 'ab', 0, ['0 s of 5 left', 'a, b']],
  [null, '', 1, ['5 s, tracked by the leader', 'no key', 'and 1 more lease']],
])(
  'at 2 s, a lease that expires at %s with the keys "%s" and %i unlisted leases reads %j',
  (expiry, keys, moreLeases, texts) => {
    const leases = [{ id: '1f', ttl: 5, expiry, keys: keys.split(''), keyCount: keys.length }]
    const space = { leases, moreLeases } as unknown as KeySpaceView
    expect(renderTexts(<LeaseList space={space} at={2_000_000} />)).toEqual(['1f', ...texts])
  },
)
