import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { test } from 'vitest'

import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import { CONFORMANCE_ETCD_RELEASES, realEtcdBinary } from '../../../../../tests/conformance/programs.ts'
import { GrpcTestClient, type TestMessage } from '../grpc-client.ts'
import { runOnBothClusters, type ClusterUnderTest } from '../../../../../tests/conformance/cluster-pair.ts'

const WATCH_TIMEOUT_MS = 60_000
const FAILOVER_TIMEOUT_MS = 60_000
const POLL_MS = 100
const MINUS_ONE = 'ffffffffffffffff'
const MINUS_TWO = 'fffffffffffffffe'
const HUGE = 2 ** 62
const ALL_KEYS = { key: '\0', rangeEnd: '\0' }
const put = (key: string): object => ({ put: { key, value: 'v' } })

/** Calls that etcdctl cannot make, in order. */
const CALLS: readonly (readonly [method: string, message?: object])[] = [
  ['KV/Put', { key: 'a', value: '1' }],
  ['KV/Put', { key: 'b' }],
  ['KV/Put', { key: 'c', value: 'x'.repeat(2_200_000) }],
  ['KV/Put', { key: 'a', value: '2', ignoreValue: true }],
  ['KV/Range', { ...ALL_KEYS, revision: -5, limit: -1 }],
  ['KV/Range', { ...ALL_KEYS, limit: HUGE, minModRevision: -1 }],
  ['KV/Range', { ...ALL_KEYS, maxModRevision: -1 }],
  ['KV/Range', { ...ALL_KEYS, sortTarget: 'VALUE', countOnly: true }],
  ['KV/Range', { ...ALL_KEYS, sortTarget: 'VALUE' }],
  ['KV/Range', { key: 'a', revision: HUGE }],
  ['KV/Range', { key: 'b', rangeEnd: 'a' }],
  ['KV/Range', { rangeEnd: '\0' }],
  ['KV/RangeStream', ALL_KEYS],
  ['KV/RangeStream', { ...ALL_KEYS, limit: 1 }],
  ['KV/DeleteRange', { key: 'b', rangeEnd: 'a' }],
  ['KV/Txn'],
  ['KV/Txn', { success: [{}] }],
  ['KV/Txn', { success: Array.from({ length: 300 }, (_, i) => put(`k${i}`)) }],
  ['KV/Txn', { success: [{ txn: { success: [put('nested'), { range: ALL_KEYS }] } }] }],
  ['KV/Txn', { compare: [{ ...ALL_KEYS, target: 'MOD', result: 'LESS', mod: HUGE }] }],
  ['KV/Txn', { compare: [{ key: 'a', target: 'MOD', result: 'GREATER', version: 100 }] }],
  ['KV/Txn', { compare: [{ target: 'VERSION' }] }],
  ['KV/Compact', { revision: HUGE }],
  ['Lease/LeaseGrant', { id: MINUS_TWO, ttl: 600 }],
  ['Lease/LeaseGrant', { id: MINUS_TWO, ttl: 600 }],
  ['Lease/LeaseGrant', { id: '7', ttl: HUGE }],
  ['Lease/LeaseGrant', { id: '8', ttl: 600 }],
  ['Lease/LeaseGrant', { id: '9', ttl: -5 }],
  ['Lease/LeaseRevoke', { id: '9' }],
  ['KV/Put', { key: 'leased', lease: MINUS_TWO }],
  ['KV/Txn', { compare: [{ key: 'leased', target: 'LEASE', result: 'LESS' }] }],
  ['Lease/LeaseKeepAlive', { id: MINUS_TWO }],
  ['Lease/LeaseKeepAlive'],
  ['Lease/LeaseTimeToLive', { id: '404' }],
  ['Lock/Lock', { name: 'lock', lease: MINUS_TWO }],
  ['Lock/Lock', { name: 'lock', lease: MINUS_TWO }],
  ['Lock/Lock', { name: 'lock', lease: '404' }],
  ['Lock/Unlock', { name: 'lock/-2' }],
  ['Election/Leader', { name: 'boss' }],
  ['Election/Campaign', { name: 'boss', lease: '8', value: 'first' }],
  ['Election/Campaign', { name: 'boss', lease: '8', value: 'second' }],
  ['Election/Proclaim', { leader: { name: 'boss', key: 'boss/8', revision: 8, lease: '8' }, value: 'third' }],
  ['Election/Proclaim', { leader: { name: 'boss', key: 'boss/8', revision: 1, lease: '8' } }],
  ['Election/Leader', { name: 'boss' }],
  ['Election/Observe', { name: 'boss' }],
  ['Election/Resign'],
  ['Election/Resign', { leader: { name: 'boss', key: 'boss/8', revision: 8, lease: '8' } }],
  ['Cluster/MemberAdd'],
  ['Cluster/MemberAdd', { peerURLs: ['nonsense'] }],
  ['Cluster/MemberUpdate', { id: '404', peerURLs: ['http://127.0.0.1:2'] }],
  ['Maintenance/HashKV', { revision: HUGE }],
  ['Auth/AuthStatus'],
  ['Auth/Authenticate', { name: 'root' }],
  ['Auth/UserAdd'],
  ['Auth/RoleAdd'],
  ['Health/Check'],
  ['Health/Check', { name: 'other' }],
]

