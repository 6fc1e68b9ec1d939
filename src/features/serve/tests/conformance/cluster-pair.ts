import type { InstalledEtcdBuild } from '../../../../../tests/conformance/programs.ts'
import { RealCluster } from '../../../../../tests/conformance/real-cluster.mjs'
import { startServeProcess } from '../serve-process.ts'

/** The real members are on one machine, so give the simulated ones a fast network too. */
const LOOPBACK_NETWORK = ['--set', 'latencyMs=1', '--set', 'jitterMs=1']

/** Three members, either real or simulated by `etcdscope serve`. */
export interface ClusterUnderTest {
  /** `host:port` of n1, n2 and n3. */
  readonly endpoints: readonly string[]
  /** Runs a lab-script line such as `crash n1`. It may take effect a little later. */
  inject(line: string): Promise<unknown>
}

/** Runs the same client against a new real cluster and a new simulated one, at the same time. */
export async function runOnBothClusters<T>(
  build: InstalledEtcdBuild,
  run: (cluster: ClusterUnderTest) => Promise<T>,
): Promise<{ real: T; simulated: T }> {
  const [real, simulated] = await Promise.all([runOnReal(build, run), runOnServe(build, run)])
  return { real, simulated }
}

async function runOnReal<T>(
  build: InstalledEtcdBuild,
  run: (cluster: ClusterUnderTest) => Promise<T>,
): Promise<T> {
  const cluster = new RealCluster(build, 3)
  try {
    await cluster.start()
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
