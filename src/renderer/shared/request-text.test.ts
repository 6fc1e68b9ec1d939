import { expect, test } from 'vitest'

import type { ClientRequestView } from '../../model/frames/world.ts'
import { createCatalogTranslator } from '../../i18n/translator.ts'
import type { DrawInputs } from './draw-context.ts'
import { describeUserRequest, formatRequestState, listCommandForms } from './request-text.ts'

const PUT = { verb: 'put', key: 'a', value: '1' } as const
const GET = { verb: 'get', key: 'a', serializable: false } as const
const TXN = { verb: 'txn', compare: [], success: [PUT], failure: [] } as const
const TTL = { verb: 'lease-timetolive', id: '1a', keys: false } as const
const OLDEST = {
  ...GET,
  span: { kind: 'prefix' },
  sortTarget: 'CREATE',
  limit: 1,
  maxCreateRevision: 5,
} as const
const WATCH = {
  verb: 'watch',
  key: 'a/694d77aa9e38260f',
  revision: 2,
  prevKv: false,
  filters: [],
  progressNotify: false,
} as const
const FAILED = { kind: 'condition-failed', hasElse: true, isKeyMissing: false } as const
const SENT = {
  what: PUT,
  to: 'n2',
  state: 'ok',
  sentAt: 1e6,
  deadline: 6e6,
  text: '',
  revision: 7,
}

test.each<[Partial<ClientRequestView>, string, string]>([
  [{ state: 'waiting' }, 'waiting 0.5 / 5 s', 'waiting'],
  [{ state: 'waiting', deadline: 1e10 }, 'waiting 0.5 s', 'waiting'],
  [{ state: 'waiting', responseCount: 1 }, 'listening', 'listening'],
  [{ state: 'waiting', eventCount: 2 }, 'got 2 events', 'got 2 events'],
  [{}, 'ok · revision 7', 'ok'],
  [{ what: GET, value: 'red' }, 'n2: red', 'red'],
  [{ what: GET, value: null }, 'n2: no such key', 'no such key'],
  [{ what: { ...GET, span: { kind: 'prefix' } }, text: 'a\n1' }, 'ok · revision 7', 'ok'],
  [{ what: OLDEST, text: 'a\n1' }, 'ok · revision 7', 'ok'],
  [{ what: OLDEST, finding: { kind: 'no-keys' } }, 'no keys', 'no keys'],
  [
    { what: { ...OLDEST, inLine: true }, finding: { kind: 'queued' } },
    'not first in line',
    'not first in line',
  ],
  [{ what: WATCH, state: 'waiting', responseCount: 1 }, 'listening', 'listening'],
  [{ what: { ...WATCH, inLine: true }, state: 'waiting' }, 'waiting for its release', 'waiting'],
  [{ what: { verb: 'member-list' } }, 'ok', 'ok'],
  [{ what: TXN, finding: FAILED }, 'condition not met', 'condition not met'],
  [{ finding: { kind: 'alarms', alarms: [] } }, 'no alarms', 'no alarms'],
  [{ finding: { kind: 'alarms', alarms: ['NOSPACE'] } }, 'alarm: NOSPACE', 'alarm: NOSPACE'],
  [{ what: { verb: 'status' }, finding: { kind: 'leader' } }, 'is the leader', 'is the leader'],
  [{ what: { verb: 'lease-list' }, finding: { kind: 'leases', count: 0 } }, '0 leases', '0 leases'],
  [{ what: TTL, finding: { kind: 'lease-expired' } }, 'lease expired', 'lease expired'],
  [{ what: TTL, finding: { kind: 'lease-left', seconds: 3 } }, '3 s left', '3 s left'],
  [
    { what: { verb: 'del', key: 'a' }, finding: { kind: 'nothing-deleted' } },
    'nothing deleted',
    'nothing deleted',
  ],
  [{ state: 'lost' }, 'outcome unknown', 'no reply'],
  [{ state: 'timeout', what: GET }, 'timed out', 'no reply'],
  [{ state: 'unavailable' }, 'no connection', 'no reply'],
  [{ state: 'error', failure: 'interrupted' }, 'interrupted', 'interrupted'],
  [{ state: 'error', failure: 'interrupted', what: GET }, 'canceled', 'canceled'],
  [
    {
      state: 'error',
      failure: 'interrupted',
      what: { verb: 'lease-keep-alive', id: '1a' } as ClientRequestView['what'],
    },
    'renewals stopped',
    'renewals stopped',
  ],
  [{ state: 'error' }, 'refused', 'refused'],
  [{ what: WATCH }, 'canceled by the server', 'canceled by the server'],
  [{ what: GET, value: '' }, 'n2: empty value', 'empty value'],
  [{ finding: { kind: 'auth-on' } }, 'auth is on', 'auth is on'],
  [{ finding: { kind: 'auth-off' } }, 'auth is off', 'auth is off'],
  [{ finding: { kind: 'not-leader' } }, 'not the leader', 'not the leader'],
  [{ finding: { kind: 'no-leader' } }, 'no leader', 'no leader'],
  [{ state: 'error', failure: 'compacted' }, 'error: compacted', 'error: compacted'],
  [{ what: OLDEST, text: 'log\netcdserver: mvcc: database space exceeded' }, 'ok · revision 7', 'ok'],
])('a request with %j reads "%s", or briefly "%s"', (changes, full, brief) => {
  const request = { ...SENT, responseCount: 0, ...changes } as ClientRequestView
  const t = createCatalogTranslator('picture', 'en')
  expect(formatRequestState(request, 1_500_000, t)).toBe(full)
  expect(formatRequestState(request, 1_500_000, t, 'brief')).toBe(brief)
})

