/**
 * Checks the causes of requests by intervention: if the faults that a cause blames are repaired, and no others, that cause must
 * end or change. The repairs are worked out from the script of faults alone.
 */
import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { type RequestCause, toObstacle, WAIT_ENDS } from '../../src/model/frames/request-cause.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { defaultPatchRelease, MINOR_VERSIONS } from '../../src/model/releases/release-name.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { createTestRecording } from '../support/runs.ts'
import { coveringSeeds } from '../support/seeds.ts'

const [FAULTS_FROM_MS, STUCK_AT_MS] = [3000, 7000]
/** Enough for an election with a split vote. Requests that outlast it have their own timeout later. */
const RECOVERY_MS = 4500
const SLOW_MS = 1500

const REQUESTS: readonly ClientRequest[] = [
  { verb: 'put', key: 'a', value: '1' },
  { verb: 'put', key: 'b', value: '2' },
  { verb: 'del', key: 'a' },
  { verb: 'get', key: 'a', serializable: false },
  { verb: 'get', key: 'a', serializable: true },
  { verb: 'get', key: 'a', serializable: false, revision: 999 },
  { verb: 'lease-grant', ttl: 60, id: '0' },
  { verb: 'lease-revoke', id: '1' },
  { verb: 'lease-timetolive', id: '1', keys: false },
  { verb: 'compaction', revision: 1, physical: true },
  { verb: 'alarm-list' },
  { verb: 'member-list', linearizable: true },
  { verb: 'member-promote', id: '1' },
  { verb: 'move-leader', id: '1' },
  { verb: 'status' },
  { verb: 'defragment' },
]

type Timed = readonly [ms: number, input: Input]

/** The faults that are in effect, each with its repair and the members that it concerns. */
type Faults = Map<string, { readonly repair: Input; readonly members: readonly string[] }>

function createScript(rng: Rng, names: readonly string[]): { inputs: readonly Timed[]; faults: Faults } {
  const faults: Faults = new Map()
  const inputs: Timed[] = []
  const times = Array.from({ length: rng.between(2, 7) }, () =>
    rng.between(FAULTS_FROM_MS, STUCK_AT_MS - 100),
  )
  for (const ms of times.toSorted((a, b) => a - b)) {
    const member = rng.pick(names)
    const other = rng.pick(names.filter((name) => name !== member))
    const [link, disk] = [{ from: member, to: other }, { kind: 'slow-disk', member } as const]
    const process = [`process ${member}`, [member]] as const
    const cut = (from: string, to: string) =>
      [
        `cut ${from} ${to}`,
        [from, to],
        { kind: 'cut', from, to },
        { kind: 'restore-link', from, to },
      ] as const
    const peers = names.filter((name) => name !== member)
    const choices: readonly (readonly (readonly [string, readonly string[], Input, Input])[])[] = [
      [[...process, { kind: 'crash', member }, { kind: 'restart', member }]],
      [[...process, { kind: 'crash', member }, { kind: 'restart', member }]],
      [[...process, { kind: 'pause', member }, { kind: 'resume', member }]],
      [cut(member, other)],
      peers.flatMap((peer) => [cut(member, peer), cut(peer, member)]),
      [[`disk ${member}`, [member], { ...disk, micros: 1000 * SLOW_MS }, { ...disk, micros: 4000 }]],
      [
        [
          `latency ${member} ${other}`,
          [member, other],
          { kind: 'latency', ...link, micros: 1000 * SLOW_MS },
          { kind: 'latency', ...link, micros: 10_000 },
        ],
      ],
      [['loss', [], { kind: 'loss', permille: 700 }, { kind: 'loss', permille: 0 }]],
    ]
    for (const [key, members, fault, repair] of rng.pick(choices)) {
      const known = faults.get(key)
      inputs.push([ms, known?.repair ?? fault])
      if (!faults.delete(key)) faults.set(key, { repair, members })
    }
  }
  for (let i = 0; i < 8; i++) {
    const send = {
      kind: 'client',
      client: `c${i}`,
      to: [rng.pick(names)],
      request: rng.pick(REQUESTS),
    } as const
    inputs.push([rng.between(STUCK_AT_MS - 2000, STUCK_AT_MS - 50), { ...send, timeoutMicros: 7_000_000 }])
  }
  return { inputs: inputs.toSorted(([a], [b]) => a - b), faults }
}

/** Returns the repairs of the faults that a cause blames. A missing leader blames none: an election must end it. */
function listRepairs(cause: RequestCause, faults: Faults): readonly Input[] {
  const { blocker } = cause
  const pick = (isBlamed: (key: string, members: readonly string[]) => boolean): readonly Input[] =>
    [...faults].flatMap(([key, { repair, members }]) => (isBlamed(key, members) ? repair : []))
  switch (blocker?.kind) {
    case 'down':
    case 'paused':
      return pick((key) => key === `process ${blocker.member}`)
    case 'peer-paused':
      return pick((key) => key === `process ${blocker.peer}`)
    case 'slow-disk':
      return pick((key) => [blocker.member, ...(blocker.others ?? [])].some((name) => key === `disk ${name}`))
    case 'message-loss':
      return pick((key) => key === 'loss')
    case 'slow-network':
      return pick((key) => key.startsWith('latency'))
    case 'leader-unheard':
    case 'deaf':
      return pick((key, [, to]) => key.startsWith('cut') && to === blocker.member)
    case 'leader-unreachable':
      return pick((key, members) => key.startsWith('cut') && members.includes(blocker.member))
    case 'no-majority':
    case 'stuck-leader':
      return pick(
        (key, members) =>
          key.startsWith('process') || (key.startsWith('cut') && members.includes(blocker.member)),
      )
    default:
      return []
  }
}

