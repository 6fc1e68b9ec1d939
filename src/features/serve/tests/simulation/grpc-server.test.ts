import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:http2'
import { describe, expect, test } from 'vitest'

import { decodeUtf8Losslessly, encodeUtf8 } from '../../../../base/bytes.ts'
import { Rng } from '../../../../base/rng.ts'
import { parseRecording } from '../../../../model/recording/recording-parse.ts'
import { RECORDING_VERSION } from '../../../../model/recording/recording.ts'
import { caseCount } from '../../../../../tests/support/scale.ts'
import { FIRST_FUZZ_SEED } from '../../../../../tests/support/seeds.ts'
import type { TestMessage, TestStream } from '../grpc-client.ts'
import { startServedCluster } from '../served-cluster.ts'
import type { LiveCluster } from '../../node/live-cluster.ts'
import { RemoteClientNames, GRPC_SERVICES } from '../../node/grpc/grpc-server.ts'
import { wireCodec } from '../../node/grpc/wire-codec.ts'
import { until } from '../../../../../tests/support/until.ts'

const MINUS_ONE = 'ffffffffffffffff'
const LONG_TTL = 100_000
const REQUIRE_LEADER = { hasleader: 'true' }

const watcherCount = (cluster: LiveCluster): number =>
  cluster.sim.member('n1').server?.api.watches.watchers.length ?? 0

function exchange(stream: TestStream, message: object): Promise<TestMessage> {
  stream.send(message)
  return stream.next()
}

async function readToEnd(stream: TestStream): Promise<TestMessage[]> {
  const messages = [await stream.next()]
  while (typeof messages.at(-1)?.status !== 'string') messages.push(await stream.next())
  return messages
}