/** The messages of one watch stream, each with the number of responses to wait for. */
const WATCH_MESSAGES: readonly (readonly [message: object, responses: number])[] = [
  [{ create: { key: 'w', id: '1' } }, 1],
  [{ create: { key: 'w', id: '1' } }, 1],
  [{ create: { key: 'w' } }, 1],
  [{ create: { key: 'w', rangeEnd: 'a' } }, 1],
  [{ create: { key: 'w', rangeEnd: 'w' } }, 1],
  [{ create: {} }, 1],
  [{ create: { key: 'w', id: MINUS_TWO } }, 1],
  [{}, 0],
  [{ progress: {} }, 1],
  [{ cancel: { id: '404' } }, 0],
  [{ cancel: { id: MINUS_ONE } }, 0],
  [{ cancel: { id: '1' } }, 1],
  [{ create: { key: 'boss/8', revision: 2, prevKv: true, filters: ['NOPUT', 'NOPUT', 7] } }, 2],
  [{ create: { key: 'a', revision: 1 } }, 2],
  [{ cancel: { id: '4' } }, 1],
  [{ create: { key: 'w', revision: -1 } }, 1],
]

test.concurrent.for(CONFORMANCE_ETCD_RELEASES)(
  'serve responds to unusual gRPC messages, and to a read during a failover, as etcd %s does',
  async (release, context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const { real, simulated } = await runOnBothClusters(build, async (cluster) => ({
      transcript: await sendMessages(cluster),
      failover: await readDuringFailover(cluster),
    }))
    context.expect(simulated).toEqual(real)
    context.expect(simulated.failover).toBe('UNAVAILABLE: etcdserver: leader changed')
  },
)

/**
 * Returns the status of a linearizable read that n1 holds when it learns of a leader. The other members are paused
 * until the read has arrived, so no election can overtake it.
 */
async function readDuringFailover(cluster: ClusterUnderTest): Promise<unknown> {
  const client = new GrpcTestClient(cluster.endpoints[0] ?? '')
  const signal = AbortSignal.timeout(FAILOVER_TIMEOUT_MS)
  const expired = once(signal, 'abort')
  // A real cluster that is stuck then fails and runs again, instead of hanging.
  const call = async (method: string, message = {}): Promise<TestMessage> => {
    const response = await Promise.race([client.call(method, message), expired])
    signal.throwIfAborted()
    return response as TestMessage
  }
  try {
    for (;;) {
      for (const member of ['n2', 'n3']) await cluster.inject(`pause ${member}`)
      while ((await call('Maintenance/Status')).leader !== '0') await sleep(POLL_MS)
      const resume = async (): Promise<void> => {
        // Calls on one connection arrive in order.
        await call('KV/Range', { key: 'a', serializable: true })
        for (const member of ['n2', 'n3']) await cluster.inject(`resume ${member}`)
      }
      const [{ status }] = await Promise.all([call('KV/Range', { key: 'a' }), resume()])
      // After several split votes, the read times out before there is a leader.
      if (status !== 'UNAVAILABLE: etcdserver: request timed out') return status
    }
  } finally {
    client.close()
  }
}

async function sendMessages({ endpoints: [endpoint = ''] }: ClusterUnderTest): Promise<string[]> {
  const client = new GrpcTestClient(endpoint)
  const transcript: string[] = []
  try {
    for (const [method, message = {}] of CALLS)
      transcript.push(
        `${method} ${format(message).slice(0, 100)} -> ${format(await client.call(method, message))}`,
      )
    await client.call('KV/Compact', { revision: 2 })
    const watch = client.open('Watch/Watch')
    // On a busy machine, real etcd has failed to send an expected response. Its transcript then differs, instead of hanging.
    setTimeout(() => watch.cancel(), WATCH_TIMEOUT_MS).unref()
    for (const [message, responses] of WATCH_MESSAGES) {
      watch.send(message)
      for (let i = 0; i < responses; i++)
        transcript.push(`${format(message)} -> ${format(await watch.next())}`)
    }
    watch.cancel()
  } finally {
    client.close()
  }
  return transcript
}

/** Omits zero values, and says only whether the fields that differ between clusters are set. */
function format(message: TestMessage | object): string {
  return JSON.stringify(message, (key, value: unknown) => {
    if (!value || value === '0') return undefined
    return ['clusterId', 'memberId', 'raftTerm'].includes(key) ? 'set' : value
  })
}
