import { test } from 'vitest'

import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'
import { compareWithRealEtcdctl } from './etcdctl-sessions.mjs'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES } from './programs.ts'
import { scratchDir } from './scratch.ts'

// A real watch or election can lose a race, so a difference counts only if it occurs again.
test.concurrent.for(CONFORMANCE_ETCD_RELEASES)(
  'real etcdctl and etcdutl %s print the same output as the simulated ones for random command lines',
  { retry: 1 },
  async (release, context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const { exit, report } = await compareWithRealEtcdctl(
      build,
      scratchDir(context),
      caseCount(300),
      FIRST_FUZZ_SEED,
    )
    context.expect(exit, report).toBe(0)
  },
)
