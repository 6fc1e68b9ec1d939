import { expect, it } from 'vitest'

import { calmWorld } from '../../../../tests/support/worlds.ts'
import { canLose, reachedBy, together } from './reach.ts'
import type { LinksView, World } from './world.ts'

const names = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)
const cutBetween = (world: World, ...pairs: readonly string[]): World => {
  const cuts: LinksView['cuts'] = pairs.map((pair) => ({ from: `n${pair[0]}`, to: `n${pair[1]}` }))
  return { ...world, links: { ...world.links, cuts } }
}

it('a wall through the middle of four leaves no majority, though all of them run', () => {
  const split = calmWorld(4, [
    ['n1', 'n2'],
    ['n3', 'n4'],
  ])
  expect(together(names(4), split)).toEqual(['n1', 'n2'])
  expect(canLose(split)).toBe(-1)
  expect(canLose(calmWorld(4))).toBe(1)
  expect(canLose(calmWorld(5, [['n5'], ['n1', 'n2', 'n3', 'n4']]))).toBe(1)
})

it('a voter that stopped, or that belongs to another cluster, is not counted', () => {
  const world = calmWorld(3)
  const changed = (over: object): World => ({
    ...world,
    members: world.members.map((one) => (one.name === 'n3' ? { ...one, ...over } : one)),
  })
  expect(canLose(changed({ status: 'down' }))).toBe(0)
  expect(canLose(changed({ status: 'paused' }))).toBe(0)
  expect(reachedBy('n1', changed({ clusterId: 'other' }))).toEqual(['n1', 'n2'])
})

it('where only one voter reaches the others, its loss is enough', () => {
  // n1 is the only one whom all hear.
  const star = cutBetween(calmWorld(5), '23', '24', '25', '34', '35', '45')
  expect(together(names(5), star)).toHaveLength(5)
  expect(canLose(star)).toBe(0)
  // One direction is enough to part two of them; a third one still reaches both.
  expect(canLose(cutBetween(calmWorld(3), '12'))).toBe(0)
  expect(canLose(cutBetween(calmWorld(5), '12'))).toBe(2)
})
