import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'

import { commandName, type EtcdctlCommandSpec } from '../../src/etcd/etcdctl/command-spec.ts'
import { getEtcdctl } from '../../src/etcd/etcdctl/etcdctl.ts'
import { getEtcdutl } from '../../src/etcd/etcdctl/etcdutl.ts'
import type { Input } from '../../src/model/input/input.ts'
import { CTRL_C } from '../../src/model/panels/console.ts'
import { defaultAppClusterConfig } from '../../src/model/recording/config.ts'
import { MINOR_VERSIONS } from '../../src/model/releases/releases.ts'
import { listCommandContradictions } from '../support/captions/command-claims.ts'
import { CONSOLE_CASES } from '../support/captions/console-cases.ts'
import {
  playConsoleRandomly,
  type Reader,
  recordConsole,
  type Step,
} from '../support/captions/console-play.ts'
import { findRunContradictions } from '../support/captions/oracle.ts'
import { listFalseCauses } from '../support/captions/request-causes.ts'
import { rotateColumns } from '../support/scale.ts'
import { fuzzSeeds } from '../support/seeds.ts'

// Node has no window to measure.
beforeAll(() => void vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false })))
afterAll(() => void vi.unstubAllGlobals())

const THREE = defaultAppClusterConfig(3)
const cut = (from: string, to: string): Input => ({ kind: 'cut', from, to })

test('the oracle has a case for every command of every release', () => {
  const listPaths = (parent: string, spec: EtcdctlCommandSpec): readonly string[] => {
    const path = `${parent} ${commandName(spec)}`
    return spec.subcommands?.flatMap((one) => listPaths(path, one)) ?? [path]
  }
  const paths = MINOR_VERSIONS.flatMap((release) =>
    [getEtcdctl(release), getEtcdutl(release) ?? []].flat(),
  ).flatMap((tool) => tool.commands().flatMap((spec) => listPaths(tool.name, spec)))
  const typed = CONSOLE_CASES.flat().map((line) => `${/etcd[cu]tl .*/.exec(line)?.[0] ?? `etcdctl ${line}`} `)
  expect(paths).toContain('etcdctl lease keep-alive')
  expect(paths.filter((path) => !typed.some((line) => line.startsWith(`${path} `)))).toEqual([])
})

/** The ways to end a case's last command. */
const ENDINGS: Readonly<Record<string, (reader: Reader, line: string) => Promise<void>>> = {
  interrupted: async ({ type }, line) => {
    await type(line)
    await type(CTRL_C)
  },
  'in the background': async ({ type, run }, line) => {
    await type(`${line} &`)
    await run(200)
  },
  'without a majority': async ({ type, run }, line) => {
    await run([{ kind: 'partition', groups: [['n1'], ['n2'], ['n3']] }])
    await type(`${line} --command-timeout=500ms`)
    await run(3500)
  },
}

test.each(CONSOLE_CASES.map((lines, row) => [lines.join('; '), lines, row] as const))(
  'the page agrees with %s',
  async (_, lines, row) => {
    for (const ending of [null, ...rotateColumns(row, Object.keys(ENDINGS))]) {
      const run = await recordConsole(1, THREE, async (reader) => {
        for (const [i, line] of lines.entries()) {
          if (ending !== null && i === lines.length - 1) await ENDINGS[ending]!(reader, line)
          else await reader.type(line)
          await reader.run(200)
        }
        await reader.type(CTRL_C)
        await reader.run(200)
      })
      expect(findRunContradictions(run), ending ?? 'in the foreground').toEqual({})
    }
  },
)

test('the oracle rejects a success whose finding does not explain why its command failed', async () => {
  const run = await recordConsole(1, THREE, async (reader) => {
    await reader.type('del missing')
    await reader.run(200)
  })
  expect(listCommandContradictions(run)).toEqual([])
  const lines = run.lines.map((line) => ({ ...line, exit: 1 }))
  expect(listCommandContradictions({ ...run, lines }).map(([kind]) => kind)).toContain(
    'the reply of del is a success, but the command failed',
  )
})

/** In these, only a hub can be elected, a delete of nothing commits late, a leader is cut off just after a commit, and a lost lease grant is retried. */
const REGRESSION_SEEDS = [203, 1107, 1258, 5012]

test.each([...fuzzSeeds(4), ...REGRESSION_SEEDS])(
  'with late and duplicate messages and seed %i, no row or caption contradicts the run',
  async (seed) => {
    expect(findRunContradictions(await playConsoleRandomly(seed))).toEqual({})
  },
)

