import { expect, it } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { summarizeCluster } from './cluster-status.ts'
import { reachableVoters } from './reachability.ts'
import { findTolerance } from './tolerance.ts'
import type { NetworkLinksView, World } from './world.ts'

const countTolerance = (world: World): number => findTolerance(summarizeCluster(world), world).count
const cutBetween = (world: World, ...pairs: readonly string[]): World => {
  const cuts: NetworkLinksView['cuts'] = pairs.map((pair) => ({ from: `n${pair[0]}`, to: `n${pair[1]}` }))
  return { ...world, links: { ...world.links, cuts } }
}

it('an even split of four members leaves no majority, although all are running', () => {
  const split = createHealthyTestWorld(4, [
    ['n1', 'n2'],
    ['n3', 'n4'],
  ])
  expect(countTolerance(split)).toBe(-1)
  expect(countTolerance(createHealthyTestWorld(4))).toBe(1)
  expect(countTolerance(createHealthyTestWorld(5, [['n5'], ['n1', 'n2', 'n3', 'n4']]))).toBe(1)
})

it('a voter that is down, paused or in another cluster does not count', () => {
  const world = createHealthyTestWorld(3)
  const changed = (over: object): World => ({
    ...world,
    members: world.members.map((one) => (one.name === 'n3' ? { ...one, ...over } : one)),
  })
  expect(countTolerance(changed({ status: 'down' }))).toBe(0)
  expect(countTolerance(changed({ status: 'paused' }))).toBe(0)
  expect(reachableVoters('n1', changed({ clusterId: 'other' }))).toEqual(['n1', 'n2'])
})

it('no failure is tolerated if only one voter can reach the others', () => {
  // n1 is the only member connected to all others.
  const star = cutBetween(createHealthyTestWorld(5), '23', '24', '25', '34', '35', '45')
  expect(findTolerance(summarizeCluster(star), star)).toEqual({ count: 0, isLimitedByCuts: true })
  // A one-way cut is enough to disconnect two members, but a third still reaches both.
  expect(countTolerance(cutBetween(createHealthyTestWorld(3), '12'))).toBe(0)
  expect(countTolerance(cutBetween(createHealthyTestWorld(5), '12'))).toBe(2)
})