describe('KV', () => {
  test('keys and values may be any bytes', async () => {
    const { client } = await startServedCluster()
    const bytes = decodeUtf8Losslessly(Uint8Array.from({ length: 10_000 }, (_, i) => 255 - (i % 256)))
    await client.call('KV/Put', { key: bytes, value: bytes })
    expect(await client.call('KV/Range', { key: bytes })).toMatchObject({
      header: { revision: 2 },
      kvs: [{ key: bytes, value: bytes, version: 1 }],
    })
  })

  test('responses are limited in their size, and in the size of all that are not read', async () => {
    const { client, cluster } = await startServedCluster()
    const megabyte = 'v'.repeat(1_000_000)
    for (let i = 0; i < 10; i++) await client.call('KV/Put', { key: `k${i}`, value: megabyte })
    const all = { key: 'k', rangeEnd: 'l' }
    const txn = await client.call('KV/Txn', { success: Array.from({ length: 4 }, () => ({ range: all })) })
    expect(txn.status).toBe('RESOURCE_EXHAUSTED: etcdscope: a response is limited to 32 MB')

    // A bare HTTP/2 client, because gRPC's reads the first message of a call without being asked to.
    const [url = ''] = cluster.sim.member('n1').identity.clientURLs
    const stalled = connect(url)
    const message = wireCodec('Range').encode(all)
    const frame = Buffer.concat([Buffer.of(0, 0, 0, 0, message.length), message])
    for (let i = 0; i < 6; i++) {
      const headers = {
        ':method': 'POST',
        ':path': '/etcdserverpb.KV/Range',
        'content-type': 'application/grpc',
      }
      await once(
        stalled
          .request(headers)
          .on('error', () => undefined)
          .end(frame),
        'response',
      )
    }
    expect((await client.call('KV/Range', all)).status).toMatch(/^UNAVAILABLE: .* too slowly/)
    expect(await client.call('KV/Range', { ...all, countOnly: true })).toMatchObject({ count: 10 })
    stalled.destroy()
    await until(async () => (await client.call('KV/Range', all)).count === 10)
  })

  test('errors have etcd’s codes and texts, and anything that is not simulated says so', async () => {
    const { client } = await startServedCluster()
    const statusOf = async (method: string, message?: object) => (await client.call(method, message)).status
    expect(await statusOf('KV/Put')).toBe('INVALID_ARGUMENT: etcdserver: key is not provided')
    expect(await statusOf('KV/Range', { key: 'a', sortOrder: 9 })).toBe(
      'INVALID_ARGUMENT: etcdserver: invalid sort option',
    )
    expect(await statusOf('KV/Put', { key: 'a', value: 'x'.repeat(2_100_000) })).toBe(
      'RESOURCE_EXHAUSTED: grpc: received message larger than max (2100008 vs. 2097152)',
    )
    expect(await statusOf('KV/Put', Buffer.alloc(5_000_000))).toMatch(/^RESOURCE_EXHAUSTED/)
    expect(await statusOf('KV/Put', Buffer.of(10, 200))).toMatch(/^INTERNAL: grpc: error unmarshalling/)
    expect(await statusOf('KV/Txn', { compare: [{ key: 'a', result: 9 }] })).toMatch(
      /^INVALID_ARGUMENT: etcdscope: request.compare\[0\].result/,
    )
    expect(await statusOf('Maintenance/Hash')).toMatch(/^UNIMPLEMENTED: etcdscope does not simulate/)
    expect(await statusOf('Maintenance/Downgrade')).toMatch(/^UNIMPLEMENTED: etcdscope does not simulate/)
    expect(await statusOf('other.Service/Method')).toMatch(/^UNIMPLEMENTED: The server does not implement/)
  })

  test('a large range and a snapshot arrive in chunks', async () => {
    const { client } = await startServedCluster()
    for (const key of 'abc') await client.call('KV/Put', { key, value: 'x'.repeat(600_000) })
    const range = client.open('KV/RangeStream')
    range.send({ key: 'a', rangeEnd: '\0', serializable: true })
    expect(await readToEnd(range)).toMatchObject([
      { range: { header: null, count: 0, kvs: [{ key: 'a' }, { key: 'b' }] } },
      { range: { header: { revision: 4 }, count: 3, kvs: [{ key: 'c' }] } },
      { status: 'OK' },
    ])
    const snapshot = client.open('Maintenance/Snapshot')
    snapshot.send({})
    const chunks = (await readToEnd(snapshot)).slice(0, -1).map(({ blob }) => encodeUtf8(blob as string))
    const hash = chunks.pop()
    expect(chunks.length).toBeGreaterThan(1)
    expect(new Uint8Array(createHash('sha256').update(Buffer.concat(chunks)).digest())).toEqual(hash)
  })
})

describe('Watch', () => {
  test('a stream carries many watches, and ends them when its client cancels', async () => {
    const { client, cluster } = await startServedCluster()
    const stream = client.open('Watch/Watch')
    for (const create of [{ id: '1' }, {}, {}, { id: '1' }, { filters: ['NOPUT'] }])
      stream.send({ create: { key: 'a', ...create } })
    for (const id of ['1', '0', '2', MINUS_ONE, '3'])
      expect(await stream.next()).toMatchObject({ id, created: true, canceled: id === MINUS_ONE })
    expect(await exchange(stream, { cancel: { id: '1' } })).toMatchObject({ id: '1', canceled: true })
    await client.call('KV/Put', { key: 'a', value: '1' })
    for (const id of ['0', '2'])
      expect(await stream.next()).toMatchObject({ id, events: [{ type: 'PUT', kv: { value: '1' } }] })
    expect(await exchange(stream, { progress: {} })).toMatchObject({ id: MINUS_ONE, header: { revision: 2 } })
    stream.cancel()
    await until(() => watcherCount(cluster) === 0)
  })

  test('a progress request concerns only its own stream, and a future watch holds it back', async () => {
    const { client } = await startServedCluster()
    const [future, synced] = [client.open('Watch/Watch'), client.open('Watch/Watch')]
    await exchange(future, { create: { key: 'a', revision: 100 } })
    await exchange(synced, { create: { key: 'a' } })
    expect(await exchange(synced, { progress: {} })).toMatchObject({ id: MINUS_ONE })
    future.send({ progress: {} })
    expect(await exchange(future, { cancel: {} })).toMatchObject({ id: '0', canceled: true })
  })

  test('a client that does not read loses its stream, and the others go on', async () => {
    const { client, connect, cluster } = await startServedCluster()
    const stream = connect().open('Watch/Watch')
    for (let i = 0; i < 100; i++) stream.send({ create: { key: 'a' } })
    await until(() => watcherCount(cluster) === 100)
    while (watcherCount(cluster) > 0)
      expect(await client.call('KV/Put', { key: 'a', value: 'x'.repeat(500_000) })).toHaveProperty('header')
    expect((await readToEnd(stream)).at(-1)?.status).toMatch(/^UNAVAILABLE: .* too slowly/)
  })
})

