import { test } from 'vitest'

import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'
import { compareSession } from './etcdctl-sessions.mjs'
import { requireProgram } from './install.ts'
import { realEtcd, RELEASES } from './programs.ts'
import { scratchDir } from './scratch.ts'

// A real watch or election can lose a race, so a difference counts only if it occurs again.
test.concurrent.for(RELEASES)(
  'real etcdctl and etcdutl %s print the same output as the simulated ones for random command lines',
  { retry: 1 },
  async (release, context) => {
    const build = await requireProgram(context, realEtcd(release))
    const { exit, report } = await compareSession(build, scratchDir(context), 300 * FUZZ_SCALE, FIRST_SEED)
    context.expect(exit, report).toBe(0)
  },
)
