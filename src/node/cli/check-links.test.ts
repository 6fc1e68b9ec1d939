import { expect, test } from 'vitest'

import { linksIn } from './check-links.ts'

test('whatever names a story is a link', () => {
  const found = linksIn('<etcd-scope bug=stale-read>\n[a](x/#story=AAAA) [b](#drill=3)')
  expect(found.map(({ hash }) => /(scene|story|drill)=[\w-]+/.exec(hash)?.[0])).toEqual([
    'scene=bug-stale-read',
    'story=AAAA',
    'drill=3',
  ])
})
