import { describe, test } from 'vitest'

import { DATA_DIR_EXPORT_TEST_CASES, DATA_DIR_IMPORT_TEST_CASES } from './boot-cases.mjs'
import { checkRealEtcdBootsExport, checkDataDirRoundTrip } from './boot-exports.mjs'
import { lowerProcessPriority, installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES, systemBinary } from './programs.ts'
import { scratchDir } from './scratch.ts'

lowerProcessPriority()

describe.for(CONFORMANCE_ETCD_RELEASES)('etcd %s boots from', (release) => {
  test.concurrent.for(Object.entries(DATA_DIR_EXPORT_TEST_CASES))(
    'the export of %s',
    async ([, cluster], context) => {
      await installBinaryOrSkip(context, systemBinary('python3'))
      await checkRealEtcdBootsExport(
        await installBinaryOrSkip(context, realEtcdBinary(release)),
        scratchDir(context),
        cluster,
      )
    },
  )

  test.concurrent.for(Object.entries(DATA_DIR_IMPORT_TEST_CASES))(
    'real data dirs modified by the simulation: %s',
    async ([, replay], context) => {
      await checkDataDirRoundTrip(
        await installBinaryOrSkip(context, realEtcdBinary(release)),
        scratchDir(context),
        replay,
      )
    },
  )
})