test.each<[Partial<ClientRequestView>, string]>([
  [{}, 'sending'],
  [{ what: GET }, 'reading'],
  [{ status: { kind: 'appended', entry: { index: 9, term: 2 }, isCommitted: false } }, 'replicating'],
  [{ status: { kind: 'replying' } }, 'replying'],
  [{ obstacle: { kind: 'proposal-lost', member: 'n1', peer: 'n2', why: 'loss' } }, 'waiting'],
  [{ obstacle: { kind: 'awaits-retry', member: 'n1' } }, 'waiting'],
  [{ isForeground: false }, 'waiting'],
])('until it is stuck, a request with %j names its phase, "%s", and has no clock', (changes, phase) => {
  const request = {
    ...SENT,
    state: 'waiting',
    isForeground: true,
    responseCount: 0,
    ...changes,
  } as ClientRequestView
  expect(formatRequestState(request, request.sentAt + 40_000, createCatalogTranslator('picture', 'en'))).toBe(
    phase,
  )
})

test.each<[Parameters<typeof listCommandForms>[0], string[]]>([
  [{ what: { ...GET, revision: 3 } }, ['get a --rev=3']],
  [{ what: { ...GET, revision: 3, serializable: true } }, ['get a --rev=3']],
  [{ what: { verb: 'member-remove', id: 'abc' }, about: 'n3' }, ['member remove n3', 'remove n3', 'remove']],
  [{ what: { ...PUT, key: '/app/release' } }, ['put /app/release 1', 'put …release 1', 'put …ease 1']],
  [{ what: TXN }, ['txn put a 1', 'txn: put a 1', 'txn']],
  [
    { what: { ...TXN, failure: [{ ...PUT, key: 'b' }] }, finding: FAILED },
    ['txn put a 1; else put b 1', 'txn else: put b 1', 'txn'],
  ],
])('a command is shortened step by step, but never loses its key: %j', (request, forms) => {
  expect([...new Set(listCommandForms(request))]).toEqual(forms)
})

test('adding a learner never looks like adding a voter', () => {
  const what = { verb: 'member-add', name: 'n4', peerURLs: [], learner: true } as const
  for (const form of listCommandForms({ what })) expect(form).toContain('learner')
})

test('a serializable read never looks like a default one', () => {
  expect(listCommandForms({ what: { ...GET, serializable: true } })).toEqual([
    'get a --consistency=s',
    'serializable get a',
    'serializable get',
    'serializable',
  ])
})

test.each([
  ['waiting', 'Waiting'],
  ['timeout', 'Timed out'],
])(
  'a lost write whose state is %s has the result that its client knows, and names its member',
  (state, result) => {
    const status = {
      kind: 'lost',
      reportedAt: 2e6,
      supersededIn: 3,
      obstacle: { kind: 'overwritten', member: 'n2', index: 9 },
    }
    const request = { ...SENT, responseCount: 0, state, status } as ClientRequestView
    const context = { at: 3e6, t: createCatalogTranslator('picture', 'en') } as DrawInputs
    const { results, reasons } = describeUserRequest(request, context)
    expect(results.at(-1)).toBe(result)
    expect(reasons).toEqual(['Sent to n2, it can never commit', 'Write lost via n2', 'n2: lost'])
  },
)