test('keep-alive responses keep the order of their requests', async () => {
  const { client } = await startServedCluster()
  const ids = Array.from({ length: 200 }, (_, i) => (i % 2 === 0 ? MINUS_ONE : i.toString(16)))
  await client.call('Lease/LeaseGrant', { id: MINUS_ONE, ttl: LONG_TTL })
  const stream = client.open('Lease/LeaseKeepAlive')
  for (const id of ids) stream.send({ id })
  stream.end()
  expect(await readToEnd(stream)).toMatchObject([
    ...ids.map((id) => ({ id, ttl: id === MINUS_ONE ? LONG_TTL : 0 })),
    { status: 'OK' },
  ])
})

test('without a leader, streams that require one end and such calls are refused', async () => {
  const { client, run, inputs } = await startServedCluster()
  const watch = client.open('Watch/Watch', REQUIRE_LEADER)
  const keepAlive = client.open('Lease/LeaseKeepAlive', REQUIRE_LEADER)
  await exchange(watch, { create: { key: 'a' } })
  await exchange(keepAlive, { id: '1' })
  await run('partition n1 | n2 n3')
  const noLeader = { status: 'UNAVAILABLE: etcdserver: no leader' }
  expect([await watch.next(), await keepAlive.next()]).toEqual([noLeader, noLeader])
  const inputCount = inputs.length
  expect(await client.call('KV/Put', { key: 'a' }, REQUIRE_LEADER)).toEqual(noLeader)
  expect(inputs).toHaveLength(inputCount)
  expect(await client.call('KV/Range', { key: 'a' })).toEqual({
    status: 'UNAVAILABLE: etcdserver: request timed out',
  })
})

test('a token authenticates later calls', async () => {
  const { client } = await startServedCluster()
  const root = { name: 'root', password: 'secret', role: 'root' }
  for (const method of ['UserAdd', 'RoleAdd', 'UserGrantRole', 'AuthEnable'])
    await client.call(`Auth/${method}`, root)
  const token = (await client.call('Auth/Authenticate', root)).token as string
  expect(await client.call('KV/Put', { key: 'a' }, { token })).toHaveProperty('header')
  expect((await client.call('KV/Put', { key: 'a' }, { token: token.repeat(100) })).status).toBe(
    'UNAUTHENTICATED: etcdserver: invalid auth token',
  )
  // The stream stays open for the watches that it already has.
  const watch = client.open('Watch/Watch', { token: 'expired.1' })
  watch.send({ create: { key: 'a' } })
  expect(await watch.next()).toMatchObject({
    canceled: true,
    cancelReason: expect.stringContaining('invalid auth token') as unknown,
  })
})

