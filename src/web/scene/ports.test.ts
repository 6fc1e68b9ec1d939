import { expect, test } from 'vitest'

import type { RequestView } from '../../model/protocol/view/world.ts'
import type { WriteCame } from '../../model/claims/claim.ts'
import { layoutStage } from './layout.ts'
import { dockPorts, portMarks, shownRequests, waitingOf, waitMarks } from './ports.ts'
import { textWidth } from './text-width.ts'
import { TEXTS } from '../../../tests/support/worlds.ts'

function request(number: number, byReader: boolean, state: RequestView['state']): RequestView {
  return {
    request: number,
    what: { verb: 'put', key: 'k', value: 'v' },
    to: 'n1',
    byReader,
    sentAt: 0,
    deadline: 5_000_000,
    state,
    doneAt: null,
    text: '',
    value: null,
    revision: 0,
    heard: 0,
    came: null,
  }
}

test("a reader's write that timed out stays on the card while a workload asks on", () => {
  const lost = request(1, true, 'timeout')
  const busy = [2, 3, 4, 5, 6, 7, 8].map((number) => request(number, false, 'waiting'))
  expect(shownRequests({ name: 'c1', requests: [lost, ...busy] }, 80).map((one) => one.request)).toEqual([
    1, 8,
  ])
})

test('what a workload gave up stays while there is room, and goes before what the reader waits for', () => {
  const gaveUp = request(1, false, 'timeout')
  const fine = [2, 3, 4].map((number) => request(number, false, 'ok'))
  expect(shownRequests({ name: 'c1', requests: [gaveUp, ...fine] }, 80).map((one) => one.request)).toEqual([
    1, 4,
  ])
  const own = [5, 6].map((number) => request(number, true, 'waiting'))
  const all = [gaveUp, ...fine, ...own]
  expect(shownRequests({ name: 'c1', requests: all }, 80).map((one) => one.request)).toEqual([5, 6])
  expect(shownRequests({ name: 'c1', requests: all }, 120).map((one) => one.request)).toEqual([1, 5, 6])
})

test('what became of a request stands with its card; only what waits moves with the playhead', () => {
  const client = { name: 'c1', requests: [request(1, true, 'timeout'), request(2, true, 'waiting')] }
  const port = { client: 'c1', box: { x: 0, y: 0, width: 150, height: 108 }, card: true, room: 80 }
  expect(portMarks(port, client, TEXTS).filter(({ id }) => id === 'client:c1:state:1')).toHaveLength(1)
  expect(waitMarks(port, client, 0, TEXTS).map(({ id }) => id)).toEqual(['client:c1:wait:2'])
})

test('what the reader waits for comes before anything else, and the later stands below', () => {
  const requests = [request(1, true, 'timeout'), request(2, true, 'waiting'), request(3, true, 'waiting')]
  expect(shownRequests({ name: 'c1', requests }, 80).map((one) => one.request)).toEqual([2, 3])
})

test('a watch that was answered listens: what waits for an answer comes before it, and it is not counted', () => {
  const watch = { ...request(1, true, 'waiting'), heard: 1 }
  const requests = [watch, request(2, true, 'waiting'), request(3, true, 'waiting')]
  expect(shownRequests({ name: 'c1', requests }, 80).map((one) => one.request)).toEqual([2, 3])
  expect(waitingOf({ name: 'c1', requests })).toBe(2)
})

test('a write that had no answer says later what became of it, in a line more, and no text leaves its card', () => {
  const came: WriteCame = {
    kind: 'came',
    request: 1,
    index: 13,
    term: 2,
    came: 'struck',
    revision: 0,
    leader: 'n2',
    leaderTerm: 3,
  }
  const client = {
    name: 'you',
    requests: [{ ...request(1, true, 'timeout'), came }, request(2, true, 'timeout')],
  }
  const layout = layoutStage({
    members: ['n1', 'n2', 'n3'],
    groups: null,
    size: { width: 872, height: 500 },
    reserved: [],
  })
  const [port] = dockPorts(layout, [client])
  expect(port?.box.height).toBe(28 + 57 + 40)
  const rows = portMarks(port!, client, TEXTS).flatMap((mark) => (mark.kind === 'text' ? [mark] : []))
  expect(rows.slice(-5).map(({ text, y }) => [text, Math.round(y - port!.box.y)])).toEqual([
    ['put k', 45],
    ['struck', 62],
    ['n2', 79],
    ['put k', 102],
    ['timeout', 119],
  ])
})

test('in a lecture hall a card stands in a corner where no link runs below it', () => {
  const members = ['n1', 'n2', 'n3', 'n4', 'n5']
  const size = { width: 720, height: 330, hall: true }
  const [port] = dockPorts(layoutStage({ members, groups: null, size, reserved: [] }), [
    { name: 'you', requests: [] },
  ])
  expect(port).toMatchObject({ card: true, box: { x: 720 - 140 - 4 } })
})

test('a read of one member alone says so on a line of its own, and nothing leaves the card', () => {
  const what = { verb: 'get', key: 'tickets', serializable: true } as const
  const read = { ...request(1, true, 'ok'), what, value: '8' }
  const box = { x: 0, y: 0, width: 140, height: 108 }
  const port = { client: 'c2', box, card: true, room: 80 }
  const texts = { ...TEXTS, state: () => 'n3: a value that is far too long for any card' }
  const marks = portMarks(port, { name: 'c2', requests: [read] }, texts)
  const said = marks.flatMap((mark) => (mark.kind === 'text' && mark.id.endsWith(':1') ? [mark] : []))
  expect(said.map(({ text }) => text)).toEqual([
    'get tickets',
    '--consistency=s',
    expect.stringMatching(/^n3: a .*…$/),
  ])
  for (const { text, size, mono } of said)
    expect(textWidth(text, size, 420, mono)).toBeLessThanOrEqual(box.width - 24)
})
