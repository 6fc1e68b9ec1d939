import { test } from 'vitest'

import { rotateColumns } from '../support/scale.ts'
import { DATA_DIR_EXPORT_TEST_CASES, DATA_DIR_IMPORT_TEST_CASES } from './boot-cases.mjs'
import { checkRealEtcdBootsExport, checkDataDirRoundTrip } from './boot-exports.mjs'
import { lowerProcessPriority, installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES, systemBinary } from './programs.ts'
import { scratchDir } from './scratch.ts'

lowerProcessPriority()

test.concurrent.for(pairWithReleases(Object.entries(DATA_DIR_EXPORT_TEST_CASES)))(
  'etcd %s boots from the export of %s',
  async ([release, , cluster], context) => {
    await installBinaryOrSkip(context, systemBinary('python3'))
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    await checkRealEtcdBootsExport(build, scratchDir(context), cluster)
  },
)

test.concurrent.for(pairWithReleases(Object.entries(DATA_DIR_IMPORT_TEST_CASES)))(
  'etcd %s boots from real data dirs modified by the simulation: %s',
  async ([release, , replay], context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    await checkDataDirRoundTrip(build, scratchDir(context), replay)
  },
)

/** The cases take turns with the releases, newest first. */
function pairWithReleases<T>(cases: readonly (readonly [name: string, T])[]) {
  return cases.flatMap((one, row) =>
    rotateColumns(row, CONFORMANCE_ETCD_RELEASES.toReversed()).map((release) => [release, ...one] as const),
  )
}
