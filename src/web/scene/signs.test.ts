import { expect, test } from 'vitest'

import { LISTS, SIGNS, type Sign } from '../../model/protocol/view/signs.ts'
import type { MemberView, WordView } from '../../model/protocol/view/world.ts'
import { READER } from '../../model/input/client-name.ts'
import type { Mark } from './mark.ts'
import { planStage, stageScene } from './stage-scene.ts'
import { aFlight, aMember, aStage, aWorld, AT } from '../../../tests/support/worlds.ts'

const word = (key: string, pale = false): WordView => ({ key, value: '1', pale })
const list = (words: readonly WordView[], more = 0): Partial<MemberView> => ({ list: { words, more } })

function five(over: Partial<MemberView> = {}): MemberView[] {
  return ['n1', 'n2', 'n3', 'n4', 'n5'].map((name) =>
    aMember(name, { ...(name === 'n2' ? { role: 'leader', timer: null } : {}), ...over }),
  )
}

function drawn(members: readonly MemberView[], signs: readonly Sign[], size = { width: 1440, height: 664 }) {
  return stageScene(aStage(aWorld(members), { size, shown: { signs, named: null } }))
}

function textsOf(marks: readonly Mark[], id: string): readonly string[] {
  return marks.flatMap((mark) => (mark.kind === 'text' && mark.id.startsWith(id) ? [mark.text] : []))
}

test('a newcomer sees discs with a list on each, and nothing else', () => {
  const marks = drawn(five(list([word('milk'), word('eggs')])), LISTS.signs)
  expect(textsOf(marks, '')).toEqual(Array.from({ length: 5 }, () => ['milk', 'eggs']).flat())
})

test('with every sign that comes the ones before stay where they are', () => {
  const members = five(list([word('milk')]))
  const places = SIGNS.slice(0, -1).map((_, i) => {
    const { layout } = planStage(
      aStage(aWorld(members), {
        size: { width: 1440, height: 664 },
        shown: { signs: SIGNS.slice(0, i + 1), named: null },
      }),
    )
    return [layout.k, ...layout.spots.values()]
  })
  for (const place of places) expect(place).toEqual(places[0])
})

test('of a long list the last words are shown, and how many come before them', () => {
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

test('on a stage of any size the newest word can be read, and no word leaves its disc', () => {
  const members = five(list(['milk', 'eggs', 'bread'].map((key) => word(key))))
  for (const signs of [['list'], ['list', 'name']] as const)
    for (let height = 150; height < 700; height += 25) {
      const size = { width: Math.max(320, height), height }
      const { spots, k } = planStage(aStage(aWorld(members), { size, shown: { signs, named: null } })).layout
      const marks = drawn(members, signs, size).filter(({ id }) => id.startsWith('member:n1:list:'))
      expect(textsOf(marks, '').at(-1), `${height} px`).toBe('bread')
      for (const { kind, y } of marks)
        if (kind === 'text') expect(Math.abs(y - spots.get('n1')!.y), `${height} px`).toBeLessThan(50 * k)
    }
})

test('a word that a server had, and does not know to stand yet, is pale', () => {
  const marks = drawn(five(list([word('milk'), word('bread', true)])), ['list'])
  const fill = (key: string) => marks.find(({ id }) => id === `member:n1:list:word:${key}`)
  expect(fill('milk')).toMatchObject({ fill: 'i2' })
  expect(fill('bread')).toMatchObject({ fill: 'i4' })
})

test('a message is the word that it carries, and a heartbeat nothing before it is introduced', () => {
  const flights = [
    aFlight(1, { type: 'MsgApp', index: 19, entries: 1, entriesTerm: 4 }),
    aFlight(2, { to: 'n3' }),
    aFlight(3, { type: 'MsgAppResp', to: 'n4' }),
  ]
  const entryAt = (index: number, term: number) => ({
    ...{ index, term, kind: 'put' as const, key: 'bread', value: '1', subject: '', bytes: 9 },
  })
  const seen = (signs: readonly Sign[]) => {
    const marks = stageScene(aStage(aWorld(five()), { flights, entryAt, shown: { signs, named: null } }))
    return [...new Set(marks.map(({ id }) => /^message:\d/.exec(id)?.[0]).filter(Boolean))]
  }
  expect(seen(['list'])).toEqual(['message:1'])
  expect(seen(['list', 'heartbeat'])).toEqual(['message:1', 'message:2'])
})

test.each([
  { width: 1440, height: 664 },
  { width: 390, height: 418 },
])('the reader’s word and its answer cover no server ($width × $height)', (size) => {
  const what = { verb: 'put', key: 'bread', value: '1' } as const
  const request = {
    ...{ request: 1, what, to: 'n2', byReader: true, sentAt: AT, deadline: AT + 5e6, state: 'ok' as const },
    ...{ doneAt: AT, text: 'OK', value: null, revision: 4, heard: 0, came: null },
  }
  const world = aWorld(five(), { clients: [{ name: READER, requests: [request] }] })
  const stage = aStage(world, { size, shown: LISTS })
  const { ports, layout } = planStage(stage)
  const [port] = ports
  for (const { x, y } of layout.spots.values()) {
    const { box } = port!
    const near = {
      x: Math.min(Math.max(x, box.x), box.x + box.width),
      y: Math.min(Math.max(y, box.y), box.y + box.height),
    }
    expect(Math.hypot(near.x - x, near.y - y)).toBeGreaterThan(74 * layout.k)
  }
  expect(textsOf(stageScene(stage), 'client:')).toEqual(expect.arrayContaining(['bread', 'ok']))
})
