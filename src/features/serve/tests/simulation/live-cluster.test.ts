import { describe, expect, test } from 'vitest'

import { decodeUtf8Losslessly } from '../../../../base/bytes.ts'
import { defined } from '../../../../base/assert.ts'
import { Rng } from '../../../../base/rng.ts'
import type { ServerResponse } from '../../../../etcd/server/server-host.ts'
import type { ClientRequest, TxnOp, WatchRequest } from '../../../../model/input/client-request.ts'
import { posAtEndOfInstant } from '../../../../model/position.ts'
import { defaultClusterConfig } from '../../../../model/recording/config.ts'
import { parseRecording } from '../../../../model/recording/recording-parse.ts'
import { RECORDING_VERSION, type RecordedInput } from '../../../../model/recording/recording.ts'
import { parseLabLine } from '../../../../story/script/lab-script.ts'
import { RecordingPlayer } from '../../../../sim/cluster/player.ts'
import type { LiveLimits } from '../../node/call-limits.ts'
import { LiveCluster, type PortState } from '../../node/live-cluster.ts'

const CONFIG = defaultClusterConfig(3, '3.6')
const NO_LIMITS: LiveLimits = { openCalls: Infinity, openBytes: Infinity, clusterBytes: Infinity }

/** Starts a cluster on a fake clock, and waits until it has a leader. */
async function startCluster(limits: Partial<LiveLimits> = {}) {
  const clock = { millis: 0 }
  const cluster = new LiveCluster(1, CONFIG, () => clock.millis, { ...NO_LIMITS, ...limits })
  cluster.stop()
  const inputs: RecordedInput[] = []
  const ports: [string, PortState][] = []
  cluster.subscribe({ onInput: (one) => inputs.push(one), onPortState: (...change) => ports.push(change) })
  const wait = async (millis: number): Promise<void> => {
    for (const end = clock.millis + millis; clock.millis < end;) {
      clock.millis = Math.min(end, clock.millis + 50)
      cluster.checkpoint()
      await Promise.resolve()
    }
  }
  await wait(3000)
  const leader = defined(cluster.sim.leader(), 'there is a leader').name
  const [follower = '', other = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader)
  const send = (member: string, request: ClientRequest, token: string | null = null) => {
    const responses: ServerResponse[] = []
    const cancel = cluster.call({ client: '@test', member, request, token }, (one) => responses.push(one))
    return { responses, cancel }
  }
  const run = (text: string) => {
    const line = parseLabLine(text, 1)
    if (!line.ok) throw new Error(line.error)
    return cluster.startLine(line.value).ended
  }
  ports.length = 0
  return { cluster, clock, inputs, ports, wait, send, run, leader, follower, other }
}

const put = (key: string, value = 'v'): ClientRequest => ({ verb: 'put', key, value })
const watch = (fields: Partial<WatchRequest>): ClientRequest => ({
  verb: 'watch',
  key: 'a',
  revision: 0,
  prevKv: false,
  filters: [],
  progressNotify: false,
  ...fields,
})
const outcomes = ({ responses }: { responses: readonly ServerResponse[] }): string[] =>
  responses.map((one) => (one.status === 'ok' ? 'ok' : one.error))

test('random calls, cancellations and faults replay to the same hash', async () => {
  const { cluster, clock, inputs, wait, send, run } = await startCluster()
  const rng = Rng.fromSeed(7)
  const members = ['n1', 'n2', 'n3']
  const cancels: (() => void)[] = []
  for (let i = 0; i < 3000; i++) {
    clock.millis += rng.pick([0, 0, 0.3, 7, 60])
    const value = decodeUtf8Losslessly(Uint8Array.of(rng.below(256), rng.below(256)))
    const get: ClientRequest = { verb: 'get', key: 'a', serializable: false }
    cancels.push(
      send(rng.pick(members), rng.pick([put('a', value), put('a', value), get, watch({ stream: i })])).cancel,
    )
    if (rng.below(2) === 0) cancels.shift()?.()
    while (cancels.length > 40) cancels.shift()?.()
    if (rng.below(10) === 0) cluster.checkpoint()
    if (rng.below(40) === 0)
      void run(
        `${rng.pick(['crash', 'restart', 'restart', 'pause', 'resume', 'resume', 'stop'])} ${rng.pick(members)}`,
      )
    if (rng.below(100) === 0) void run(rng.pick(['partition n1 | n2 n3', 'heal', 'heal', 'etcdctl put b 1']))
  }
  await wait(10_000)
  const { at, hash } = cluster.checkpoint()
  expect(cluster.sim.trace.firstRetainedId).toBeGreaterThan(0)
  const saved = parseRecording(
    JSON.parse(JSON.stringify({ version: RECORDING_VERSION, seed: 1, config: CONFIG, inputs })),
  )
  if (!saved.ok) throw new Error(saved.error)
  const player = RecordingPlayer.start(saved.value)
  player.runTo(posAtEndOfInstant(at))
  expect(player.sim.hash()).toBe(hash)
})

