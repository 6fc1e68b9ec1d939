import { test } from 'vitest'

import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'
import { compareWithRealEtcdctl } from './etcdctl-sessions.mjs'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES } from './programs.ts'
import { scratchDir } from './scratch.ts'

/** A real watch or election can lose a race, so the session is recorded again if it differs. Our replay is deterministic. */
const MAX_REAL_RUNS = 3

test.concurrent.for(CONFORMANCE_ETCD_RELEASES)(
  'real etcdctl and etcdutl %s print the same output as the simulated ones for random command lines',
  async (release, context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const compare = () => compareWithRealEtcdctl(build, scratchDir(context), caseCount(100), FIRST_FUZZ_SEED)
    let { exit, report } = await compare()
    for (let runs = 1; runs < MAX_REAL_RUNS && exit !== 0; runs++) ({ exit, report } = await compare())
    context.expect(exit, report).toBe(0)
  },
)