test('a lock goes to the next waiter, and a waiter that cancels leaves the queue', async () => {
  const { client, cluster } = await startServedCluster()
  for (const id of 'abc') await client.call('Lease/LeaseGrant', { id, ttl: LONG_TTL })
  const queueLength = async () => (await client.call('KV/Range', { key: 'm/', rangeEnd: 'm0' })).count
  expect(await client.call('Lock/Lock', { name: 'm', lease: 'a' })).toMatchObject({ key: 'm/a' })
  const impatient = client.open('Lock/Lock')
  impatient.send({ name: 'm', lease: 'b' })
  await until(() => watcherCount(cluster) === 1)
  const patient = client.call('Lock/Lock', { name: 'm', lease: 'c' })
  await until(() => watcherCount(cluster) === 2)
  impatient.cancel()
  await until(async () => (await queueLength()) === 2)
  await client.call('Lock/Unlock', { name: 'm/a' })
  expect(await patient).toMatchObject({ key: 'm/c' })
  expect(watcherCount(cluster)).toBe(0)
})

test('an observer follows an election', async () => {
  const { client, cluster } = await startServedCluster()
  for (const id of 'ab') await client.call('Lease/LeaseGrant', { id, ttl: LONG_TTL })
  const observer = client.open('Election/Observe')
  observer.send({ name: 'e' })
  await until(() => watcherCount(cluster) === 1)
  const { leader } = await client.call('Election/Campaign', { name: 'e', lease: 'a', value: 'first' })
  expect(await observer.next()).toMatchObject({ kv: { value: 'first' } })
  const successor = client.call('Election/Campaign', { name: 'e', lease: 'b', value: 'third' })
  await client.call('Election/Proclaim', { leader, value: 'second' })
  expect(await observer.next()).toMatchObject({ kv: { value: 'second' } })
  await client.call('Election/Resign', { leader })
  expect(await successor).toMatchObject({ leader: { key: 'e/b' } })
  expect(await observer.next()).toMatchObject({ kv: { value: 'third' } })
})

test('random messages get an answer, and leave a valid recording', async () => {
  const { client, cluster, inputs } = await startServedCluster()
  const rng = Rng.fromSeed(FIRST_FUZZ_SEED)
  const randomFields = (depth: number): number[] =>
    Array.from({ length: rng.below(4) }, () => {
      const tag = (1 + rng.below(8)) << 3
      if (rng.below(2) === 0)
        return [tag, ...rng.pick([[0], [1], [2], [9], [...Array<number>(9).fill(255), 1]])]
      const bytes = depth === 0 ? [97] : randomFields(depth - 1).slice(0, 127)
      return [tag | 2, bytes.length, ...bytes]
    }).flat()
  // The other methods may wait forever for a random message.
  const methods = Object.entries(GRPC_SERVICES).flatMap(([service, all]) =>
    Object.keys(all)
      .filter((name) => !['Watch', 'Observe', 'Lock', 'Campaign'].includes(name))
      .map((name) => `${service.split('.').at(-1)}/${name}`),
  )
  const watch = client.open('Watch/Watch')
  for (let round = 0; round < caseCount(20); round++) {
    const fields = randomFields(0)
    watch.send(Buffer.of(10, fields.length, ...fields))
    const results = await Promise.all(
      methods.map((method) => client.call(method, Buffer.from(randomFields(3)))),
    )
    for (const { status = '' } of results)
      expect(status).not.toMatch(/^INTERNAL: (?!grpc: error unmarshalling)/)
  }
  const recording = { version: RECORDING_VERSION, seed: 1, config: cluster.sim.config, inputs }
  expect(parseRecording(JSON.parse(JSON.stringify(recording)))).toMatchObject({ ok: true })
})

test('clients are named after their user agents, up to a limit', () => {
  const names = new RemoteClientNames()
  const agents = ['grpc-go/1.71', 'myapp grpc-go/1.71', '', '(a)', 'x'.repeat(40), 'b', 'c', 'd', 'grpc-go/2']
  expect(agents.map((agent) => names.nameFor(agent)).join(' ')).toBe(
    `@grpc-go @myapp @others @a @${'x'.repeat(31)} @b @c @others @grpc-go`,
  )
})