test('keys and values may be any bytes', async () => {
  const { wait, send, leader } = await startCluster()
  const bytes = Uint8Array.from({ length: 1024 }, (_, i) => i % 256)
  const text = decodeUtf8Losslessly(bytes)
  send(leader, put(text, text))
  await wait(200)
  const { responses } = send(leader, { verb: 'get', key: text, serializable: false })
  await wait(200)
  expect(responses).toMatchObject([{ response: { kvs: [{ key: bytes, value: bytes }] } }])
})

test('after a long sleep, the clock slips instead of simulating the gap', async () => {
  const { cluster, clock, wait } = await startCluster()
  clock.millis += 3_600_000
  expect(cluster.checkpoint().at).toBe(4_000_000)
  await wait(500)
  expect(cluster.checkpoint().at / 1e6).toBeCloseTo(4.5)
})

test('an exception in the simulation closes the ports, and is reported once', async () => {
  const { cluster, ports, wait, send, leader } = await startCluster()
  const failures: unknown[] = []
  cluster.subscribe({ onFailure: (error) => failures.push(error) })
  cluster.sim.step = () => {
    throw new Error('a bug')
  }
  await wait(200)
  const call = send(leader, put('a'))
  await wait(200)
  expect(failures).toEqual([new Error('a bug')])
  expect(ports.map(([, state]) => state)).toEqual(['closed', 'closed', 'closed'])
  expect(outcomes(call)).toEqual(['etcdserver: server stopped'])
})

describe('ports', () => {
  test('a crash closes the port after the responses that were sent, and the call is not retried', async () => {
    const { cluster, ports, wait, send, run, follower } = await startCluster()
    const [status, read] = [
      send(follower, { verb: 'status' }),
      send(follower, { verb: 'get', key: 'a', serializable: false }),
    ]
    await wait(25)
    await run(`crash ${follower}`)
    await run(`restart ${follower}`)
    await wait(5000)
    expect([outcomes(status), outcomes(read)]).toEqual([['ok'], []])
    expect(ports.map(([, state]) => state)).toEqual(['frozen', 'closed', 'frozen', 'open'])
    expect(cluster.sim.trace.filter((event) => event.kind === 'client-retry')).toEqual([])
  })

  test('a read that a leader change interrupts fails, and is not retried', async () => {
    const { wait, send, run, leader, follower } = await startCluster()
    await run(`crash ${leader}`)
    await wait(200)
    const read = send(follower, { verb: 'get', key: 'a', serializable: false })
    await wait(6000)
    expect(outcomes(read)).toEqual(['etcdserver: leader changed'])
  })

  test('a paused member answers nothing, not even with a timeout, until it resumes', async () => {
    const { cluster, wait, send, run, follower } = await startCluster()
    await run(`pause ${follower}`)
    const call = send(follower, { verb: 'status' })
    await wait(20_000)
    expect([cluster.portState(follower), outcomes(call)]).toEqual(['frozen', []])
    await run(`resume ${follower}`)
    await wait(100)
    expect([cluster.portState(follower), outcomes(call)]).toEqual(['open', ['ok']])
  })
})

describe('the server’s timeout', () => {
  test('a write that was forwarded to a crashed leader blames that failure only on the next leader', async () => {
    const { cluster, wait, send, run, leader, follower, other } = await startCluster()
    await run(`crash ${leader}`)
    await wait(500)
    const calls = [follower, other].map((member) => send(member, put('a')))
    await wait(7100)
    const [winner, loser] = (cluster.sim.leader()?.name === follower ? calls : calls.toReversed()).map(
      outcomes,
    )
    expect(winner).toEqual(['etcdserver: request timed out, possibly due to previous leader failure'])
    expect(loser).toEqual(['etcdserver: request timed out'])
  })

  test('without a quorum, the error says whether the write was proposed', async () => {
    const { wait, send, run, leader, follower, other } = await startCluster()
    await run(`crash ${follower}`)
    await run(`crash ${other}`)
    const proposed = send(leader, put('a'))
    await wait(4000)
    const [queued, read] = [
      send(leader, put('b')),
      send(leader, { verb: 'get', key: 'a', serializable: false }),
    ]
    await wait(7100)
    expect([proposed, queued, read].flatMap(outcomes)).toEqual([
      'etcdserver: request timed out',
      'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
      'etcdserver: request timed out',
    ])
  })
})

