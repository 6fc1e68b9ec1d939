import { expect, onTestFinished, test, vi } from 'vitest'

import { idToHex } from '../../src/base/id64.ts'
import { Rng } from '../../src/base/rng.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Input, SimInputOfKind } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { defaultAppClusterConfig, SAFETY_RULES } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { type Recording, recordingToJson } from '../../src/model/recording/recording.ts'
import type { WhatIfChange, WhatIfReport } from '../../src/model/what-if.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { INVARIANT_CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import { createKeptRun, identify } from '../../src/web/session/kept/kept-run.ts'
import { ParkedRuns } from '../../src/worker/run/parked-runs.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { finishWork } from '../../src/worker/run/sliced-work.ts'
import { handleFindCause, handleWhatIf } from '../../src/worker/what-if/what-if-query.ts'
import { createInProcessWorker } from '../support/in-process-worker.ts'
import { randomPlay } from '../support/random-play.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'

const SECOND = 1_000_000

/** Returns the playground's run, in which n3 leads, with an action every two seconds from 6 s on. */
function play(...actions: readonly Input[]): Recording {
  const inputs = actions.map((input, i) => ({ pos: { at: (6 + 2 * i) * SECOND, seq: 0 }, input }))
  return { ...DEFAULT_RECORDING, inputs: [...DEFAULT_RECORDING.inputs, ...inputs] }
}

function append(recording: Recording, at: number, input: Input): Recording {
  return { ...recording, inputs: [...recording.inputs, { pos: { at, seq: 0 }, input }] }
}

function ask(
  original: Recording,
  change: WhatIfChange,
  recording?: Recording,
  shown: SeekableRun | null = null,
): WhatIfReport {
  const stored = recording && { stored: { recording, actedAt: undefined } }
  const response = finishWork(
    handleWhatIf({ kind: 'what-if', original, change, seenTo: 0, ...stored }, shown, new ParkedRuns()),
  )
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

function rename({ seed, config }: Recording): Extract<WhatIfChange, { kind: 'setup' }> {
  const initialCluster = config.initialCluster.map((member, i) => ({ ...member, name: `etcd-${i}` }))
  return { kind: 'setup', seed, config: { ...config, initialCluster } }
}

function simAt(recording: Recording, at: number) {
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(at))
  return player.sim
}

const listActions = ({ recording, from }: WhatIfReport) =>
  recording.inputs.flatMap(({ pos, input }) => (pos.at >= from ? input : []))
const crash = (member: string): Input => ({ kind: 'crash', member })
const send = (request: ClientRequest, to = 'n3'): SimInputOfKind<'client'> => ({
  kind: 'client',
  client: 'you',
  request,
  to: [to],
})
const put = (to: string): Input => ({
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'k', value: 'v' },
  to: [to],
})

