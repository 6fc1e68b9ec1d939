import { expect, test } from 'vitest'

import { findEtcdscopeLinks } from './check-links.ts'

test('attributes, inline stories and drills are all recognized as links', () => {
  const found = findEtcdscopeLinks('<etcd-scope scene=bug-stale-read>\n[a](x/#story=AAAA) [b](#drill=3)')
  expect(found.map(({ hash }) => /(scene|story|drill)=[\w-]+/.exec(hash)?.[0])).toEqual([
    'scene=bug-stale-read',
    'story=AAAA',
    'drill=3',
  ])
})
