import { expect, test } from 'vitest'

import { abbreviateNames, createNameShortener } from './short-names.ts'

test.each([
  ['etcd-0 etcd-1', 'etcd-0 etcd-1'],
  ['cp-1.example.com cp-2.example.com', 'cp-1 cp-2'],
  ['control-plane-1 control-plane-2', 'plane-1 plane-2'],
  ['kubernetesmaster1 kubernetesmaster2', '…1 …2'],
  ['ip-10-0-12-34.ec2.internal', '12-34'],
  ['ip-10-0-12-34.ec2.internal ip-10-0-13-34.ec2.internal bob', '12-34 13-34 bob'],
  ['192.168.100.11 192.168.100.12', '100.11 100.12'],
  ['etcd.paris.example.com etcd.frankfurt.example.com', 'paris frankfurt'],
  ['prod-control-plane-x7k2p prod-control-plane-9fzqm', 'x7k2p 9fzqm'],
  ['kind-control-plane kind-control-plane2 kind-control-plane3', 'plane plane2 plane3'],
  ['cp-1 cp-1.example.com', 'cp-1 cp-1.exam…'],
  ['constantinople alexandria', 'constanti… alexandria'],
])('%s is shortened to %s', (names, labels) => {
  expect(createNameShortener(names.split(' '))(`With ${names}.`)).toBe(`With ${labels}.`)
})

test.each([
  [7, 'fra-1 fra-2 ams-1'],
  [2, 'f1 f2 a1'],
])('names that are numbered per site keep their site in %i characters', (length, expected) => {
  const labels = abbreviateNames(
    ['fra-etcd-1', 'fra-etcd-2', 'ams-etcd-1'],
    (label) => label.length <= length,
  )
  expect([...labels.values()].join(' ')).toBe(expected)
})

test.each([
  ['eu-west-1a us-east-1a', 'eu-1a us-1a', 'e1a u1a'],
  ['eu-west-1a eu-west-1b us-east-1a', 'eu-1a eu-1b us-1a', 'e1a e1b u1a'],
  ['eu-west-1a eu-west-1b us-east-1c', 'eu-1a eu-1b us-1c', 'e1a e1b u1c'],
])('members in the zones %s keep their region', (zones, ...expected) => {
  const names = zones.split(' ').map((zone) => `etcd-prod-${zone}`)
  const short = names.map(createNameShortener(names))
  const label = (length: number) =>
    [...abbreviateNames(short, (one) => one.length <= length).values()].join(' ')
  expect([label(6), label(2)]).toEqual(expected)
})
