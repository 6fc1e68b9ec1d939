import { expect, test } from 'vitest'

import type { ClientRequestView } from '../../model/protocol/view/world.ts'
import type { WriteOutcome } from '../../model/claims/claim.ts'
import { layoutStage } from './layout.ts'
import {
  placeClientCards,
  clientCardMarks,
  requestsShownOnClientCard,
  countPendingRequests,
  pendingRequestMarks,
} from './client-cards.ts'
import { estimateTextWidth } from './text-width.ts'
import { FIXTURE_SCENE_TEXTS } from '../../../tests/support/worlds.ts'

function request(number: number, byUser: boolean, state: ClientRequestView['state']): ClientRequestView {
  return {
    request: number,
    what: { verb: 'put', key: 'k', value: 'v' },
    to: 'n1',
    byUser,
    sentAt: 0,
    deadline: 5_000_000,
    state,
    doneAt: null,
    text: '',
    value: null,
    revision: 0,
    responseCount: 0,
    outcome: null,
  }
}

test('a user’s timed-out write stays on the card while the workload keeps sending', () => {
  const lost = request(1, true, 'timeout')
  const busy = [2, 3, 4, 5, 6, 7, 8].map((number) => request(number, false, 'waiting'))
  expect(
    requestsShownOnClientCard({ name: 'c1', requests: [lost, ...busy] }, 80).map((one) => one.request),
  ).toEqual([1, 8])
})

test('a failed workload request stays while there is room, but yields to the user’s pending requests', () => {
  const gaveUp = request(1, false, 'timeout')
  const fine = [2, 3, 4].map((number) => request(number, false, 'ok'))
  expect(
    requestsShownOnClientCard({ name: 'c1', requests: [gaveUp, ...fine] }, 80).map((one) => one.request),
  ).toEqual([1, 4])
  const own = [5, 6].map((number) => request(number, true, 'waiting'))
  const all = [gaveUp, ...fine, ...own]
  expect(requestsShownOnClientCard({ name: 'c1', requests: all }, 80).map((one) => one.request)).toEqual([
    5, 6,
  ])
  expect(requestsShownOnClientCard({ name: 'c1', requests: all }, 120).map((one) => one.request)).toEqual([
    1, 5, 6,
  ])
})

test('finished requests are drawn with the card, and only pending ones follow the playhead', () => {
  const client = { name: 'c1', requests: [request(1, true, 'timeout'), request(2, true, 'waiting')] }
  const card = {
    client: 'c1',
    box: { x: 0, y: 0, width: 150, height: 108 },
    isFullSize: true,
    rowsHeight: 80,
  }
  expect(
    clientCardMarks(card, client, FIXTURE_SCENE_TEXTS).filter(({ id }) => id === 'client:c1:state:1'),
  ).toHaveLength(1)
  expect(pendingRequestMarks(card, client, 0, FIXTURE_SCENE_TEXTS).map(({ id }) => id)).toEqual([
    'client:c1:wait:2',
  ])
})

test('the user’s pending requests take priority and are listed oldest first', () => {
  const requests = [request(1, true, 'timeout'), request(2, true, 'waiting'), request(3, true, 'waiting')]
  expect(requestsShownOnClientCard({ name: 'c1', requests }, 80).map((one) => one.request)).toEqual([2, 3])
})

test('an established watch ranks below pending requests and is not counted as waiting', () => {
  const watch = { ...request(1, true, 'waiting'), responseCount: 1 }
  const requests = [watch, request(2, true, 'waiting'), request(3, true, 'waiting')]
  expect(requestsShownOnClientCard({ name: 'c1', requests }, 80).map((one) => one.request)).toEqual([2, 3])
  expect(countPendingRequests({ name: 'c1', requests })).toBe(2)
})

test('a timed-out write gets an extra line for its eventual outcome, and the text fits the card', () => {
  const outcome: WriteOutcome = {
    kind: 'came',
    request: 1,
    index: 13,
    term: 2,
    outcome: 'struck',
    revision: 0,
    leader: 'n2',
    leaderTerm: 3,
  }
  const client = {
    name: 'you',
    requests: [{ ...request(1, true, 'timeout'), outcome }, request(2, true, 'timeout')],
  }
  const layout = layoutStage({
    members: ['n1', 'n2', 'n3'],
    groups: null,
    size: { width: 872, height: 500 },
    reserved: [],
  })
  const [card] = placeClientCards(layout, [client])
  expect(card?.box.height).toBe(28 + 57 + 40)
  const rows = clientCardMarks(card!, client, FIXTURE_SCENE_TEXTS).flatMap((mark) =>
    mark.kind === 'text' ? [mark] : [],
  )
  expect(rows.slice(-5).map(({ text, y }) => [text, Math.round(y - card!.box.y)])).toEqual([
    ['put k', 45],
    ['struck', 62],
    ['n2', 79],
    ['put k', 102],
    ['timeout', 119],
  ])
})

test('in presentation mode a card is placed in a corner that no link crosses', () => {
  const members = ['n1', 'n2', 'n3', 'n4', 'n5']
  const size = { width: 720, height: 330, isPresenting: true }
  const [card] = placeClientCards(layoutStage({ members, groups: null, size, reserved: [] }), [
    { name: 'you', requests: [] },
  ])
  expect(card).toMatchObject({ isFullSize: true, box: { x: 720 - 140 - 4 } })
})

test('a serializable read shows its flag on a separate line, and the text fits the card', () => {
  const what = { verb: 'get', key: 'tickets', serializable: true } as const
  const read = { ...request(1, true, 'ok'), what, value: '8' }
  const box = { x: 0, y: 0, width: 140, height: 108 }
  const card = { client: 'c2', box, isFullSize: true, rowsHeight: 80 }
  const texts = { ...FIXTURE_SCENE_TEXTS, state: () => 'n3: a value that is far too long for any card' }
  const marks = clientCardMarks(card, { name: 'c2', requests: [read] }, texts)
  const lines = marks.flatMap((mark) => (mark.kind === 'text' && mark.id.endsWith(':1') ? [mark] : []))
  expect(lines.map(({ text }) => text)).toEqual([
    'get tickets',
    '--consistency=s',
    expect.stringMatching(/^n3: a .*…$/),
  ])
  for (const { text, size, mono } of lines)
    expect(estimateTextWidth(text, size, 420, mono)).toBeLessThanOrEqual(box.width - 24)
})
