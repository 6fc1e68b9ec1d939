import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { PlanGoal } from '../../src/model/steps/plan.ts'
import { ADD_MEMBER, startActingWorker, storageGoal } from '../support/acting-worker.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { rotateColumns } from '../support/scale.ts'

type Worker = ReturnType<typeof startActingWorker>

const NAMES = ['n1', 'n2', 'n3', 'n4', 'n5']
const puts = (count: number): string[] => Array.from({ length: count }, () => 'put')

const ACTIONS: readonly (readonly [string, PlanGoal, readonly string[]])[] = [
  ['Write 10', storageGoal('write-ten'), puts(10)],
  ['a lease', storageGoal('lease'), ['lease-grant', 'put']],
  ['filling a page', storageGoal('fill-page'), puts(6)],
  ['a torn write', storageGoal('torn-write'), ['put']],
  ['Add member', ADD_MEMBER, ['member-add', 'start']],
  [
    'Replace',
    { kind: 'remove-member', member: 'n5', replace: true },
    ['member-remove', 'member-add', 'start'],
  ],
]

const FAULTS: Readonly<Record<string, (worker: Worker) => unknown>> = {
  'the contact crashes': ({ act }) => act({ kind: 'crash', member: 'n1' }),
  'the leader crashes': ({ act }) => act({ kind: 'crash', member: 'n3' }),
  'all crash': ({ act }) => act(...NAMES.map((member) => ({ kind: 'crash', member }) as const)),
  'the leader pauses': ({ line }) => line('pause n3', { typed: true }),
  'the leader stops': ({ line }) => line('stop n3', { watch: false }),
  'time passes': ({ line }) => line('wait 1s', { watch: false }),
  'the leader is isolated': ({ act, state }) => {
    const others = state().world.members.flatMap(({ name }) => (name === 'n3' ? [] : name))
    return act({ kind: 'partition', groups: [['n3'], others] })
  },
}

test.each(ACTIONS)(
  '%s sends all its requests after any fault, unless one that they need fails',
  (name, goal, verbs) => {
    const row = ACTIONS.findIndex(([other]) => other === name)
    for (const [column, [fault, inject]] of Object.entries(FAULTS).entries())
      for (const ms of rotateColumns(row + column, [0, 8, 100])) {
        const label = `${fault} after ${ms} ms`
        const worker = startActingWorker()
        worker.plan(goal)
        worker.skip(ms)
        expect(inject(worker), label).not.toHaveProperty('why')
        const sent = worker.verbs().filter((verb) => verbs.includes(verb))
        const { replies } = worker.replay()
        const hasFailed = goal.kind !== 'storage' && replies.at(-1)?.status !== 'ok'
        expect(sent, label).toEqual(hasFailed ? verbs.slice(0, Math.max(1, sent.length)) : verbs)
        expect(replies, label).toHaveLength(sent.filter((verb) => verb !== 'start').length)
      }
  },
)

test('Write 10 pressed twelve times writes 120, although its contact crashes between two rounds', () => {
  const worker = startActingWorker()
  for (let i = 0; i < 12; i++) worker.plan(storageGoal('write-ten'))
  worker.skip(400)
  worker.act({ kind: 'crash', member: 'n2' })
  worker.skip(79)
  worker.act({ kind: 'crash', member: 'n1' })
  expect(worker.replay().sim.leader()?.server?.kv.rev).toBe(
    startActingWorker().replay().sim.leader()!.server!.kv.rev + 120,
  )
})

test.each([0, 1, 10, 25, 1500])('the article’s buttons replace a member when pressed %i ms apart', (ms) => {
  const text = readFileSync('guide/en/exercises/exercise-article-replace-member.md', 'utf8')
  const worker = startActingWorker(
    { ...DEFAULT_RECORDING, config: defaultClusterConfig(3), inputs: [] },
    posAtEndOfInstant(0),
  )
  for (const line of ['campaign n1', 'wait until healthy', 'crash n3', 'wipe n3', 'wait 6s'])
    worker.line(line, { watch: false })
  for (const label of ['Remove n3', 'Add n4', 'Start n4']) {
    expect(worker.line(new RegExp(`button ${label}: (.*)`).exec(text)![1]!)).toMatchObject({
      exit: 0,
      stderr: '',
    })
    worker.skip(ms)
  }
  const { sim } = worker.replay()
  expect(sim.members.map(({ membershipStatus }) => membershipStatus)).toEqual([
    'voter',
    'voter',
    'removed',
    'voter',
  ])
  expect(sim.member('n4').server?.applied).toBe(sim.leader()?.server?.applied)
})

test.each(fuzzSeeds(4))(
  'random overlapping actions lose no write, and each undo takes back one (seed %i)',
  (seed) => {
    const rng = Rng.fromSeed(seed)
    const worker = startActingWorker()
    /** The number of writes that each undoable action makes. */
    const writes: number[] = []
    const check = (): void => {
      expect(worker.state().undoPoints).toHaveLength(writes.length)
      expect(worker.verbs().filter((verb) => verb === 'put')).toHaveLength(writes.reduce((a, b) => a + b, 0))
    }
    const undo = (): void => {
      worker.undo()
      writes.pop()
      check()
    }
    for (let i = 0; i < 14; i++) {
      const member = rng.pick(NAMES.slice(1))
      const [count, perform] = rng.pick<readonly [number, () => unknown]>([
        [10, () => worker.plan(storageGoal('write-ten'))],
        [1, () => worker.plan(storageGoal('lease'))],
        [1, () => worker.line(`etcdctl put k${i} v`, { watch: rng.chance(3, 4) })],
        [1, () => worker.line(`put k${i} v`, { typed: true })],
        [0, () => worker.plan(ADD_MEMBER)],
        [0, () => worker.plan({ kind: 'remove-member', member, replace: true })],
        [0, () => worker.act({ kind: rng.pick(['crash', 'restart'] as const), member })],
      ])
      perform()
      if (count > 0 || worker.state().undoPoints.length > writes.length) writes.push(count)
      check()
      if (rng.chance(1, 8)) worker.reload()
      if (rng.chance(1, 5)) undo()
      worker.skip(rng.pick([0, 0, 3, 80]))
    }
    while (writes.length > 0) undo()
    expect(worker.state().recording).toEqual(DEFAULT_RECORDING)
  },
)
