import { describe, expect, test } from 'vitest'

import { circleOverlapDepth, distanceToLine, overlapArea, type Box } from './geometry.ts'
import { leaderIconBox } from './role-ring.ts'
import {
  buildMovingMarks,
  planStageLayout,
  buildStageScene,
  buildStaticMarks,
  type StageLayoutPlan,
} from './stage-scene.ts'
import { isLeaderCutOff } from './stage-annotations.ts'
import {
  createTestFlight,
  createTestMemberView,
  createTestStageScene,
  createTestWorld,
  FIXTURE_TIME,
  createHealthyTestWorld,
} from '../../../tests/support/worlds.ts'
import { estimateTextWidth } from './text-width.ts'
import { marksToSvg } from './to-svg-string.ts'

const SIZES = [
  { width: 390, height: 351 },
  { width: 872, height: 500 },
  { width: 720, height: 360 },
]

function leaderIconOf({ layout }: StageLayoutPlan, leader: string): Box {
  return leaderIconBox(layout.positions.get(leader)!, layout.k)
}

function findOverlaps(plan: StageLayoutPlan): string[] {
  const found: string[] = []
  const { layout } = plan
  const boxes: [string, Box][] = [
    ...plan.memberLabels.map((memberLabel): [string, Box] => [
      `plate ${memberLabel.content.member}`,
      memberLabel.box,
    ]),
    ...plan.cards.map((card): [string, Box] => [`port ${card.client}`, card.box]),
  ]
  boxes.forEach(([name, box], i) => {
    for (const [other, second] of boxes.slice(i + 1)) {
      if (overlapArea(box, second) > 0) found.push(`${name} covers ${other}`)
    }
    for (const [member, spot] of layout.positions) {
      if (circleOverlapDepth(box, spot, 74 * layout.k) > 0)
        found.push(`${name} covers the glyph of ${member}`)
    }
    for (const leader of plan.leaders)
      if (overlapArea(box, leaderIconOf(plan, leader)) > 0)
        found.push(`${name} covers the leader icon of ${leader}`)
    const { x, y, width, height } = box
    if (x < 0 || y < 0 || x + width > layout.size.width || y + height > layout.size.height) {
      found.push(`${name} leaves the stage`)
    }
    const middle = { x: x + width / 2, y: y + height / 2 }
    if (layout.partitionLines.some((divider) => distanceToLine(middle, divider) < height / 2))
      found.push(`${name} is on a partition line`)
  })
  return found
}

describe.each(SIZES)('on a stage of $width × $height', (size) => {
  test.each([3, 4, 5, 7, 9])('the labels and client cards of %i members cover nothing', (count) => {
    const all = createHealthyTestWorld(count).members.map((member) => member.name)
    const walls = [null, ['n2'], ['n1', 'n3'], all.slice(0, Math.ceil(count / 2)), ['n2', `n${count}`]]
    for (const side of walls) {
      const groups = side === null ? null : [all.filter((name) => !side.includes(name)), side]
      const plan = planStageLayout(createTestStageScene(createHealthyTestWorld(count, groups), { size }))
      expect({ side, found: findOverlaps(plan) }).toEqual({ side, found: [] })
    }
  })
})

test.each(SIZES)(
  'a disabled rule is noted on the stage without covering anything ($width × $height)',
  (size) => {
    const base = createTestStageScene(createHealthyTestWorld(5), { size })
    const words = ['Rule off: more than half must agree', 'A rule is off']
    const stage = { ...base, texts: { ...base.texts, rulesOff: words } }
    const plan = planStageLayout(stage)
    expect(findOverlaps(plan)).toEqual([])
    for (const spot of plan.layout.positions.values())
      expect(circleOverlapDepth(plan.note!.box, spot, 74 * plan.layout.k)).toBeLessThanOrEqual(0)
    expect(marksToSvg(buildStageScene(stage), size, (token) => token)).toContain(words[0])
  },
)

test('a message label never covers the leader icon', () => {
  const tenths = [1, 2, 3, 4, 5, 6, 7, 8, 9]
  const covering = [3, 4, 5, 6, 7, 9].flatMap((count) => {
    const world = createHealthyTestWorld(count)
    const ways = world.members.flatMap(({ name }) => [
      { from: 'c1', to: name },
      { from: name, to: 'c1' },
    ])
    return ways.flatMap((way) =>
      tenths.filter((tenth) => {
        const sent = { at: FIXTURE_TIME - 1400 * tenth, seq: 1 }
        const flight = createTestFlight(1, { ...way, type: 'MsgAppResp', sent, arrivesAt: sent.at + 14_000 })
        const input = createTestStageScene(world, {
          flights: [flight],
          selection: { kind: 'message', id: 1 },
        })
        const plan = planStageLayout(input)
        const label = buildMovingMarks(input, plan).find(({ id }) => id === 'message:1:label')
        if (label?.kind !== 'text') return false
        const width = estimateTextWidth(label.text, 14, 560)
        const box = { x: label.x - width / 2, y: label.y - 14, width, height: 18 }
        return overlapArea(box, leaderIconOf(plan, 'n2')) > 0
      }),
    )
  })
  expect(covering).toEqual([])
})

