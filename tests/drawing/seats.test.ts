import { extent, least, pairs, range, scaleLinear } from 'd3'
import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import type { Input } from '../../src/model/input/input.ts'
import { boxCenter, distance, type Point } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems } from '../../src/renderer/graphics/mark.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { STAGE_SIZES } from '../support/stage-sizes.ts'
import { createHealthyTestWorld, drawTestStage } from '../support/worlds.ts'

const FROM = 5_500_000
const GAP = 100_000
/** On a lower stage, the members stand in a row. */
const RING_STAGES = STAGE_SIZES.filter(({ size }) => size.height > 200)

/** Returns a run in which additions are accepted, refused or lost, between crashes and restarts. */
function createRun(seed: number): Recording {
  const rng = Rng.fromSeed(seed).fork('seats')
  const pick = () => rng.pick(['n1', 'n2', 'n3', 'n4', 'n5'])
  const inputs = range(6, 9).flatMap((n): Input[] => [
    { kind: rng.pick(['crash', 'crash', 'restart'] as const), member: pick() },
    {
      kind: 'client',
      client: 'you',
      request: { verb: 'member-add', name: `n${n}`, peerURLs: [`http://10.0.0.${n}:2380`], learner: false },
      to: [pick()],
    },
  ])
  return {
    ...DEFAULT_RECORDING,
    inputs: inputs.map((input, i) => ({ pos: { at: FROM + i * GAP, seq: 0 }, input })),
  }
}

/** Returns the seats as shares of the ring's width and height, since a ring also stretches to make room for a newcomer. */
function toPlacesOnRing(seats: ReadonlyMap<string, Point>): ReadonlyMap<string, Point> {
  const toShare = (axis: keyof Point) =>
    scaleLinear(extent(seats.values(), (seat) => seat[axis]) as [number, number], [0, 1])
  const [toX, toY] = [toShare('x'), toShare('y')]
  return new Map([...seats].map(([name, { x, y }]) => [name, { x: toX(x), y: toY(y) }]))
}

test('over random runs, members move only when one is added, straight to their new seats, and keep their order', () => {
  const outcomes = new Set<string>()
  for (const seed of coveringSeeds(8)) {
    const { size, reserved } = RING_STAGES[seed % RING_STAGES.length]!
    const options = { size, reserved, isFreePlay: true }
    const frames = [...samplePlayback(createRun(seed), { from: FROM, to: FROM + 7 * GAP, stepMs: 120 })].map(
      ({ world, events, at, viewMs }) => {
        for (const { kind } of events) outcomes.add(kind)
        const added = events.findLast(({ kind }) => kind === 'configured')
        return {
          seats: drawTestStage(world, { ...options, events, at, viewMs }).layout.positions,
          homes: drawTestStage({ ...world, clients: [] }, options).layout.positions,
          isOpening: added !== undefined && viewMs(at) - viewMs(added.at) < 700,
        }
      },
    )
    for (const [before, { seats, homes, isOpening }] of pairs(frames)) {
      expect([...seats.keys()].slice(0, before.seats.size)).toEqual([...before.seats.keys()])
      // No one ends up in another member's seat on the ring, or moves as far as that on the screen.
      const [oldPlaces, places] = [toPlacesOnRing(before.homes), toPlacesOnRing(homes)]
      for (const [name, old] of before.homes) {
        const nearest = least(oldPlaces, ([, place]) => distance(place, places.get(name)!))
        expect(nearest?.[0], `seed ${seed}`).toBe(name)
        for (const other of [...before.homes.values()].filter((seat) => seat !== old))
          expect(distance(old, homes.get(name)!), `seed ${seed}, ${name}`).toBeLessThan(distance(old, other))
      }
      if (!isOpening) expect(seats, `seed ${seed}`).toEqual(homes)
      for (const [name, from] of before.seats)
        expect(distance(seats.get(name)!, homes.get(name)!)).toBeLessThanOrEqual(
          distance(from, homes.get(name)!) + 1e-6,
        )
    }
  }
  expect([...outcomes]).toEqual(expect.arrayContaining(['configured', 'member-change-rejected']))
})

test.each(STAGE_SIZES)('on $name, members that wait to be added move and cover no one', (stage) => {
  for (const count of range(1, 8)) {
    const draw = (waiting: readonly string[]) =>
      listDrawnItems(
        drawTestStage(createHealthyTestWorld(count), { ...stage, joining: { waiting, sent: [] } }).marks,
      ).filter(({ kind }) => kind === 'member')
    const discs = draw(['n8', 'n9'])
    const ghosts = discs.filter(({ text }) => text?.endsWith('joining…'))
    expect(discs.filter((one) => !ghosts.includes(one))).toEqual(draw([]))
    expect(ghosts).toHaveLength(2)
    for (const { box } of ghosts) {
      expect(box.width, `beside ${count}`).toBeGreaterThanOrEqual(Math.min(20, stage.size.height / 10))
      for (const other of discs.filter((one) => one.box !== box))
        expect(distance(boxCenter(box), boxCenter(other.box))).toBeGreaterThan(
          (box.width + other.box.width) / 2,
        )
    }
  }
})