test.each(fuzzSeeds(6))('changing nothing gives the same activities, on random run %i', (seed) => {
  const original = randomRecording(seed, 3 * SECOND)
  const report = ask(original, { kind: 'setup', seed: original.seed, config: original.config })
  expect(report).toMatchObject({ differences: [], skipped: [], harm: null, mismatch: null })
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

test('an action on the leader goes to whoever leads, its repair follows it, and one on a follower goes to a follower', () => {
  const original = play(put('n3'), crash('n3'), { kind: 'restart', member: 'n3' }, crash('n5'))
  const report = ask(original, { ...resize(original, 3), seed: 5 })
  const leader = simAt(report.recording, 5 * SECOND).leader()!.name
  expect(leader).not.toBe('n3')
  const last = simAt(report.recording, report.recording.inputs.at(-1)!.pos.at - 1)
  const follower = last.members.find((one) => one !== last.leader() && one.name !== leader)!.name
  expect(listActions(report)).toEqual([
    put(leader),
    crash(leader),
    { kind: 'restart', member: leader },
    crash(follower),
  ])
  expect(report.skipped).toEqual([])
})

const SEEDS = [1, 2, 3, 4]
const LEADER_CRASH = play(crash('n3'))
const WON_AT = simAt(LEADER_CRASH, 9 * SECOND).trace.findLast((event) => event.kind === 'election')!.at
const WRITE_AFTER_ELECTION = append(LEADER_CRASH, WON_AT + 5000, put('n4'))

/** Returns the cluster just before a what-if's last action, and how its last request ends. */
function inspectLast({ recording }: WhatIfReport) {
  const { pos } = recording.inputs.at(-1)!
  const player = RecordingPlayer.start({ ...recording, inputs: recording.inputs.slice(0, -1) })
  player.runTo(pos)
  const end = simAt(recording, pos.at + 6 * SECOND)
  const { state, value } = end.findRequest(end.requestCount)?.opened ?? {}
  return { before: player.sim, state, value }
}

test.each(SEEDS)('a write that followed an election waits for it, on seed %i', (seed) => {
  const report = ask(WRITE_AFTER_ELECTION, { ...resize(WRITE_AFTER_ELECTION, 3), seed })
  const { before, state } = inspectLast(report)
  expect(listActions(report).at(-1)).toEqual(put(before.leader()!.name))
  expect([state, report.harm, report.mismatch]).toEqual(['ok', null, null])
})

test.each(SEEDS)('an action in the middle of an election stays in it, on seed %i', (seed) => {
  const original = append(LEADER_CRASH, WON_AT - 5000, crash('n1'))
  expect(inspectLast(ask(original, { ...resize(original, 7), seed })).before.leader()).toBeNull()
})

test('an election that the change itself shortens ends before such an action', () => {
  const original = append(LEADER_CRASH, 6.8 * SECOND, put('n1'))
  const report = ask(original, {
    kind: 'setup',
    seed: original.seed,
    config: { ...original.config, electionMs: 200, heartbeatMs: 20 },
  })
  expect([inspectLast(report).state, report.mismatch]).toEqual(['ok', null])
})

test('a crash that followed a write’s reply waits for it on slower disks', () => {
  const original = append(play(put('n3')), 6.2 * SECOND, crash('n3'))
  const report = ask(original, {
    kind: 'setup',
    seed: original.seed,
    config: { ...original.config, fsyncMs: 300 },
  })
  expect([inspectLast(report).state, report.harm]).toEqual(['ok', null])
})

test('an action that followed a restart waits until the member has caught up', () => {
  const restarted = play(crash('n1'), put('n3'), { kind: 'restart', member: 'n1' })
  const original = append(restarted, 10.4 * SECOND, send({ verb: 'get', key: 'k', serializable: true }, 'n1'))
  const report = ask(original, {
    kind: 'setup',
    seed: original.seed,
    config: { ...original.config, latencyMs: 150 },
  })
  expect(inspectLast(report).value).toBe('v')
})

test('a request finds the lease that its counterpart was granted', () => {
  const granted = play(send({ verb: 'lease-grant', ttl: 60, id: '0' }))
  const lease = idToHex(simAt(granted, 7 * SECOND).lastLease!)
  const original = append(granted, 7 * SECOND, send({ verb: 'put', key: 'k', value: 'v', lease }))
  const report = ask(original, { ...resize(original, 3), seed: 5 })
  expect(listActions(report).at(-1)).not.toMatchObject({ request: { lease } })
  expect(inspectLast(report).state).toBe('ok')
})

test('two followers crash on three members too, which loses the quorum, and on renamed ones, which does not', () => {
  const original = play(crash('n4'), crash('n5'), put('n3'))
  for (const [change, harm] of [
    [resize(original, 3), 'no-quorum'],
    [rename(original), null],
  ] as const) {
    const report = ask(original, change)
    const down = simAt(report.recording, report.until).members.filter(({ status }) => status === 'down')
    expect(down).toHaveLength(2)
    expect(down.map(({ name }) => name)).not.toContain(simAt(report.recording, 5 * SECOND).leader()!.name)
    expect(report).toMatchObject({ harm, mismatch: null, skipped: [] })
  }
})

test('a third follower has no counterpart on three members, so the runs are not comparable', () => {
  const original = play(
    ...['n1', 'n2', 'n4'].map((member): Input => ({ kind: 'slow-disk', member, micros: 9000 })),
  )
  expect(ask(original, resize(original, 3))).toMatchObject({
    ...{ harm: null, mismatch: 'skipped' },
    skipped: [{ input: { member: 'n4' }, error: null }],
  })
})

test('a change that makes a request fail on every seed is blamed for it', () => {
  const original = play(put('n3'))
  const config = { ...original.config, quotaBytes: 1000 }
  expect(ask(original, { kind: 'setup', seed: original.seed, config }).harm).toBe('failed-requests')
})

test.each(fuzzSeeds(6))(
  'fewer members or other names do no harm while at most one is down, on random run %i',
  (seed) => {
    const original = randomPlay(seed)
    for (const change of [resize(original, 3), rename(original)])
      expect(ask(original, change)).toMatchObject({ harm: null, skipped: [] })
  },
)

test('a request that is lost by chance makes the runs not comparable', () => {
  const original = randomPlay(24)
  expect(ask(original, resize(original, 3))).toMatchObject({ harm: null, mismatch: 'chance' })
})

test('a stored what-if is judged as it is, although a new one would have other actions', () => {
  const crashes = play(crash('n4'), crash('n5'), put('n3'))
  const change = resize(crashes, 3)
  const stored = { ...play(), config: change.config }
  const withoutCrashes = append(stored, 10 * SECOND, put('n3'))
  expect(ask(crashes, change, withoutCrashes)).toMatchObject({
    ...{ recording: withoutCrashes, harm: null, mismatch: 'skipped' },
    skipped: ['n4', 'n5'].map((member) => ({ input: crash(member), error: { why: 'no-member', member } })),
  })

  const leader = simAt(stored, 5 * SECOND).leader()!.name
  const inElection = append(
    append(stored, 6 * SECOND, crash(leader)),
    WON_AT + 5000,
    put(leader === 'n1' ? 'n2' : 'n1'),
  )
  expect(ask(WRITE_AFTER_ELECTION, change, inElection)).toMatchObject({
    ...{ recording: inElection, harm: null, mismatch: 'election', skipped: [] },
  })

  const campaign = append(append(LEADER_CRASH, 6.9 * SECOND, { kind: 'long-timers' }), 7.1 * SECOND, {
    kind: 'campaign',
    member: 'n1',
  })
  const report = ask(LEADER_CRASH, { kind: 'first', member: null, at: WON_AT }, campaign)
  expect(report).toMatchObject({ recording: campaign, first: 'n1', mismatch: null })
})

test('a stored what-if of this release gets the report that it had', () => {
  const change = resize(WRITE_AFTER_ELECTION, 3)
  const report = ask(WRITE_AFTER_ELECTION, change)
  expect(ask(WRITE_AFTER_ELECTION, change, report.recording)).toEqual(report)
})

test('the minority of a partition stays one on fewer members', () => {
  const original = play({
    kind: 'partition',
    groups: [
      ['n1', 'n3'],
      ['n2', 'n4', 'n5'],
    ],
  })
  const report = ask(original, resize(original, 3))
  const leader = simAt(report.recording, 5 * SECOND).leader()!.name
  expect(listActions(report)).toMatchObject([{ groups: [[leader], { length: 2 }] }])
})

test('a partition without a majority gains none from further members', () => {
  const original = play({ kind: 'partition', groups: [['n1', 'n2'], ['n3', 'n4'], ['n5']] })
  const [partition] = listActions(ask(original, resize(original, 7)))
  expect(partition).toMatchObject({ groups: [{ length: 3 }, { length: 2 }, { length: 2 }] })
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

test.each(['n1', 'n2', 'n5'])(
  '%s has the shortest timeout and wins if it times out first, and so does the next',
  (rival) => {
    let [original, at] = [LEADER_CRASH, WON_AT]
    for (const member of [rival, 'n4']) {
      const report = ask(original, { kind: 'first', member, at })
      const sim = simAt(report.recording, report.until)
      expect([sim.leader()?.name, report.harm, report.mismatch]).toEqual([member, null, null])
      const { timers } = sim.trace.filter((event) => event.kind === 'timer-fired').at(-1)!
      const [first, second] = timers.toSorted((a, b) => a.timeout - b.timeout)
      expect(first).toMatchObject({ member, left: 0 })
      expect(first!.timeout).toBeLessThan(second!.timeout)
      expect(first!.timeout).toBeGreaterThanOrEqual(SECOND)
      original = report.recording
      at = sim.trace.findLast((event) => event.kind === 'election')!.at
    }
  },
)

test('a disabled rule first matters when a cut-off leader would step down, and not without the cut', () => {
  const findCause = (recording: Recording) =>
    finishWork(
      handleFindCause(
        {
          kind: 'find-cause',
          recording: { ...recording, config: { ...recording.config, rulesOff: ['check-quorum'] } },
          until: 12 * SECOND,
        },
        null,
        new ParkedRuns(),
      ),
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

test('a kept what-if without a report opens with its own recording, and is judged by that', async () => {
  const spawn = () => Promise.resolve(createInProcessWorker().worker)
  const session = createSession({
    spawn,
    recording: DEFAULT_RECORDING,
    at: PLAYGROUND_START_POS,
    play: false,
    view: {},
  })
  const crashes = play(crash('n4'), crash('n5'))
  const change = resize(crashes, 3)
  const recording = { ...play(), config: change.config }
  const keep = (one: Recording) => createKeptRun('own', one, PLAYGROUND_START_POS, false)
  session.returnToRun(identify({ ...keep(recording), whatIf: { original: identify(keep(crashes)), change } }))
  await expect
    .poll(() => session.store.getState().kept.whatIf?.report?.mismatch, { timeout: 30_000 })
    .toBe('skipped')
  expect(session.recording()).toEqual(recording)
  session.dispose()
})

test.each(fuzzSeeds(2))(
  'the run on screen gives the report of a new one, and keeps its position, on random run %i',
  (seed) => {
    const original = randomPlay(seed)
    const { inputs } = original
    // It has been played further with another last action, and rewound.
    const last = inputs.at(-1)!.pos
    const shown = new SeekableRun(
      append({ ...original, inputs: inputs.slice(0, -1) }, last.at, put('n1')),
      INVARIANT_CHECKERS,
    )
    shown.moveTo(posAtEndOfInstant(last.at + 5 * SECOND))
    shown.fork(inputs.at(-2)!.pos, original)
    shown.moveTo(posAtEndOfInstant(last.at))
    shown.moveTo(PLAYGROUND_START_POS)
    const { steps } = shown.sim
    const change = resize(original, 3)
    expect(ask(original, change, undefined, shown)).toEqual(ask(original, change))
    expect([shown.sim.steps, shown.reach.at > last.at + SECOND]).toEqual([steps, true])
    shown.moveTo(posAtEndOfInstant(last.at + 20 * SECOND))
    expect(ask(original, change, undefined, shown)).toEqual(ask(original, change))
  },
)

test.each<[string, WhatIfChange]>([
  ['fewer members', resize(LEADER_CRASH, 3)],
  ['a rule off', { kind: 'rule-off', rule: 'pre-vote' }],
  ['another first timeout', { kind: 'first', member: null, at: WON_AT }],
])('asking for and opening a what-if with %s simulates one run', async (_, change) => {
  const end = posAtEndOfInstant(90 * SECOND)
  const recording = append(LEADER_CRASH, 80 * SECOND, put('n1'))
  const session = createSession({
    ...{ recording, at: end, play: false, view: { motion: 'reduced' } },
    spawn: () => Promise.resolve(createInProcessWorker().worker),
  })
  await session.seek(end)
  const step = vi.spyOn(Simulation.prototype, 'step')
  onTestFinished(() => step.mockRestore())
  await session.whatIf(change)
  const steps = step.mock.calls.length
  const report = session.store.getState().kept.whatIf!.report!
  expect(steps / simAt(report.recording, report.until).steps).toBeLessThan(1.5)
  session.dispose()
})