test('all five members get a label on a large stage', () => {
  const plan = planStageLayout(createTestStageScene(createHealthyTestWorld(5)))
  expect(plan.memberLabels.map((memberLabel) => memberLabel.content.member).sort()).toEqual([
    'n1',
    'n2',
    'n3',
    'n4',
    'n5',
  ])
  expect(plan.memberLabels.every((memberLabel) => memberLabel.content.details !== '')).toBe(true)
})

test('mark ids are unique, and the SVG export contains every mark on the screen', () => {
  const ballots = {
    pre: false,
    term: 4,
    quorum: 2,
    voters: ['n1', 'n2', 'n3'],
    outgoing: [],
    votes: [{ voter: 'n3', granted: false }],
  }
  const world = createTestWorld([
    createTestMemberView('n1', { role: 'candidate', ballots, durable: 17, commit: 15 }),
    createTestMemberView('n2', { status: 'paused' }),
    createTestMemberView('n3', { status: 'down' }),
  ])
  const flights = [
    createTestFlight(1),
    createTestFlight(2, { type: 'MsgVoteResp', from: 'n3', to: 'n1', reject: true }),
    createTestFlight(3, { type: 'MsgApp', dropped: { at: FIXTURE_TIME - 1000, why: 'loss' } }),
  ]
  const input = createTestStageScene(world, {
    flights,
    selection: { kind: 'message', id: 2 },
    hover: { kind: 'member', member: 'n1' },
  })
  const plan = planStageLayout(input)
  const ids = [...buildStaticMarks(input, plan), ...buildMovingMarks(input, plan)].map((mark) => mark.id)
  expect(new Set(ids).size).toBe(ids.length)
  const svg = marksToSvg(buildStageScene(input), input.size, (token) => `var(--${token})`)
  expect(ids.filter((id) => !svg.includes(`id="${id}"`))).toEqual([])
})

test('exactly the marks that follow the playhead are in the moving layer', () => {
  const input = createTestStageScene(createHealthyTestWorld(3), { flights: [createTestFlight(1)] })
  const plan = planStageLayout(input)
  expect(buildStaticMarks(input, plan).every((mark) => mark.layer === 'still')).toBe(true)
  expect(buildMovingMarks(input, plan).every((mark) => mark.layer === 'moving')).toBe(true)
})

test('a leader is cut off on the minority side of a partition but not on the majority side', () => {
  const leader = createHealthyTestWorld(5).members[1]!
  expect(isLeaderCutOff(leader, createHealthyTestWorld(5))).toBe(false)
  expect(
    isLeaderCutOff(
      leader,
      createHealthyTestWorld(5, [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ]),
    ),
  ).toBe(true)
  expect(
    isLeaderCutOff(
      leader,
      createHealthyTestWorld(5, [
        ['n1', 'n2', 'n3'],
        ['n4', 'n5'],
      ]),
    ),
  ).toBe(false)
})

test('planning the same moment twice returns the same object', () => {
  const input = createTestStageScene(createHealthyTestWorld(5))
  expect(planStageLayout(input)).toBe(planStageLayout({ ...input }))
})

test('the violation color appears only on the members involved in a violation', () => {
  const violationMarkIds = (violations: Parameters<typeof createTestWorld>[1]): string[] =>
    buildStageScene(createTestStageScene(createTestWorld(createHealthyTestWorld(3).members, violations)))
      .filter((mark) => mark.kind === 'shape' && mark.fill === 'bad')
      .map((mark) => mark.id)
  expect(violationMarkIds({})).toEqual([])
  const broken = { claim: 'election safety', at: FIXTURE_TIME, members: ['n1', 'n2'], detail: '' }
  expect(violationMarkIds({ violations: [broken] })).toEqual(['violation:n1', 'violation:n2'])
})

test('a commit index outside the glyph’s log window is shown in the member label', () => {
  const members = createHealthyTestWorld(3).members.map((member) =>
    member.name === 'n3' ? { ...member, commit: 2 } : member,
  )
  const plan = planStageLayout(createTestStageScene(createTestWorld(members)))
  const facts = plan.memberLabels.map(
    (memberLabel) => `${memberLabel.content.member} ${memberLabel.content.details}`,
  )
  expect(facts).toContain('n3 last 3·19 · commit 2')
  expect(facts).toContain('n1 last 3·19')
})

test('a removed member is faded and has no links', () => {
  const members = createHealthyTestWorld(3).members.map((member) =>
    member.name === 'n3' ? { ...member, isVoter: false, status: 'down' as const } : member,
  )
  const marks = buildStageScene(createTestStageScene(createTestWorld(members)))
  const ghost = marks.filter(({ id }) => id.startsWith('member:n3:'))
  expect(ghost.length).toBeGreaterThan(3)
  expect(ghost.filter(({ kind }) => kind === 'shape').every(({ opacity }) => opacity < 0.5)).toBe(true)
  // Its name stays readable.
  expect(ghost.filter((mark) => mark.kind === 'text').every(({ opacity }) => opacity === 1)).toBe(true)
  expect(marks.filter(({ id }) => id.startsWith('link:')).map(({ id }) => id)).toEqual(['link:n1:n2'])
})
