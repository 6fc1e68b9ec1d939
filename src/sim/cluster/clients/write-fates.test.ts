import { expect, test } from 'vitest'

import { randomRecording } from '../../../../tests/support/fuzz/random-run.ts'
import { playLabScript } from '../../../../tests/support/play.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { needsTakeOver } from '../inputs/take-over.ts'
import { RecordingPlayer } from '../player.ts'
import type { Simulation } from '../simulation.ts'

const put = (key: string, port = 2379): string =>
  `as you etcdctl --endpoints=127.0.0.1:${port} put ${key} 1 &`
const all = (verb: string, flags = ''): string =>
  ['n1', 'n2', 'n3'].map((name) => `${verb} ${name}${flags}`).join('; ')
const STORY_PUT = 'etcdctl --endpoints=127.0.0.1:2379 put story 1 &'
const ISOLATE = 'partition n1 | n2 n3'
const OUTAGE = `${all('crash')}; wait 100ms; ${all('restart')}; wait 4s`

/** Plays lines, separated by semicolons, from 1.05 s on, when n1 leads three members. */
const play = (lines: string) =>
  playLabScript(`wait 50ms; campaign n1; wait 1s; ${lines}`.replaceAll('; ', '\n'), 1, 3)
const listFates = ({ trace }: Simulation) =>
  trace.since(0).filter(({ kind }) => /^(write|outage)-/.test(kind))

test.each([
  [
    'acknowledged writes survive a full outage',
    `${put('a')}; ${put('b')}; wait 1s; ${OUTAGE}`,
    [{ survived: { count: 2, isLate: false }, lost: null, others: 0 }],
  ],
  ['a minority’s crash is no outage', `${put('a')}; wait 1s; crash n1; wait 3s; restart n1; wait 1s`, []],
  [
    'a new leader’s first commit dooms all writes of the old one, and no timeout repeats that',
    `${ISOLATE}; ${put('a')}; ${put('b')}; wait 6s`,
    [{ kind: 'write-lost', count: 2, why: 'uncommitted' }],
  ],
  [
    'a write that was lost earlier is no survivor',
    `${put('a')}; wait 1s; ${ISOLATE}; ${put('b')}; wait 6s; heal; ${OUTAGE}`,
    [{ kind: 'write-lost' }, { survived: { count: 1 }, lost: null, others: 1 }],
  ],
  [
    'the end of an outage does not repeat a loss',
    `crash n2; crash n3; wait 3s; ${put('a')}; wait 6s; restart n2; wait 4s`,
    [{ why: 'never-appended' }, { survived: null, lost: null }],
  ],
  [
    'a write that is sent once the majority is back is no survivor',
    `crash n2; crash n3; restart n2; ${put('a')}; wait 2s`,
    [{ survived: null, lost: null, others: 0 }],
  ],
  [
    'an acknowledged write is lost with all disks',
    `${put('a')}; wait 1s; ${all('crash')}; ${all('wipe')}; ${all('restart')}; wait 4s`,
    [{ survived: null, lost: { why: 'acknowledged' } }],
  ],
  [
    'a write is lost as soon as a resumed member discards it',
    `pause n2; ${put('a', 22379)}; wait 6s; resume n2; wait 1ms`,
    [{ why: 'never-appended' }],
  ],
  ['a timeout alone loses nothing', `crash n2; crash n3; ${put('a')}; wait 9s`, []],
  [
    'a write can commit after its timeout',
    `partition n1 | n2 | n3; ${put('a')}; wait 6s; crash n3; heal; wait 5s`,
    [{ kind: 'write-committed' }],
  ],
  [
    'a write can commit after its timeout and an outage',
    `crash n2; crash n3; ${put('a')}; wait 6s; restart n2; wait 5s`,
    [{ survived: { isLate: true } }],
  ],
  [
    'a write can commit after it was interrupted',
    `${put('a')}; wait 20ms; interrupt; wait 1s`,
    [{ kind: 'write-committed', entry: null }],
  ],
  [
    'an interrupted transaction that only reads is not lost',
    `printf '\\nget a\\n\\n\\n' | as you etcdctl txn &; wait 12ms; interrupt; wait 1s`,
    [],
  ],
  [
    'a write that never reaches the leader is lost at its timeout',
    `partition n2 | n1 n3; ${put('a', 22379)}; wait 5100ms`,
    [{ why: 'never-appended' }],
  ],
  [
    'a write that waits for a leader is lost at its timeout',
    `${ISOLATE}; wait 3s; ${put('a')}; wait 5100ms`,
    [{ why: 'never-appended' }],
  ],
  [
    'a write is lost before its fsync',
    `${put('a')}; wait 1s; ${all('slow-disk', ' 90ms')}; ${put('b')}; wait 60ms; ${OUTAGE}`,
    [{ survived: { count: 1 }, lost: { what: { key: 'b' }, why: 'uncommitted' } }],
  ],
  [
    'an acknowledged write is lost without fsync',
    `${all('crash')}; ${all('restart', ' --unsafe-no-fsync')}; wait 4s; ${put('a')}; wait 200ms; ${OUTAGE}`,
    [{ lost: null }, { survived: null, lost: { why: 'acknowledged' } }],
  ],
])('%s', (_, lines, expected) => {
  expect(listFates(play(lines).sim)).toMatchObject(expected)
})

