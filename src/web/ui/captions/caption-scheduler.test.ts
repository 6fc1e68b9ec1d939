import { expect, test } from 'vitest'

import type { TraceEvent, TraceEventData } from '../../../model/events/trace.ts'
import {
  captionPriorityIndex,
  captionDwellMs,
  pickCaptionAtStep,
  pickCaptionWhilePlaying,
  type PrioritizedCaptionEvent,
} from './caption-scheduler.ts'
import { getLanguagePack } from '../../i18n/translator.ts'

const event = (id: number, at: number, facts: TraceEventData): TraceEvent => ({
  id,
  at,
  seq: 0,
  cause: -1,
  ...facts,
})
const ranked = (id: number, at: number, facts: TraceEventData): PrioritizedCaptionEvent => {
  const of = event(id, at, facts)
  return { event: of, rank: captionPriorityIndex(of) ?? 99, length: 40, msPerChar: 45 }
}
const voteRejection: TraceEventData = {
  kind: 'vote',
  member: 'n1',
  candidate: 'n2',
  term: 2,
  pre: false,
  granted: false,
  reason: 'stale-log',
  own: { term: 1, index: 9 },
  theirs: { term: 1, index: 8 },
  votedFor: null,
  ownTerm: 2,
  leads: false,
  leaseTicksLeft: 0,
}
const vote = (id: number, at: number): PrioritizedCaptionEvent => ranked(id, at, voteRejection)
const committing: TraceEventData = {
  kind: 'committed',
  member: 'n1',
  from: 9,
  to: 9,
  term: 1,
  leads: true,
  runs: [{ index: 9, term: 1 }],
  stored: ['n1', 'n2'],
  voters: 3,
}
const commit = (id: number, at: number): PrioritizedCaptionEvent => ranked(id, at, committing)
const won: TraceEventData = {
  kind: 'election',
  member: 'n1',
  result: 'won',
  pre: false,
  term: 2,
  joint: false,
  grants: 3,
  quorum: 3,
}
const sent = (request: number, byUser: boolean): TraceEventData => ({
  kind: 'client-sent',
  client: 'c1',
  request,
  to: 'n1',
  what: { verb: 'put', key: 'a', value: '1' },
  byUser,
  deadline: 9,
})
const done = (request: number, status: 'ok' | 'timeout'): TraceEventData => ({
  kind: 'client-done',
  client: 'c1',
  request,
  status,
  what: { verb: 'put', key: 'a', value: '1' },
  text: 'OK',
  revision: 2,
  value: null,
})
const ms = (at: number): number => at

test("a caption's dwell time grows with its length, up to 4.5 seconds", () => {
  expect(captionDwellMs({ length: 20, msPerChar: 45 })).toBe(2400)
  expect(captionDwellMs({ length: 20, msPerChar: getLanguagePack('zh').locale.readingMsPerChar })).toBe(3700)
  expect(captionDwellMs({ length: 400, msPerChar: 45 })).toBe(4500)
})

test('a higher-priority caption preempts the current one', () => {
  expect(pickCaptionWhilePlaying([commit(0, 0), vote(1, 1100)], 1101, ms)?.caption.event.id).toBe(1)
})

test('a caption of equal or lower priority waits for the dwell time to end, and is shown if it has not expired', () => {
  const events = [vote(0, 0), commit(1, 2000)]
  expect(pickCaptionWhilePlaying(events, 2100, ms)?.caption.event.id).toBe(0)
  expect(pickCaptionWhilePlaying(events, 3400, ms)?.caption.event.id).toBe(1)
})

test('a caption that waited longer than its own dwell time is skipped', () => {
  const events = [vote(0, 0), commit(1, 10), vote(2, 20)]
  expect(pickCaptionWhilePlaying(events, 3301, ms)?.caption.event.id).toBe(2)
  expect(pickCaptionWhilePlaying(events, 99_000, ms)?.caption.event.id).toBe(2)
})

test('the last caption stays when none is waiting', () => {
  expect(pickCaptionWhilePlaying([commit(0, 0)], 60_000, ms)?.caption.event.id).toBe(0)
  expect(pickCaptionWhilePlaying([], 60_000, ms)).toBeNull()
})

test("stepping shows the step's highest-priority event, or else the last earlier one", () => {
  const events = [commit(0, 5), vote(1, 10), commit(2, 10)]
  expect(pickCaptionAtStep(events, { at: 10, seq: 0 })?.event.id).toBe(1)
  expect(pickCaptionAtStep(events, { at: 11, seq: 0 })?.event.id).toBe(2)
})

test('event kinds are ranked in order of importance', () => {
  const order: readonly TraceEventData[] = [
    { kind: 'violation', claim: 'log matching', members: ['n1'], index: 1, term: 1, detail: '' },
    { kind: 'crashed', member: 'n1', role: 'leader', lostEntries: 0, lostBytes: 0, shrankBy: 0 },
    voteRejection,
    won,
    { kind: 'truncated', member: 'n1', from: 9, last: 9, oldTerm: 1, newTerm: 2, entries: [] },
    committing,
    done(1, 'timeout'),
    {
      kind: 'campaign',
      member: 'n1',
      type: 'election',
      term: 2,
      joint: false,
      quorum: 2,
      voters: 3,
      last: { term: 1, index: 9 },
    },
    sent(1, false),
  ]
  const ranks = order.map((facts) => captionPriorityIndex(event(0, 0, facts)))
  expect(ranks).toEqual([...ranks].sort((a, b) => (a ?? 99) - (b ?? 99)))
  expect(new Set(ranks).size).toBe(order.length)
})

test('a write from the user outranks a write from the workload', () => {
  const before = [event(0, 0, sent(1, true)), event(1, 0, sent(2, false))]
  expect(captionPriorityIndex(event(2, 1, done(1, 'ok')), before)).toBeLessThan(
    captionPriorityIndex(event(3, 1, done(2, 'ok')), before) ?? 0,
  )
})

test('a new caption stays for a minimum time, unless a user action or a failure preempts it', () => {
  const passed = ranked(0, 0, {
    kind: 'proposed',
    member: 'n1',
    request: 1,
    outcome: 'forwarded',
    lead: 'n2',
    index: 0,
  })
  expect(pickCaptionWhilePlaying([passed, commit(1, 40)], 900, ms)?.caption.event.id).toBe(0)
  expect(pickCaptionWhilePlaying([passed, commit(1, 40)], 1000, ms)?.caption.event.id).toBe(1)
  const crash = ranked(1, 40, {
    kind: 'crashed',
    member: 'n1',
    role: 'leader',
    lostEntries: 0,
    lostBytes: 0,
    shrankBy: 0,
  })
  expect(pickCaptionWhilePlaying([passed, crash], 41, ms)?.caption.event.id).toBe(1)
})
