import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { defaultAppClusterConfig, SAFETY_RULES } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { type Recording, recordingToJson } from '../../src/model/recording/recording.ts'
import type { WhatIfChange, WhatIfReport } from '../../src/model/what-if.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import { handleFindCause, handleWhatIf } from '../../src/worker/what-if/what-if-query.ts'
import { createInProcessWorker } from '../support/in-process-worker.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'

const SECOND = 1_000_000

/** Returns the playground's run, in which n3 leads, with an action every two seconds from 6 s on. */
function play(...actions: readonly Input[]): Recording {
  const inputs = actions.map((input, i) => ({ pos: { at: (6 + 2 * i) * SECOND, seq: 0 }, input }))
  return { ...DEFAULT_RECORDING, inputs: [...DEFAULT_RECORDING.inputs, ...inputs] }
}

function ask(original: Recording, change: WhatIfChange): WhatIfReport {
  const response = handleWhatIf({ kind: 'what-if', original, change, seenTo: 0 }, null)
  if (!response.ok) throw new Error(JSON.stringify(response.error))
  return response.value
}

function resize({ seed, config }: Recording, members: number): Extract<WhatIfChange, { kind: 'setup' }> {
  return {
    kind: 'setup',
    seed,
    config: { ...config, initialCluster: defaultAppClusterConfig(members).initialCluster },
  }
}

function simAt(recording: Recording, at: number) {
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(at))
  return player.sim
}

const listActions = ({ recording, from }: WhatIfReport) =>
  recording.inputs.flatMap(({ pos, input }) => (pos.at >= from ? input : []))
const crash = (member: string): Input => ({ kind: 'crash', member })
const put = (to: string): Input => ({
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'k', value: 'v' },
  to: [to],
})

test.each(fuzzSeeds(6))('changing nothing gives the same activities, on random run %i', (seed) => {
  const original = randomRecording(seed, 3 * SECOND)
  const report = ask(original, { kind: 'setup', seed: original.seed, config: original.config })
  expect(report).toMatchObject({ differences: [], skipped: [], harm: null })
  expect(report.recording.inputs).toEqual(original.inputs)
  expect(simAt(report.recording, report.until).hash()).toBe(simAt(original, report.until).hash())
})

test.each(fuzzSeeds(6))('Undo after any change gives the original hash, on random run %i', async (seed) => {
  const original = randomRecording(seed, 2 * SECOND)
  const rng = Rng.fromSeed(seed)
  const session = createSession({
    ...{ recording: original, at: posAtEndOfInstant(2 * SECOND), play: false, view: { motion: 'reduced' } },
    spawn: () => Promise.resolve(createInProcessWorker().worker),
  })
  await session.seek(posAtEndOfInstant(2 * SECOND))
  const hash = session.traceHash()
  const changes: readonly WhatIfChange[] = [
    resize(original, 1 + ((original.config.initialCluster.length + rng.below(4)) % 7)),
    { kind: 'rule-off', rule: rng.pick(SAFETY_RULES) },
    { kind: 'setup', seed: seed + 1, config: original.config },
  ]
  for (const change of changes) {
    await session.whatIf(change)
    const changed = session.recording()
    expect(session.store.getState().kept.whatIf?.change).toBe(change)
    expect(parseRecording(recordingToJson(changed))).toEqual({ ok: true, value: changed })
    await session.undo()
    expect([session.recording(), session.traceHash()]).toEqual([original, hash])
  }
  session.dispose()
})

test('an action on the leader goes to whoever leads, its repair follows it, and any other goes by name', () => {
  const original = play(put('n3'), crash('n3'), { kind: 'restart', member: 'n3' }, crash('n5'))
  const report = ask(original, { ...resize(original, 3), seed: 5 })
  const leader = simAt(report.recording, 5 * SECOND).leader()!.name
  expect(leader).not.toBe('n3')
  expect(listActions(report)).toEqual([put(leader), crash(leader), { kind: 'restart', member: leader }])
  expect(report.skipped).toMatchObject([{ input: crash('n5'), error: { why: 'no-member' } }])
})

test('a partition cuts off the new leader, and further members join the larger side', () => {
  const original = play({ kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] })
  const report = ask(original, resize(original, 7))
  const leader = simAt(report.recording, 5 * SECOND).leader()!.name
  const [partition] = listActions(report)
  expect(partition).toMatchObject({ groups: [[leader], { length: 6 }] })
})

