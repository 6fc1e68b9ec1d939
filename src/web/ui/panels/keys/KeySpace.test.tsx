import { expect, test } from 'vitest'

import type { KeySpaceView } from '../../../../model/panels/keys.ts'
import { renderTexts } from '../../../../../tests/support/static-session.tsx'
import { LeaseList, WatchList } from './KeySpace.tsx'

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

const WATCHER = {
  request: 1,
  member: 'n1',
  what: { key: 'a', revision: 0 },
  state: 'waiting',
  next: 7,
  synced: true,
  compactRevision: 0,
  responseCount: 0,
}

test.each([
  [{}, /^w1 a @n1 synced$/],
  [{ what: { key: 'a', revision: 1, span: { kind: 'prefix' } } }, /a --prefix --rev=1 @n1/],
  [{ next: 8 }, /waiting for 8$/],
  [{ next: 5, synced: false, responseCount: 1 }, /behind: next 5, 2 revisions to go 1 response$/],
  [{ next: null }, /in flight$/],
  [{ state: 'ok' }, /ended$/],
  [{ state: 'ok', compactRevision: 1 }, /canceled: .* compacted$/],
])('at revision 6, a watch with %j reads %s', (changes, text) => {
  const space = { revision: 6, watchers: [{ ...WATCHER, ...changes }] } as unknown as KeySpaceView
  expect(renderTexts(<WatchList space={space} />).join(' ')).toMatch(text)
})
