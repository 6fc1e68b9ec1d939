import { expect, it } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { remainingFailureTolerance, reachableVoters, largestConnectedGroup } from './reachability.ts'
import type { NetworkLinksView, World } from './world.ts'

const names = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)
const cutBetween = (world: World, ...pairs: readonly string[]): World => {
  const cuts: NetworkLinksView['cuts'] = pairs.map((pair) => ({ from: `n${pair[0]}`, to: `n${pair[1]}` }))
  return { ...world, links: { ...world.links, cuts } }
}

it('an even split of four members leaves no majority, although all are running', () => {
  const split = createHealthyTestWorld(4, [
    ['n1', 'n2'],
    ['n3', 'n4'],
  ])
  expect(largestConnectedGroup(names(4), split)).toEqual(['n1', 'n2'])
  expect(remainingFailureTolerance(split)).toBe(-1)
  expect(remainingFailureTolerance(createHealthyTestWorld(4))).toBe(1)
  expect(remainingFailureTolerance(createHealthyTestWorld(5, [['n5'], ['n1', 'n2', 'n3', 'n4']]))).toBe(1)
})

it('a voter that is down, paused or in another cluster does not count', () => {
  const world = createHealthyTestWorld(3)
  const changed = (over: object): World => ({
    ...world,
    members: world.members.map((one) => (one.name === 'n3' ? { ...one, ...over } : one)),
  })
  expect(remainingFailureTolerance(changed({ status: 'down' }))).toBe(0)
  expect(remainingFailureTolerance(changed({ status: 'paused' }))).toBe(0)
  expect(reachableVoters('n1', changed({ clusterId: 'other' }))).toEqual(['n1', 'n2'])
})

it('no failure is tolerated if only one voter can reach the others', () => {
  // n1 is the only member connected to all others.
  const star = cutBetween(createHealthyTestWorld(5), '23', '24', '25', '34', '35', '45')
  expect(largestConnectedGroup(names(5), star)).toHaveLength(5)
  expect(remainingFailureTolerance(star)).toBe(0)
  // A one-way cut is enough to disconnect two members, but a third still reaches both.
  expect(remainingFailureTolerance(cutBetween(createHealthyTestWorld(3), '12'))).toBe(0)
  expect(remainingFailureTolerance(cutBetween(createHealthyTestWorld(5), '12'))).toBe(2)
})