const LOST_THEN_OUTAGE = `${ISOLATE}; ${STORY_PUT}; wait 6s; heal; ${put('a', 22379)}; wait 1s; ${OUTAGE}`
const ONLY_YOURS_SURVIVES = { survived: { count: 1, isYours: true }, lost: null, others: 0 }

test.each([
  ['that is lost before the takeover is never reported', LOST_THEN_OUTAGE, 7_000_000, [ONLY_YOURS_SURVIVES]],
  [
    'that is lost after it is reported, but counts in no later outage',
    LOST_THEN_OUTAGE,
    1_100_000,
    [{ kind: 'write-lost', isYours: false, entry: { term: 2 } }, ONLY_YOURS_SURVIVES],
  ],
  [
    'that succeeds after it counts in no later outage',
    `${STORY_PUT}; ${put('a')}; wait 1s; ${OUTAGE}`,
    1_060_000,
    [ONLY_YOURS_SURVIVES],
  ],
])('a story’s write %s', (_, lines, takeOverAt, expected) => {
  const { recording, sim } = play(lines)
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(takeOverAt))
  player.sim.apply({ kind: 'take-over' })
  player.runTo(sim.pos)
  expect(listFates(player.sim)).toMatchObject(expected)
})

test('a story needs a takeover for as long as a write is unsettled', () => {
  const player = RecordingPlayer.start(play(`${STORY_PUT}; wait 1s`).recording)
  const needsItAt = (at: number): boolean => {
    player.runTo(posAtEndOfInstant(at))
    return needsTakeOver(player.sim.cluster)
  }
  expect([1_040_000, 1_070_000, 1_500_000].map(needsItAt)).toEqual([false, true, false])
})

test('in random runs, no member ever applies a write that is reported as lost', () => {
  let lost = 0
  for (const seed of fuzzSeeds(20)) {
    const recording = randomRecording(seed, 12_000_000)
    const inputs = recording.inputs.map(({ pos, input }) => ({
      pos,
      input: input.kind === 'client' ? { ...input, client: USER_CLIENT_NAME } : input,
    }))
    const player = RecordingPlayer.start({ ...recording, inputs })
    player.runTo(posAtEndOfInstant(20_000_000))
    if (player.sim.tampered) continue
    const gone = player.sim.cluster.userWrites.filter(({ fate }) => fate === 'lost')
    const applied = new Set(
      player.sim.trace
        .since(0)
        .flatMap((event) => (event.kind === 'applied' ? `${event.index} ${event.term}` : [])),
    )
    expect(
      gone.filter(({ entries }) => entries?.some(({ index, term }) => applied.has(`${index} ${term}`))),
      `seed ${seed}`,
    ).toEqual([])
    lost += gone.length
  }
  expect(lost).toBeGreaterThan(0)
})
