import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'

import type { CaptionFacts } from '../../src/web/ui/captions/frame-caption.ts'
import { listContradictions, listFalseNumbers } from '../support/captions/oracle.ts'
import { playRandomly, PRESETS, samplePage } from '../support/captions/random-play.tsx'
import { hasObstacleHeld, listFalseCauses } from '../support/captions/request-causes.ts'
import { areVerdictsTrue } from '../support/captions/request-facts.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { driveSession } from '../support/session-driver.ts'

// Node has no window to measure.
beforeAll(() => void vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false })))
afterAll(() => void vi.unstubAllGlobals())

/** In these, a leader removes itself, a member exits under a caption that counts the survivable crashes, and an empty log matches. */
const REGRESSION_SEEDS = [196, 216, 5067]
/** In these, a member that is starting holds back a read, and a leader ignores a membership change. */
const TIMEOUT_SEEDS = [29, 35]

test.each([...fuzzSeeds(PRESETS.length), ...REGRESSION_SEEDS, ...TIMEOUT_SEEDS])(
  'in free play with seed %i, no caption or number contradicts the page',
  async (seed) => {
    const [found, failures] = [new Set<string>(), new Set<string>()]
    for await (const sample of playRandomly(seed)) {
      // A pause changes only the caption.
      if (!sample.isPaused)
        for (const problem of [...listFalseNumbers(sample), ...listFalseCauses(sample, failures)])
          found.add(`${problem} (${sample.pill})`)
      for (const other of listContradictions(sample))
        found.add(`“${sample.caption.text}” contradicts ${other} (${sample.view}; ${sample.pill})`)
    }
    expect([...found]).toEqual([])
  },
)

test.each([
  [
    ['etcdctl put a b', 'wait 200ms', 'crash n1', 'wait 200ms'],
    'n1',
    /^n1 restarts\. It replays its WAL, and recovers term 2 and its log up to entry \d+/,
  ],
  [
    ['etcdctl member add n6 --peer-urls=http://10.0.0.6:2380', 'start n6', 'crash n6', 'wait 200ms'],
    'n6',
    /^n6 restarts\. Its WAL has no entries yet/,
  ],
])('after %j, the caption says what %s has recovered', async (lines, member, text) => {
  const { session, playFor } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  session.store.getInitialState = session.store.getState
  for (const line of lines) await session.runLine(line, false)
  session.playFreely()
  await session.act({ kind: 'restart', member })
  await playFor(100)
  const sample = samplePage(session, true)
  expect(sample.caption.text).toMatch(text)
  expect(listContradictions(sample)).toEqual([])
})

test('the oracle rejects invented verdicts', async () => {
  const { session, playFor } = await driveSession()
  session.store.getInitialState = session.store.getState
  for (const request of [
    { verb: 'put', key: 'a', value: '1' },
    { verb: 'get', key: 'a', serializable: true },
  ] as const) {
    await session.act({ kind: 'client', client: 'you', request, to: ['n3'] })
    await playFor(10_000)
  }
  await session.isolate('n3')
  await session.act({
    kind: 'client',
    client: 'you',
    request: { verb: 'put', key: 'b', value: '2' },
    to: ['n3'],
  })
  await playFor(2000)
  const sample = samplePage(session, true)
  session.dispose()
  expect(listContradictions(sample)).toEqual([])

  // The first write has succeeded, the second is undecided, and the third was never sent.
  const [first, , second] = sample.world.clients[0]!.requests.map(({ request }) => request).toSorted(
    (a, b) => a - b,
  )
  const events = [first, second, 999].flatMap((request) => {
    const write = { request, count: 1 }
    return [
      ...['uncommitted', 'never-appended', 'acknowledged'].map((why) => ({
        kind: 'write-lost',
        ...write,
        why,
      })),
      { kind: 'write-committed', ...write },
      { kind: 'outage-ended', survived: write, lost: null },
    ]
  })
  const stale = { kind: 'readDone', verdict: { kind: 'stale' } }
  const invented = [
    ...events.map((event) => ({ kind: 'milestone', event })),
    { kind: 'milestone', event: { kind: 'client-done', request: first! + 1 }, summary: stale },
    ...['proposal-lost', 'overwritten'].map((kind) => ({
      kind: 'request',
      request: second,
      obstacle: { kind },
    })),
  ] as readonly CaptionFacts[]
  const caption = (facts: CaptionFacts) => ({ ...sample.caption, facts })
  expect(invented.filter((facts) => areVerdictsTrue({ ...sample, caption: caption(facts) }))).toEqual([])

  const kinds = ['down', 'paused', 'no-majority', 'slow-disk', 'proposal-lost', 'message-loss'] as const
  const listHeld = (request: number) =>
    kinds.filter((kind) =>
      hasObstacleHeld(request, { kind, member: 'n3', peer: 'n1', why: 'cut' }, sample.listHistory()),
    )
  expect([first!, second!].map(listHeld)).toEqual([[], ['no-majority']])
})