describe('a request that a follower cannot serve has its real cause', () => {
  const FAULTS: Readonly<Record<string, Input>> = {
    'no-majority': { kind: 'partition', groups: [['n1', 'n3'], ['n2']] },
    'peer-paused': { kind: 'pause', member: 'n1' },
    'leader-unheard': cut('n1', 'n2'),
  }
  const LINES = [
    'alarm list',
    'auth status',
    'user add ann:pw',
    'role list',
    'get k --user=root:pw',
    'lease timetolive $lease',
    'lease keep-alive $lease --once',
  ]
  test.each(
    LINES.flatMap((line, row) => rotateColumns(row, Object.keys(FAULTS)).map((kind) => [line, kind])),
  )('%s: %s', async (line, kind) => {
    const run = await recordConsole(1, THREE, async (reader) => {
      await reader.run([{ kind: 'transfer', member: 'n1' }], 500)
      await reader.type('lease grant 60')
      await reader.run(200, [FAULTS[kind]!])
      await reader.type(`${line} --endpoints=n2 --command-timeout=500ms --dial-timeout=500ms`)
      await reader.run(800)
    })
    const last = run.samples.at(-1)!
    const request = last.world.clients[0]!.requests.at(-1)!
    // Some commands ignore the timeout.
    if (request.state === 'waiting') expect(request.obstacle?.kind).toBe(kind)
    else expect(request).toMatchObject({ state: 'timeout', status: { obstacle: { kind } } })
    expect(listFalseCauses(last, new Set())).toEqual([])
    expect(findRunContradictions(run)).toEqual({})
  })
})

test('a lock passes to the next in line when its holder’s lease expires', async () => {
  const { lines, samples } = await recordConsole(1, THREE, async ({ type, run }) => {
    await type('as c2 etcdctl lock a --ttl=2 &')
    await run(200)
    await type('lock a')
    await run(3000)
    await run([{ kind: 'stall', client: 'c2', stalled: true }], 5000)
  })
  expect(samples.at(-2)?.caption.text).toMatch(/^Your command waits for another session\./)
  expect(lines[1]?.endedAt).toBeNull()
  expect(lines[1]?.pieces[0]?.text).toMatch(/^a\//)
})

describe('a cluster that is stuck says why', () => {
  const FIVE = defaultAppClusterConfig(5)
  const NAMES = ['n1', 'n2', 'n3', 'n4', 'n5']
  const star = NAMES.flatMap((a) =>
    NAMES.flatMap((b) => (a === b || a === 'n2' || b === 'n2' ? [] : cut(a, b))),
  )
  const deaf = NAMES.slice(1).map((name) => cut(name, 'n1'))
  const put = (to: string): Input => ({
    kind: 'client',
    client: 'you',
    request: { verb: 'put', key: 'a', value: '1' },
    to: [to],
  })
  const get: Input = {
    kind: 'client',
    client: 'you',
    request: { verb: 'get', key: 'a', serializable: false },
    to: ['n2'],
  }
  const lag = [[{ kind: 'crash', member: 'n2' }, put('n1')], 200] as const
  test.each<[string, boolean, readonly Step[]]>([
    [
      'n5 cannot reach n1. Writes must wait. n1 has no majority, but its heartbeats prevent an election.',
      true,
      [deaf, 600],
    ],
    [
      'n1 has no majority, so it cannot commit. Its heartbeats prevent an election, and CheckQuorum is off.',
      false,
      [star, 30_000],
    ],
    ['Your request cannot finish. n1 hears nobody.', false, [deaf, [put('n1')], 3000]],
    ['Your read has no answer yet. The leader, n1, has no majority.', false, [deaf, [get], 3000]],
    ['Your request cannot finish. n2 cannot hear the leader.', true, [[cut('n1', 'n2')], [put('n2')], 600]],
    [
      'No member can win an election. Only n2 reaches a majority, and its log is too old.',
      true,
      [...lag, [...star, { kind: 'crash', member: 'n1' }, { kind: 'restart', member: 'n2' }], 40_000],
    ],
  ])('%s', async (text, checkQuorum, steps) => {
    const run = await recordConsole(1, { ...FIVE, checkQuorum }, (reader) =>
      reader.run([{ kind: 'transfer', member: 'n1' }], 500, ...steps),
    )
    expect(findRunContradictions(run)).toEqual({})
    expect(run.samples.at(-1)?.caption.text).toBe(text)
  })
})