test('an added member whose name is taken gets the next one, and a removal finds its member’s new ID', () => {
  const add = { verb: 'member-add', name: 'n6', peerURLs: ['http://10.0.0.6:2380'], learner: false } as const
  const { id } = simAt(DEFAULT_RECORDING, 0).member('n1')
  const request = (one: typeof add | { verb: 'member-remove'; id: string }): Input => ({
    kind: 'client',
    client: 'you',
    request: one,
    to: ['n3'],
  })
  const original = play(
    request(add),
    { kind: 'start', member: 'n6' },
    put('n3'),
    put('n3'),
    request({ verb: 'member-remove', id }),
  )
  const report = ask(original, resize(original, 7))
  const sim = simAt(report.recording, report.until)
  expect([sim.member('n8').status, sim.member('n1').membershipStatus]).toEqual(['running', 'removed'])
})

test('an action on a single message is skipped once the runs have parted', () => {
  const sent = simAt(DEFAULT_RECORDING, 6.2 * SECOND).trace.findLast((event) => event.kind === 'sent')!
  const drop = { kind: 'drop', message: sent.kind === 'sent' ? sent.msg : 0 } as const
  const original = {
    ...DEFAULT_RECORDING,
    inputs: [...DEFAULT_RECORDING.inputs, { pos: { at: sent.at + 1, seq: 0 }, input: drop }],
  }
  expect(ask(original, resize(original, 3)).skipped).toMatchObject([{ input: drop, error: null }])
})

test('with four members, two crashes lose the quorum, and the write that succeeded differs', () => {
  const original = play(crash('n1'), crash('n3'), put('n2'), put('n2'))
  const report = ask(original, resize(original, 4))
  expect(report.harm).toBe('no-quorum')
  const writes = report.differences.filter(({ was }) => was?.kind === 'request')
  expect(writes.map(({ row, was }) => [row !== null, was?.requests[0]?.decided?.view.state])).toContainEqual([
    true,
    'ok',
  ])
})

test.each(['n1', 'n2', 'n5'])('%s wins if it times out first', (member) => {
  const original = play(crash('n3'))
  const won = simAt(original, 9 * SECOND).trace.findLast((event) => event.kind === 'election')!
  const report = ask(original, { kind: 'first', member, at: won.at })
  expect(simAt(report.recording, report.until).leader()?.name).toBe(member)
  expect(report.harm).toBeNull()
})

test('a disabled rule first matters when a cut-off leader would step down, and not without the cut', () => {
  const findCause = (recording: Recording) =>
    handleFindCause(
      {
        kind: 'find-cause',
        recording: { ...recording, config: { ...recording.config, rulesOff: ['check-quorum'] } },
        until: 12 * SECOND,
      },
      null,
    )
  expect(findCause(play(put('n3')))).toEqual({ ok: true, value: null })
  const cause = findCause(play({ kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] }))
  expect(cause.ok && Math.floor(cause.value! / SECOND)).toBe(7)
})

const restart = (member: string): Input => ({ kind: 'restart', member })

test.each<[string, readonly Input[]]>([
  ['a former leader crashes again', [crash('n3'), restart('n3'), crash('n3'), restart('n3')]],
  ['a follower crashes beside the leader', [crash('n3'), crash('n1'), restart('n1'), restart('n3')]],
  [
    'a link is restored after another has been elected',
    [
      { kind: 'cut', from: 'n3', to: 'n1' },
      { kind: 'transfer', member: 'n4' },
      { kind: 'restore-link', from: 'n3', to: 'n1' },
    ],
  ],
])('on other seeds, every fault is repaired if %s', (_, actions) => {
  const original = play(...actions)
  for (const seed of [5, 7]) {
    const report = ask(original, { ...resize(original, 5), seed })
    const sim = simAt(report.recording, report.until)
    expect(sim.members.filter(({ status }) => status !== 'running')).toEqual([])
    expect(report.skipped.filter(({ input }) => input.kind !== 'transfer')).toEqual([])
  }
})

test('the sample writes stay under a setting that a new cluster would not have them with', () => {
  const original = play(put('n3'))
  const { recording } = ask(original, {
    ...resize(original, 5),
    config: { ...original.config, electionMs: 1100 },
  })
  expect(recording.inputs).toHaveLength(original.inputs.length)
})

test('Undo in an earlier what-if does not overwrite what was done in its original since', async () => {
  const spawn = () => Promise.resolve(createInProcessWorker().worker)
  const session = createSession({
    spawn,
    recording: DEFAULT_RECORDING,
    at: PLAYGROUND_START_POS,
    play: false,
    view: {},
  })
  await session.act(crash('n1'))
  const { id } = session.store.getState().kept
  await session.whatIf({ kind: 'rule-off', rule: 'pre-vote' })
  const findRecent = (wanted: string) => session.runs.listRecent().find((run) => run.id === wanted)
  const { id: whatIf } = session.store.getState().kept
  await session.undo()
  await session.act(crash('n2'))
  session.returnToRun(findRecent(whatIf))
  await session.undo()
  expect(session.recording().inputs.at(-1)?.input).toEqual(crash('n1'))
  expect(findRecent(id)?.value.recording.inputs.at(-1)?.input).toEqual(crash('n2'))
  session.dispose()
})