/** Returns whether a run elects a leader by itself, but only after `RECOVERY_MS`. Where only one member can win, rivals may delay it. */
function isElectionSlow(run: SeekableRun): boolean {
  run.moveTo(posAtEndOfInstant(1000 * (STUCK_AT_MS + 60_000)))
  const won = run
    .listActivities()
    .milestones.find(({ name, event }) => name === 'won' && event.at > 1000 * STUCK_AT_MS)
  return won !== undefined && won.event.at > 1000 * (STUCK_AT_MS + RECOVERY_MS - 100)
}

test.each(MINOR_VERSIONS)(
  'on etcd %s, every request has a cause, and repairing what it blames ends it',
  (minor) => {
    const problems = new Set<string>()
    const kinds = new Set<string>()
    /** The causes that would have lasted without the repair. */
    let decisive = 0
    for (const seed of coveringSeeds(12)) {
      const rng = Rng.fromSeed(seed).fork(minor)
      const names = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, rng.pick([3, 5]))
      const { inputs, faults } = createScript(rng, names)
      const start = (repairs: readonly Input[]): SeekableRun => {
        const all = [...inputs, ...repairs.map((input): Timed => [STUCK_AT_MS + 1, input])]
        const recorded = all.map(([ms, input]) => ({ pos: posAtEndOfInstant(1000 * ms), input }))
        return new SeekableRun(
          createTestRecording(recorded, names.length, seed, { release: defaultPatchRelease(minor) }),
          [],
        )
      }
      const play = (repairs: readonly Input[]) => {
        const run = start(repairs)
        return (ms: number) => {
          run.moveTo(posAtEndOfInstant(1000 * ms))
          const { sim, history } = run
          const world = buildWorldFromSim(sim, run.analysisAt(sim.pos))
          return sim.clients
            .flatMap(({ requests }) => requests)
            .filter(({ isForeground }) => isForeground)
            .map((one) => ({ ...one, cause: history.requests.causeOf(one.request, sim, world) }))
        }
      }
      const report = (one: { request: number; what: ClientRequest; cause: unknown }, problem: string) =>
        problems.add(`seed ${seed}, ${one.what.verb} ${one.request}: ${problem} ${JSON.stringify(one.cause)}`)

      const lookAt = play([])
      const changedAnyway = new Set<number>()
      const decided = new Map<number, string>()
      let stuck: ReturnType<typeof lookAt> = []
      for (let ms = STUCK_AT_MS - 2000; ms <= STUCK_AT_MS + 7500; ms += 100)
        for (const one of lookAt(ms)) {
          if (one.state !== 'ok' && one.cause === null && one.refusal == null)
            report(one, `${one.state} without a cause`)
          if (ms === STUCK_AT_MS && one.state === 'waiting') stuck = [...stuck, one]
          const before = stuck.find(({ request }) => request === one.request)
          const isSame = before === undefined || JSON.stringify(before.cause) === JSON.stringify(one.cause)
          if (!isSame && ms <= STUCK_AT_MS + RECOVERY_MS) changedAnyway.add(one.request)
          // A client whose member has crashed starts a new attempt, with a cause of its own.
          if (one.cause?.wait.kind === 'connection') decided.delete(one.request)
          const text = JSON.stringify([one.cause?.wait, one.cause?.blocker?.kind])
          if ((decided.get(one.request) ?? text) !== text)
            report(one, `changed from ${decided.get(one.request)}`)
          if (one.cause !== null && WAIT_ENDS[one.cause.wait.kind] === 'never') decided.set(one.request, text)
        }

      for (const one of stuck) {
        const { cause, request } = one
        if (cause === null) continue
        kinds.add(toObstacle(cause).kind)
        const isFinal = WAIT_ENDS[cause.wait.kind] === 'never'
        const lookAtFork = play(
          isFinal ? [...faults.values()].map(({ repair }) => repair) : listRepairs(cause, faults),
        )
        const find = (ms: number) => lookAtFork(STUCK_AT_MS + ms).find((other) => other.request === request)!
        if (isFinal) {
          if (find(7500).state === 'ok') report(one, 'succeeds despite its final cause')
          continue
        }
        if (!changedAnyway.has(request)) decisive++
        let hasChanged = false
        for (let ms = 50; ms <= RECOVERY_MS && !hasChanged; ms += 100) {
          const now = find(ms)
          hasChanged = JSON.stringify(now.cause) !== JSON.stringify(cause)
        }
        if (
          !hasChanged &&
          !(cause.blocker?.kind === 'no-leader' && isElectionSlow(start(listRepairs(cause, faults))))
        )
          report(one, `outlasts the repair, with ${[...faults.keys()].join(', ')}`)
      }
    }
    expect([...problems]).toEqual([])
    expect(kinds.size).toBeGreaterThan(4)
    expect(decisive).toBeGreaterThan(10)
  },
)
