import { expect, test } from 'vitest'

import { BEGINNER_DETAIL_LEVEL, STAGE_LAYERS, type StageLayer } from '../../model/protocol/view/layers.ts'
import type { MemberView, KeyListItem } from '../../model/protocol/view/world.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Mark } from './mark.ts'
import { planStageLayout, buildStageScene } from './stage-scene.ts'
import {
  createTestFlight,
  createTestMemberView,
  createTestStageScene,
  createTestWorld,
  FIXTURE_TIME,
} from '../../../tests/support/worlds.ts'

const word = (key: string, unconfirmed = false): KeyListItem => ({ key, value: '1', unconfirmed })
const list = (items: readonly KeyListItem[], more = 0): Partial<MemberView> => ({ list: { items, more } })

function five(over: Partial<MemberView> = {}): MemberView[] {
  return ['n1', 'n2', 'n3', 'n4', 'n5'].map((name) =>
    createTestMemberView(name, { ...(name === 'n2' ? { role: 'leader', timer: null } : {}), ...over }),
  )
}

function drawn(
  members: readonly MemberView[],
  layers: readonly StageLayer[],
  size = { width: 1440, height: 664 },
) {
  return buildStageScene(
    createTestStageScene(createTestWorld(members), { size, detail: { layers, named: null } }),
  )
}

function textsOf(marks: readonly Mark[], id: string): readonly string[] {
  return marks.flatMap((mark) => (mark.kind === 'text' && mark.id.startsWith(id) ? [mark.text] : []))
}

test('a first-time user sees only discs with key lists', () => {
  const marks = drawn(five(list([word('milk'), word('eggs')])), BEGINNER_DETAIL_LEVEL.layers)
  expect(textsOf(marks, '')).toEqual(Array.from({ length: 5 }, () => ['milk', 'eggs']).flat())
})

test('adding a layer does not move the members', () => {
  const members = five(list([word('milk')]))
  const places = STAGE_LAYERS.slice(0, -1).map((_, i) => {
    const { layout } = planStageLayout(
      createTestStageScene(createTestWorld(members), {
        size: { width: 1440, height: 664 },
        detail: { layers: STAGE_LAYERS.slice(0, i + 1), named: null },
      }),
    )
    return [layout.k, ...layout.positions.values()]
  })
  for (const place of places) expect(place).toEqual(places[0])
})

test('a long key list shows the latest keys and a count of the earlier ones', () => {
  const words = ['c', 'd', 'e', 'f', 'g'].map((key) => word(key))
  expect(textsOf(drawn(five(list(words, 7)), ['list']), 'member:n1:list')).toEqual([
    '+ 8',
    'd',
    'e',
    'f',
    'g',
  ])
  expect(textsOf(drawn(five(list(words)), ['list']), 'member:n1:list')).toEqual(['c', 'd', 'e', 'f', 'g'])
})

test('at any stage size, the newest key is readable and no key leaves its disc', () => {
  const members = five(list(['milk', 'eggs', 'bread'].map((key) => word(key))))
  for (const layers of [['list'], ['list', 'name']] as const)
    for (let height = 150; height < 700; height += 25) {
      const size = { width: Math.max(320, height), height }
      const { positions, k } = planStageLayout(
        createTestStageScene(createTestWorld(members), { size, detail: { layers, named: null } }),
      ).layout
      const marks = drawn(members, layers, size).filter(({ id }) => id.startsWith('member:n1:list:'))
      expect(textsOf(marks, '').at(-1), `${height} px`).toBe('bread')
      for (const { kind, y } of marks)
        if (kind === 'text') expect(Math.abs(y - positions.get('n1')!.y), `${height} px`).toBeLessThan(50 * k)
    }
})

test('a key that the member has not yet confirmed is dimmed', () => {
  const marks = drawn(five(list([word('milk'), word('bread', true)])), ['list'])
  const fill = (key: string) => marks.find(({ id }) => id === `member:n1:list:word:${key}`)
  expect(fill('milk')).toMatchObject({ fill: 'i2' })
  expect(fill('bread')).toMatchObject({ fill: 'i4' })
})

test('an append is drawn as its key, and heartbeats are hidden until their layer is shown', () => {
  const flights = [
    createTestFlight(1, { type: 'MsgApp', index: 19, entries: 1, entriesTerm: 4 }),
    createTestFlight(2, { to: 'n3' }),
    createTestFlight(3, { type: 'MsgAppResp', to: 'n4' }),
  ]
  const entryAt = (index: number, term: number) => ({
    ...{ index, term, kind: 'put' as const, key: 'bread', value: '1', subject: '', bytes: 9 },
  })
  const seen = (layers: readonly StageLayer[]) => {
    const marks = buildStageScene(
      createTestStageScene(createTestWorld(five()), { flights, entryAt, detail: { layers, named: null } }),
    )
    return [...new Set(marks.map(({ id }) => /^message:\d/.exec(id)?.[0]).filter(Boolean))]
  }
  expect(seen(['list'])).toEqual(['message:1'])
  expect(seen(['list', 'heartbeat'])).toEqual(['message:1', 'message:2'])
})

test.each([
  { width: 1440, height: 664 },
  { width: 390, height: 418 },
])('the user’s request card covers no member ($width × $height)', (size) => {
  const what = { verb: 'put', key: 'bread', value: '1' } as const
  const request = {
    ...{
      request: 1,
      what,
      to: 'n2',
      byUser: true,
      sentAt: FIXTURE_TIME,
      deadline: FIXTURE_TIME + 5e6,
      state: 'ok' as const,
    },
    ...{ doneAt: FIXTURE_TIME, text: 'OK', value: null, revision: 4, responseCount: 0, outcome: null },
  }
  const world = createTestWorld(five(), { clients: [{ name: USER_CLIENT_NAME, requests: [request] }] })
  const stage = createTestStageScene(world, { size, detail: BEGINNER_DETAIL_LEVEL })
  const { cards, layout } = planStageLayout(stage)
  const [card] = cards
  for (const { x, y } of layout.positions.values()) {
    const { box } = card!
    const near = {
      x: Math.min(Math.max(x, box.x), box.x + box.width),
      y: Math.min(Math.max(y, box.y), box.y + box.height),
    }
    expect(Math.hypot(near.x - x, near.y - y)).toBeGreaterThan(74 * layout.k)
  }
  expect(textsOf(buildStageScene(stage), 'client:')).toEqual(expect.arrayContaining(['bread', 'ok']))
})
