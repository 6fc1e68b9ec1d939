import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { test } from 'vitest'

import { defaultPatchRelease } from '../../../../model/releases/releases.ts'
import { spawnTracked } from '../../../../../tests/conformance/child-processes.mjs'
import {
  ensureInstalled,
  installBinaryOrSkip,
  runAtLowPriority,
  shortHash,
  type ExternalBinary,
} from '../../../../../tests/conformance/install.ts'
import { realEtcdBinary } from '../../../../../tests/conformance/programs.ts'
import { createEtcdEnv } from '../../../../../tests/conformance/real-server.mjs'
import { scratchDir } from '../../../../../tests/conformance/scratch.ts'
import { runOnBothClusters, type ClusterUnderTest } from '../../../../../tests/conformance/cluster-pair.ts'

const RUNNER = fileURLToPath(new URL('run_etcd3_tests.py', import.meta.url))
const VERSION = '0.12.0'
/** etcd3 needs these old releases of protobuf and tenacity. */
const DEPENDENCIES = [
  'grpcio==1.86.1',
  'hypothesis==6.179.0',
  'iniconfig==2.3.1',
  'mock==5.2.0',
  'packaging==26.4',
  'pluggy==1.7.0',
  'protobuf==3.20.3',
  'pygments==3.0.0',
  'pytest==9.2.0',
  'six==1.17.0',
  'sortedcontainers==2.4.0',
  'tenacity==6.3.1',
  'typing_extensions==4.16.0',
]
/** The suite is from 2020, and uses `etcdctl snapshot status`, which 3.6 removed. */
const RELEASE = defaultPatchRelease('3.5')
/**
 * Guards against a run in which both clusters fail alike because the suite is broken. One test fails against both:
 * `test_member_list` expects the member names of the package's own CI.
 */
const MIN_PASSED = 78
const SUITE_TIMEOUT_MS = 10 * 60_000

/** The tests that pass only against etcd. Each calls an RPC to which `serve` responds with `Unimplemented`. */
const KNOWN_DIFFERENCES = [
  // Maintenance.Hash, which hashes the whole backend.
  'TestEtcd3::test_hash',
  // Maintenance.Alarm with ACTIVATE. In the simulation, only a member raises an alarm.
  'TestAlarms::test_create_alarm_all_members',
  'TestAlarms::test_create_alarm_specific_member',
  'TestAlarms::test_list_alarms',
  'TestAlarms::test_disarm_alarm',
]

/** A folder with the unpacked source distribution of PyPI's etcd3, and its dependencies in `lib`. */
const etcd3Suite: ExternalBinary<string> = {
  name: `the tests of etcd3 ${VERSION}`,
  remedy: 'install Python 3.15 with pip',
  get: () =>
    ensureInstalled(`python-etcd3-${VERSION}-${shortHash(DEPENDENCIES.join())}`, 'pip', async (cwd) => {
      const pip = (...args: string[]): Promise<string> =>
        runAtLowPriority('python3', ['-m', 'pip', ...args], { cwd })
      await pip('install', '--target', 'lib', ...DEPENDENCIES)
      await pip('download', '--no-deps', '--no-binary', 'etcd3', `etcd3==${VERSION}`)
      await runAtLowPriority('tar', ['-xf', `etcd3-${VERSION}.tar.gz`, '--strip-components=1'], { cwd })
    }),
}

interface SuiteRun {
  readonly log: string
  /** `passed`, `failed` or `skipped`, by the test's name. */
  readonly outcomes: Readonly<Record<string, string>>
}

test('the tests of the Python client etcd3 have the same outcomes against serve as against etcd', async (context) => {
  const suite = await installBinaryOrSkip(context, etcd3Suite)
  const build = await installBinaryOrSkip(context, realEtcdBinary(RELEASE))
  const runSuite = async ({ endpoints }: ClusterUnderTest): Promise<SuiteRun> => {
    const dir = scratchDir(context)
    const path = join(dir, 'outcomes.json')
    const env = {
      ...createEtcdEnv(build),
      PYTHONPATH: `${suite}:${join(suite, 'lib')}`,
      PYTHON_ETCD_HTTP_URL: `http://${endpoints[0]}`,
      TEST_ETCD_VERSION: `v${RELEASE}`,
      HYPOTHESIS_STORAGE_DIRECTORY: dir,
      no_grpc_proxy: endpoints[0]?.split(':')[0],
    }
    const child = spawnTracked('python3', [RUNNER, path], { cwd: suite, env, timeout: SUITE_TIMEOUT_MS })
    let log = ''
    for (const output of [child.stdout, child.stderr]) output.on('data', (bytes) => (log += String(bytes)))
    const [exit] = (await once(child, 'close')) as [number | null]
    context.expect(exit, log).toBe(0)
    return { log, outcomes: JSON.parse(readFileSync(path, 'utf8')) as SuiteRun['outcomes'] }
  }
  const { real, simulated } = await runOnBothClusters(build, runSuite, (theirs, ours) =>
    isDeepStrictEqual(ours.outcomes, withKnownDifferences(theirs)),
  )
  const total = Object.keys(real.outcomes).length
  console.log(
    `etcd3 ${VERSION}: of ${total} tests, ${countPassed(real)} pass against etcd and ${countPassed(simulated)} against serve`,
  )
  context.expect(countPassed(real), real.log).toBeGreaterThanOrEqual(MIN_PASSED)
  context
    .expect(simulated.outcomes, `etcd:\n${real.log}\nserve:\n${simulated.log}`)
    .toEqual(withKnownDifferences(real))
})

function withKnownDifferences({ outcomes }: SuiteRun): SuiteRun['outcomes'] {
  return { ...outcomes, ...Object.fromEntries(KNOWN_DIFFERENCES.map((name) => [name, 'failed'])) }
}

function countPassed({ outcomes }: SuiteRun): number {
  return Object.values(outcomes).filter((outcome) => outcome === 'passed').length
}
