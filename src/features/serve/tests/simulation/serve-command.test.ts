import { once } from 'node:events'
import { connect, createServer } from 'node:net'

import { expect, onTestFinished, test } from 'vitest'

import { main } from '../../../../node/cli/main.ts'
import { startServeProcess } from '../../../../../tests/support/serve-process.ts'
import { listenOnLoopback, LOOPBACK_HOST } from '../../../../node/loopback.ts'
import { until } from '../../../../../tests/support/until.ts'
import { startPageTestSession } from '../page-session.ts'

const POLL = { timeout: 60_000 }

async function serveWithBadFlags(flags: readonly string[]): Promise<string> {
  let printed = ''
  const print = (text: string): void => void (printed += text)
  expect(await main(['serve', ...flags], { out: print, err: print })).toBe(2)
  expect(printed).toMatch(/^etcdscope: [^\n]+\n$/)
  return printed
}

async function isListening(endpoint: string): Promise<boolean> {
  const socket = connect(Number(endpoint.split(':')[1]), LOOPBACK_HOST)
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy())
}

test.each([
  ['--port 2379', 'port 2379 is left to real etcd'],
  ['--port 2376', 'port 2379 is left to real etcd'],
  ['--port 65534', 'beyond 65535'],
  ['--port x', '--port is a whole number'],
  ['--members 0', 'members must be an integer'],
  ['--release 2.3', '--release'],
  ['--set nonsense=1', 'nonsense'],
  ['--host 0.0.0.0', 'unknown option'],
  ['run.json', 'too many arguments'],
])('serve %s fails with one sentence', async (flags, reason) => {
  expect(await serveWithBadFlags(flags.split(' '))).toContain(reason)
})

test('a busy port gives one sentence', async () => {
  const server = createServer()
  onTestFinished(() => void server.close())
  const port = await listenOnLoopback(server, 0)
  if (!port.ok) throw new Error(port.error)
  expect(await serveWithBadFlags(['--port', String(port.value)])).toContain(`port ${port.value} is in use`)
})

test.concurrent('a session does not count as serving while another program has one of its ports', async (context) => {
  const session = await startPageTestSession()
  const squatter = createServer()
  context.onTestFinished(() => {
    squatter.close()
    return session.close()
  })
  const { cluster, endpoints } = session
  await until(() => session.isServing())
  cluster.apply({ kind: 'crash', member: 'n1' })
  await until(async () => (await listenOnLoopback(squatter, Number(endpoints[0]?.split(':')[1]))).ok)
  cluster.apply({ kind: 'restart', member: 'n1' })
  await until(() => cluster.portState('n1') === 'open')
  expect(session.isServing()).toBe(false)
  squatter.close()
  await until(() => session.isServing())
})

test.concurrent('lines on standard input act on the cluster, and a signal ends it', async (context) => {
  const serve = await startServeProcess()
  context.onTestFinished(async () => {
    await serve.stop()
  })
  const listening = (): Promise<boolean[]> => Promise.all(serve.endpoints.map(isListening))
  expect(await listening()).toEqual([true, true, true])

  for (const line of ['nonsense', 'crash n9', 'wait 10ms', 'crash leader']) serve.type(line)
  await context.expect
    .poll(() => serve.output(), POLL)
    .toMatch(/no verb "nonsense".*no member "n9".*crash n\d/s)
  const [, number] = /crash n(\d)/.exec(serve.output()) ?? []
  await context.expect.poll(listening, POLL).toEqual(['1', '2', '3'].map((one) => one !== number))

  serve.type('etcdctl watch a --rev=1 &')
  serve.type(`restart n${number}`)
  await context.expect.poll(listening, POLL).toEqual([true, true, true])
  // The read waits for the new leader, without which the write could be lost.
  serve.type('etcdctl get a --command-timeout=30s')
  serve.type('etcdctl put a watched')
  await context.expect.poll(() => serve.output(), POLL).toContain('PUT\na\nwatched')
  expect(await serve.stop()).toBe(0)
})

test.concurrent('a watch on standard input does not hold up later lines, and "interrupt" ends it', async (context) => {
  const serve = await startServeProcess()
  context.onTestFinished(async () => {
    await serve.stop()
  })
  for (const line of ['etcdctl watch a --rev=1', 'etcdctl put a watched']) serve.type(line)
  await context.expect.poll(() => serve.output(), POLL).toMatch(/in the background.*PUT\na\nwatched/s)
  for (const line of ['interrupt', 'etcdctl put a unseen', 'crash n1']) serve.type(line)
  await context.expect.poll(() => serve.output(), POLL).toContain('crash n1')
  expect(serve.output()).not.toContain('PUT\na\nunseen')
})
