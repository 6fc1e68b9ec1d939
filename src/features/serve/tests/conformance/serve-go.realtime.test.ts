import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { expect, test } from 'vitest'

import { spawnTracked } from '../../../../../tests/conformance/child-processes.mjs'
import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import { goModuleBinary, realEtcdBinary } from '../../../../../tests/conformance/programs.ts'
import { FIRST_FUZZ_SEED } from '../../../../../tests/support/seeds.ts'
import { defaultPatchRelease } from '../../../../model/releases/releases.ts'
import { startServeProcess } from '../../../../../tests/support/serve-process.ts'
import { runOnBothClusters, type ClusterUnderTest } from '../../../../../tests/conformance/cluster-pair.ts'

const GO_CLIENTS = goModuleBinary('clientv3 and Porcupine', new URL('go-clients', import.meta.url), [
  'build',
  '-buildvcs=false',
])
/** The program prints this before each lab-script line that it wants run. */
const FAULT_PREFIX = '> '
/** The program waits for 40 writes in each of twelve phases, and reads about as often. */
const MIN_OPERATIONS_PER_KIND = 20

/** Runs the program, injects the faults that it asks for, and returns the rest of its output. */
async function runGoClients(
  program: string,
  cluster: ClusterUnderTest,
  mode: string,
  ...args: string[]
): Promise<string[]> {
  const child = spawnTracked(program, [mode, cluster.endpoints.join(), ...args])
  const closed = once(child, 'close')
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  const [all, results]: [string[], string[]] = [[], []]
  for await (const line of createInterface({ input: child.stdout })) {
    all.push(line)
    if (line.startsWith(FAULT_PREFIX)) await cluster.inject(line.slice(FAULT_PREFIX.length))
    else results.push(line)
  }
  expect((await closed)[0], [...all, stderr].join('\n')).toBe(0)
  return results
}

async function checkHistory(program: string, reads: 'linearizable' | 'serializable') {
  const serve = await startServeProcess()
  try {
    const cluster = {
      endpoints: serve.endpoints,
      inject: (line: string) => Promise.resolve(serve.type(line)),
    }
    const [result = ''] = await runGoClients(program, cluster, 'history', String(FIRST_FUZZ_SEED), reads)
    // It echoes a valid fault after its time, and prints an error otherwise.
    expect(serve.output()).toMatch(/^(\d.*\n)+$/)
    return JSON.parse(result) as { verdict: string; counts: Record<string, number> }
  } finally {
    await serve.stop()
  }
}

test.concurrent('clientv3’s sessions, mutex, election, STM and watch behave as on real etcd', async (context) => {
  const program = await installBinaryOrSkip(context, GO_CLIENTS)
  const build = await installBinaryOrSkip(context, realEtcdBinary(defaultPatchRelease('3.6')))
  const { real, simulated } = await runOnBothClusters(build, (cluster) =>
    runGoClients(program, cluster, 'recipes'),
  )
  context.expect(simulated).toEqual(real)
  context
    .expect(real)
    .toEqual([
      'healthy: alice is elected, bob has the lock: false, carol gets it: false, balances: [-24 24]',
      'leader crashed: alice is elected, bob has the lock: false, carol gets it: false, balances: [-48 48]',
      'no quorum, put: timed out',
      'no quorum, get: timed out',
      'no quorum, serializable get: [-48 48]',
      'no quorum, put that requires a leader: etcdserver: no leader',
      'no quorum, watch that requires a leader: etcdserver: no leader',
      'restarted: alice is elected, bob has the lock: false, carol gets it: false, balances: [-72 72]',
      'alice unlocked: alice is elected, bob has the lock: true, carol gets it: false, balances: [-96 96]',
      'alice left: bob is elected, bob has the lock: true, carol gets it: false, balances: [-120 120]',
      'watch: 120 events, 0 out of sequence',
    ])
})

test.concurrent('Porcupine finds concurrent clients linearizable under crashes, pauses and partitions', async (context) => {
  const { verdict, counts } = await checkHistory(
    await installBinaryOrSkip(context, GO_CLIENTS),
    'linearizable',
  )
  context.expect(verdict, JSON.stringify(counts)).toBe('Ok')
  for (const kind of ['get', 'put', 'delete', 'cas', 'swapped'])
    context.expect(counts[kind], kind).toBeGreaterThan(MIN_OPERATIONS_PER_KIND)
  context.expect(counts.indeterminate).toBeGreaterThan(0)
})

test.concurrent('Porcupine rejects the same clients if their reads are serializable', async (context) => {
  const { verdict } = await checkHistory(await installBinaryOrSkip(context, GO_CLIENTS), 'serializable')
  context.expect(verdict).toBe('Illegal')
})
