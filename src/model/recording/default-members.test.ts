import { expect, it } from 'vitest'

import { initialMemberUrls, newMemberPeerUrl, nextMemberName } from './default-members.ts'

it('default URLs are valid and distinct', () => {
  const urls = Array.from({ length: 16 }, (_, i) => Object.values(initialMemberUrls(i + 1))).flat(2)
  for (const name of ['ann', 'bob', 'n4', 'n99', 'n101', 'n4']) urls.push(newMemberPeerUrl(name, urls))
  expect(urls.filter((url) => !URL.canParse(url))).toEqual([])
  expect(new Set(urls).size).toBe(urls.length)
})

it('the next member name has never been used', () => {
  expect(nextMemberName(['n1', 'n3'])).toBe('n4')
})