test('a leaderless member refuses require-leader calls without an input, and closes such watches', async () => {
  const { cluster, inputs, wait, send, run, leader, follower, other } = await startCluster()
  const admit = (requiresLeader: boolean) => cluster.admit(follower, { requiresLeader, stream: 'other' })
  expect(admit(true)).toBeNull()
  await run(`partition ${follower} | ${leader} ${other}`)
  await wait(2500)
  expect([admit(true), admit(false), cluster.refusedCalls, inputs.length]).toEqual([
    'etcdserver: no leader',
    null,
    1,
    1,
  ])
  const calls = [
    send(follower, watch({ stream: 1, requireLeader: true })),
    send(follower, watch({ stream: 2 })),
  ]
  await wait(3100)
  expect(calls.map(outcomes)).toEqual([['ok', 'etcdserver: no leader'], ['ok']])
})

test('a progress request considers only the watches of its stream', async () => {
  const { wait, send, leader } = await startCluster()
  send(leader, put('a'))
  await wait(200)
  send(leader, watch({ stream: 1 }))
  send(leader, watch({ stream: 2, revision: 1 }))
  send(leader, watch({ stream: 3, revision: 100 }))
  const calls = [1, 2, 3, 4].map((stream) => send(leader, { verb: 'watch-progress', stream }))
  await wait(60)
  expect(calls.flatMap(({ responses }) => responses)).toMatchObject(
    [2, 0, 0, 0].map((revision) => ({ response: { header: { revision } } })),
  )
})

describe('limits', () => {
  test.each([{ openCalls: 2 }, { openBytes: 350 }])(
    '%o refuses calls until others have ended',
    async (limits) => {
      const { wait, send, leader } = await startCluster(limits)
      const large = put('a', 'v'.repeat(100))
      const calls = [send(leader, large), send(leader, large), send(leader, large)]
      await wait(200)
      calls.push(send(leader, large))
      await wait(200)
      expect(calls.flatMap(outcomes)).toEqual(['ok', 'ok', 'etcdserver: too many requests', 'ok'])
    },
  )

  test('a full cluster refuses puts, and still serves reads and deletes', async () => {
    const { wait, send, leader } = await startCluster({ clusterBytes: 3_000_000 })
    const first = send(leader, put('a', 'v'.repeat(1_000_000)))
    await wait(500)
    const calls = [
      put('b'),
      { verb: 'get', key: 'a', serializable: false },
      { verb: 'del', key: 'a' },
    ] as const
    const later = calls.map((request) => send(leader, request))
    await wait(500)
    expect([first, ...later].flatMap(outcomes)).toEqual([
      'ok',
      expect.stringContaining('limit of 3 MB'),
      'ok',
      'ok',
    ])
  })

  test('every field counts toward the size, and every request that adds data toward the cluster’s limit', async () => {
    const { wait, send, leader } = await startCluster({ openBytes: 10_000, clusterBytes: 1 })
    const [long, tooLong] = ['z'.repeat(5000), 'z'.repeat(10_000)]
    const get = { verb: 'get', key: 'a', serializable: true } as const
    const txn = (success: TxnOp[]): TxnOp => ({ verb: 'txn', compare: [], success, failure: [] })
    const requests: ClientRequest[] = [
      watch({ span: { kind: 'to', end: tooLong } }),
      txn(Array.from({ length: 30 }, () => txn([]))),
      { verb: 'del', key: long },
      { verb: 'role-add', name: 'a' },
      { verb: 'lease-grant', id: '0', ttl: 5 },
      txn([txn([get, { verb: 'put', key: 'a', value: '' }])]),
    ]
    const calls = requests.map((request) => send(leader, request))
    await wait(200)
    const full = expect.stringContaining('ResourceExhausted') as string
    expect(calls.flatMap(outcomes)).toEqual(['etcdserver: too many requests', 'ok', full, full, full, full])
  })

  test('a transaction is limited in its nested operations, and as in etcd at each level', async () => {
    const { wait, send, leader } = await startCluster()
    const get: TxnOp = { verb: 'get', key: 'a', serializable: true }
    const txn = (count: number, op: TxnOp): TxnOp => ({
      verb: 'txn',
      compare: [],
      success: Array.from({ length: count }, () => op),
      failure: [],
    })
    const compare = { target: 'VERSION', key: 'a', result: 'EQUAL', value: '0' } as const
    const compares: TxnOp = {
      verb: 'txn',
      compare: Array.from({ length: 60 }, () => compare),
      success: [],
      failure: [],
    }
    const requests = [txn(1, txn(127, get)), txn(2, txn(127, get)), txn(60, txn(60, get)), txn(60, compares)]
    const calls = requests.map((one) => send(leader, one))
    await wait(200)
    const tooMany = 'etcdserver: too many operations in txn request'
    expect(calls.flatMap(outcomes)).toEqual(['ok', tooMany, tooMany, tooMany])
  })

  test('a bug that a running line triggers closes the ports for good, and other lines do not spin', async () => {
    const { cluster, wait, run } = await startCluster()
    void run('wait 500ms')
    void run('etcdctl endpoint status --cluster')
    cluster.sim.apply = () => {
      throw new Error('a bug')
    }
    await wait(1000)
    expect(['n1', 'n2', 'n3'].map((name) => cluster.portState(name))).toEqual(['closed', 'closed', 'closed'])
  })

  test('a line that keeps printing is interrupted', async () => {
    const { wait, send, run, leader } = await startCluster()
    const ended = run('etcdctl watch a &')
    for (let i = 0; i < 6; i++) {
      await wait(300)
      send(leader, put('a', 'v'.repeat(1_000_000)))
    }
    expect((await ended).stdout.length).toBeLessThan(5_000_000)
  })

  test('the trace holds only the start of a large response', async () => {
    const { cluster, wait, send, leader } = await startCluster()
    send(leader, put('a', 'v'.repeat(100_000)))
    await wait(200)
    const { responses } = send(leader, { verb: 'get', key: 'a', serializable: false })
    await wait(200)
    expect(responses).toMatchObject([{ response: { kvs: [{ value: { length: 100_000 } }] } }])
    expect(
      JSON.stringify(cluster.sim.trace.findLast(({ kind }) => kind === 'client-done')).length,
    ).toBeLessThan(1000)
  })
})

