import { range } from 'd3'
import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import type { MemberView, World } from '../../src/model/frames/world.ts'
import {
  boxCenter,
  circleOverlapDepth,
  inflateBox,
  overlapArea,
  overlaps,
  type Box,
} from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, textBox } from '../../src/renderer/graphics/mark.ts'
import { TINY_DISC_EMS, touchesSeat } from '../../src/renderer/layout/seat.ts'
import { STAGE_SIZES } from '../support/stage-sizes.ts'
import { createTestMemberView, createTestWorld, drawTestStage, createTestRequest } from '../support/worlds.ts'

/** `layout.test.ts` checks that the homes are disjoint. This checks that a stage on which everything happens keeps to them. */

const NAMINGS = [(i: number) => `n${i + 1}`, (i: number) => `ip-10-0-${i + 11}-234.ec2.internal`]

/** Returns a partitioned world in which each member's band has something to say, and three clients are stuck. */
function createBusyWorld(names: readonly string[]): World {
  const ballots = { pre: true, term: 5, quorum: 2, voters: names, outgoing: [], votes: [] }
  const { disk } = createTestMemberView('')
  const states: readonly Partial<MemberView>[] = [
    { role: 'pre-candidate', ballots },
    { disk: { ...disk, tearsNextWrite: true, isFull: true } },
    { last: { index: 2, term: 1 }, commit: 2, durable: 2, applied: 2 },
    { role: 'candidate', ballots: { ...ballots, pre: false, outgoing: names.slice(0, 3) } },
  ]
  const world = createTestWorld(names.map((name, i) => createTestMemberView(name, states[i % states.length])))
  const clients = ['app', 'c1', '@a-client-with-a-long-name', 'you'].map((name, i) => ({
    name,
    requests: [createTestRequest({ request: i + 1, to: names.at(-1)! })],
  }))
  const groups = [0, 1, 2].map((side) => names.filter((_, i) => i % 3 === side))
  return {
    ...world,
    clients,
    links: { ...world.links, groups },
    cluster: { ...world.cluster, leader: null, committed: { last: 19, runs: [], lost: [] } },
  }
}

const contains = (outer: Box, inner: Box): boolean =>
  overlapArea(inflateBox(outer, 1), inner) > 0.999 * inner.width * inner.height

test.each(STAGE_SIZES)(
  'on $name, nothing covers anything, and each text stays in its box',
  ({ size, reserved }) => {
    const problems = range(1, 10).flatMap((count) =>
      NAMINGS.flatMap((naming) =>
        LANGS.flatMap((lang) => {
          const options = { size, reserved, isFreePlay: true, hasStar: true, rulesOff: ['1 rule off'] }
          const { marks, layout } = drawTestStage(
            createBusyWorld(range(count).map(naming)),
            options,
            null,
            lang,
          )
          const items = listDrawnItems(marks)
          const discs = items.filter(({ kind }) => kind === 'member')
          const notes = items.filter(({ kind }) =>
            ['client', 'quorum', 'annotation', 'partition'].includes(kind),
          )
          expect(notes.filter(({ client }) => client === 'you')).toHaveLength(1)
          expect(notes.some(({ kind }) => kind === 'quorum')).toBe(true)
          return notes
            .flatMap(({ id, box, member }, i) => {
              const texts = marks.flatMap((mark) =>
                mark.kind === 'text' && mark.id.startsWith(`${id}:`) ? textBox(mark) : [],
              )
              const covered = [
                ...notes.slice(i + 1).filter((other) => overlaps(box, other.box)),
                ...discs.filter(
                  (disc) =>
                    disc.member !== member &&
                    touchesSeat(box, boxCenter(disc.box), disc.box.width / 2, layout.minFontSize),
                ),
              ]
              return [
                ...covered.map((other) => `${id} covers ${other.id}`),
                ...(contains({ ...size, x: 0, y: 0 }, box) ? [] : [`${id} leaves the stage`]),
                ...(texts.every((text) => contains(box, text)) ? [] : [`a text leaves ${id}`]),
                ...(texts.some((a, j) => texts.slice(j + 1).some((b) => overlaps(a, b)))
                  ? [`two texts of ${id} overlap`]
                  : []),
              ]
            })
            .map((problem) => `${count} like ${naming(0)}, ${lang}: ${problem}`)
        }),
      ),
    )
    expect(problems).toEqual([])
  },
)

test.each(STAGE_SIZES)(
  'on $name, a count of votes leaves its candidate’s timer in view',
  ({ size, reserved }) => {
    for (const count of [3, 5, 7, 9]) {
      const names = range(count).map(NAMINGS[0]!)
      const ballots = { pre: false, term: 5, quorum: 2, voters: names, outgoing: [], votes: [] }
      const world = createTestWorld(
        names.map((name) => createTestMemberView(name, { role: 'candidate', ballots })),
      )
      const { marks, layout } = drawTestStage(world, { size, reserved, isFreePlay: true })
      const items = listDrawnItems(marks)
      const counts = items.filter(({ kind }) => kind === 'quorum')
      expect(counts).toHaveLength(count)
      for (const { box, member } of counts) {
        const disc = items.find((one) => one.kind === 'member' && one.member === member)!.box
        // At the stage's edge, it may touch the outer half of the rim.
        if (disc.width / 2 >= TINY_DISC_EMS * layout.minFontSize)
          expect(circleOverlapDepth(box, boxCenter(disc), disc.width / 2)).toBeLessThanOrEqual(
            Math.max(1.01, 0.0225 * disc.width),
          )
      }
    }
  },
)
