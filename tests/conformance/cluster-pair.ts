import { isDeepStrictEqual } from 'node:util'

import type { InstalledEtcdBuild } from './programs.ts'
import { RealCluster } from './real-cluster.mjs'
import { startServeProcess } from '../support/serve-process.ts'

/** The real members are on one machine, so give the simulated ones a fast network too. */
const LOOPBACK_NETWORK = ['--set', 'latencyMs=1', '--set', 'jitterMs=1']
const MAX_REAL_RUNS = 3

/** Three members, either real or simulated by `etcdscope serve`. */
export interface ClusterUnderTest {
  /** `host:port` of n1, n2 and n3. */
  readonly endpoints: readonly string[]
  /** Runs a lab-script line such as `crash n1`. It may take effect a little later. */
  inject(line: string): Promise<unknown>
}

/**
 * Runs the same client against a new real cluster and a new simulated one, at the same time.
 *
 * A real cluster's results vary with its timing, so up to `MAX_REAL_RUNS` of them are tried until one finishes and
 * `agrees`. The simulated cluster runs only once, so that a rare fault of ours cannot hide.
 */
export async function runOnBothClusters<T>(
  build: InstalledEtcdBuild,
  run: (cluster: ClusterUnderTest) => Promise<T>,
  agrees: (real: T, simulated: T) => boolean = isDeepStrictEqual,
): Promise<{ real: T; simulated: T }> {
  const simulatedRun = runOnServe(build, run)
  let last: { real: T; simulated: T } | undefined
  for (let runs = 0; runs < MAX_REAL_RUNS; runs++) {
    const [real, simulated] = await Promise.allSettled([runOnReal(build, run), simulatedRun])
    if (simulated.status === 'rejected') throw simulated.reason
    if (real.status === 'rejected') console.warn('The run on real etcd failed:', real.reason)
    else {
      last = { real: real.value, simulated: simulated.value }
      if (agrees(last.real, last.simulated)) break
    }
  }
  if (last === undefined) throw new Error('every run on real etcd failed')
  return last
}

async function runOnReal<T>(
  build: InstalledEtcdBuild,
  run: (cluster: ClusterUnderTest) => Promise<T>,
): Promise<T> {
  const cluster = new RealCluster(build, 3)
  try {
    // On a busy disk, a slow fsync would cost the cluster its leader.
    await cluster.start(['--unsafe-no-fsync'])
    await cluster.run('wait until healthy')
    return await run({ endpoints: cluster.endpoints, inject: (line) => cluster.run(line) })
  } finally {
    await cluster.close()
  }
}

async function runOnServe<T>(
  build: InstalledEtcdBuild,
  run: (cluster: ClusterUnderTest) => Promise<T>,
): Promise<T> {
  const serve = await startServeProcess(['--release', build.version, ...LOOPBACK_NETWORK])
  try {
    return await run({ endpoints: serve.endpoints, inject: (line) => Promise.resolve(serve.type(line)) })
  } finally {
    await serve.stop()
  }
}