describe('an auth token', () => {
  const read: ClientRequest = { verb: 'get', key: 'a', serializable: true }

  async function startWithAuth() {
    const started = await startCluster()
    const { run, wait, send, leader } = started
    for (const command of ['user add root:secret', 'user grant-role root root', 'auth enable']) {
      void run(`etcdctl ${command}`)
      await wait(1000)
    }
    const authenticate = async (): Promise<string> => {
      const { responses } = send(leader, { verb: 'authenticate', name: 'root', password: 'secret' })
      await wait(500)
      const [reply] = responses
      if (reply?.status !== 'ok' || reply.response.kind !== 'authenticate') throw new Error('no token')
      return reply.response.token
    }
    return { ...started, authenticate }
  }

  test('waits on a member that has not applied it yet', async () => {
    const { run, wait, send, authenticate, leader, follower, other } = await startWithAuth()
    await run(`partition ${follower} | ${leader} ${other}`)
    const call = send(follower, read, await authenticate())
    await wait(200)
    expect(outcomes(call)).toEqual([])
    await run('heal')
    await wait(3000)
    expect(outcomes(call)).toEqual(['ok'])
  })

  test('that is malformed, or one of too many that are waiting, is rejected at once', async () => {
    const { wait, send, follower } = await startWithAuth()
    const tokens = ['x.1e9', 'a.999999.b', ...Array.from({ length: 101 }, () => 'x.999999')]
    const calls = tokens.map((token) => send(follower, read, token))
    await wait(200)
    expect(calls.flatMap(outcomes)).toEqual(Array.from({ length: 3 }, () => 'etcdserver: invalid auth token'))
  })

  test('expires on each member that has not seen it for five minutes', async () => {
    const { wait, send, authenticate, leader, follower } = await startWithAuth()
    const token = await authenticate()
    await wait(290_000)
    send(leader, read, token)
    await wait(20_000)
    const calls = [leader, follower].map((member) => send(member, read, token))
    await wait(200)
    expect(calls.map(outcomes)).toEqual([['ok'], ['etcdserver: invalid auth token']])
  })
})
