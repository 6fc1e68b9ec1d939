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

it.each([
  ['cp-1,cp-2,cp-3', 'cp-4', '10.0.0.4'],
  ['cp-3,cp-1,cp-2', 'cp-4', '10.0.0.4'],
  ['etcd-0,etcd-1,etcd-2', 'etcd-3', '10.0.0.3'],
  ['node08,node09', 'node10', '10.0.0.10'],
  ['etcd-a,etcd-b,etcd-c', 'etcd-d', '10.0.0.101'],
  ['us-east-1a,us-east-1b', 'us-east-1c', '10.0.0.101'],
  ['k8s-1.dc2.example', 'k8s-2.dc2.example', '10.0.0.2'],
  ['ip-10-0-11-7.ec2.internal,ip-10-0-12-34.ec2.internal', 'ip-10-0-12-35.ec2.internal', '10.0.12.35'],
  ['alice,bob', 'member-3', '10.0.0.3'],
  ['alice,bob,member-3', 'member-4', '10.0.0.4'],
])('%s is followed by %s at %s', (used, name, host) => {
  expect(nextMemberName(used.split(','))).toBe(name)
  expect(newMemberPeerUrl(name, [])).toBe(`http://${host}:2380`)
})
