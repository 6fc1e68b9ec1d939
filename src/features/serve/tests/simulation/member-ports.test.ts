import { once } from 'node:events'
import { connect as connectHttp2 } from 'node:http2'
import { connect as connectTcp, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'

import { Rng } from '../../../../base/rng.ts'
import { FIRST_FUZZ_SEED } from '../../../../../tests/support/seeds.ts'
import { startServedCluster } from '../served-cluster.ts'
import { listenOnLoopback, LOOPBACK_HOST } from '../../../../node/loopback.ts'
import { reserveTestPorts } from '../../../../../tests/support/ports.ts'
import { until } from '../../../../../tests/support/until.ts'

const HTTP2_PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'

async function acceptsConnections(port: number): Promise<boolean> {
  const socket = connectTcp(port, LOOPBACK_HOST)
  const isConnected = await once(socket, 'connect').then(
    () => true,
    () => false,
  )
  socket.destroy()
  return isConnected
}

async function openHttp2(port: number) {
  const session = connectHttp2(`http://${LOOPBACK_HOST}:${port}`).on('error', () => undefined)
  onTestFinished(() => session.destroy())
  await once(session, 'remoteSettings')
  return session
}

test('a crashed member drops its connections and refuses new ones until it restarts', async () => {
  const { client, connect, port, run, notices } = await startServedCluster()
  const watch = client.open('Watch/Watch')
  watch.send({ create: { key: 'a' } })
  await watch.next()
  await run('crash n1')
  expect((await watch.next()).status).toMatch(/^UNAVAILABLE/)
  expect(await acceptsConnections(port)).toBe(false)
  await run('restart n1', 'wait until healthy')
  expect(await connect().call('KV/Put', { key: 'a' })).toHaveProperty('header')
  expect(notices).toEqual([])
})

test('a paused member accepts connections, but answers not even a ping', async () => {
  const { client, port, run, inputs } = await startServedCluster()
  const session = await openHttp2(port)
  await run('pause n1')
  const inputCount = inputs.length
  let isAnswered = false
  session.ping(() => (isAnswered = true))
  const read = client.call('KV/Range', { key: 'a', serializable: true })
  expect(await acceptsConnections(port)).toBe(true)
  await run('wait 3s')
  expect([isAnswered, inputs.length]).toEqual([false, inputCount])
  await run('resume n1')
  expect(await read).toHaveProperty('header')
  await until(() => isAnswered)
})

test('a member that shuts down sends GOAWAY', async () => {
  const { client, port, run } = await startServedCluster()
  const watch = client.open('Watch/Watch')
  watch.send({ create: { key: 'a' } })
  await watch.next()
  const goaway = once(await openHttp2(port), 'goaway')
  await run('stop n1')
  await goaway
  expect(await acceptsConnections(port)).toBe(false)
  expect((await watch.next()).status).toMatch(/^UNAVAILABLE/)
})

test('a member waits for its port if another program took it', async () => {
  const { port, run, notices } = await startServedCluster()
  await run('crash n1')
  const squatter = createServer()
  await until(async () => (await listenOnLoopback(squatter, port)).ok)
  await run('restart n1')
  await until(() => notices.length === 1)
  squatter.close()
  await until(() => notices.length === 2)
  expect(notices).toEqual([
    `n1 cannot serve clients yet: port ${port} is in use.`,
    `n1 serves clients at 127.0.0.1:${port}.`,
  ])
})

test('an added member gets a port on loopback, which the member list shows', async () => {
  const { client, connect, run, notices } = await startServedCluster()
  await run('wait 6s')
  await client.call('Cluster/MemberAdd', { peerURLs: ['http://10.0.0.4:2380'] })
  await run('start n4', 'wait until healthy')
  const port = Number(/^n4 serves clients at 127\.0\.0\.1:(\d+)\.$/.exec(notices.join())?.[1])
  expect((await connect(port).call('Cluster/MemberList')).members).toContainEqual(
    expect.objectContaining({ name: 'n4', clientURLs: [`http://127.0.0.1:${port}`] }),
  )
})

test('an added member’s port follows those of the others, unless its command line names one', async () => {
  const { client, run, notices } = await startServedCluster()
  await run('wait 6s')
  await client.call('Cluster/MemberAdd', { peerURLs: ['http://127.0.0.1:4821'] })
  await run('start n4', 'wait until healthy')
  await until(() => notices.length === 1)
  expect(notices[0]).toMatch(/^n4 serves clients at 127\.0\.0\.1:\d{5}\.$/)
  const [free] = await reserveTestPorts(1)
  await run('crash n4', `etcd --name n4 --advertise-client-urls http://127.0.0.1:${free}`)
  await until(() => notices.length > 1)
  expect(notices[1]).toContain(String(free))
})

test('HTTP/1 gets one sentence, and broken connections do no harm', async () => {
  const { client, port, inputs } = await startServedCluster()
  const response = await fetch(`http://${LOOPBACK_HOST}:${port}/v3/kv/put`, { method: 'POST', body: '{}' })
  expect([response.status, await response.text()]).toEqual([505, expect.stringMatching(/only gRPC/)])
  expect(inputs).toEqual([])
  const rng = Rng.fromSeed(FIRST_FUZZ_SEED)
  for (let i = 0; i < 50; i++) {
    const socket = connectTcp(port, LOOPBACK_HOST).on('error', () => undefined)
    socket.write(HTTP2_PREFACE)
    await once(socket, 'data')
    socket.write(Uint8Array.from({ length: rng.below(100) }, () => rng.below(8)))
    if (i % 2 === 0) socket.resetAndDestroy()
    else socket.end()
  }
  expect(await client.call('KV/Put', { key: 'a' })).toHaveProperty('header')
})
