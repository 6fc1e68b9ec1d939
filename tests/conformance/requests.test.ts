import { test } from 'vitest'

import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'
import { fuzzRequestsAgainstRealEtcd } from './etcd-sequences.mjs'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES } from './programs.ts'
import { allocateLoopbackHost } from './real-cluster.mjs'
import { retryEtcdctlUntilSuccess, startRealEtcdServer } from './real-server.mjs'
import { scratchDir } from './scratch.ts'

test.concurrent.for(CONFORMANCE_ETCD_RELEASES)(
  'real etcd %s responds to random requests as the simulation does',
  async (release, context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const host = allocateLoopbackHost()
    const member = { name: 's1', client: `http://${host}:2379`, peer: `http://${host}:2380` }
    const server = startRealEtcdServer(build, scratchDir(context), member, [
      `--initial-cluster=s1=${member.peer}`,
    ])
    context.onTestFinished(() => server.stop())
    await retryEtcdctlUntilSuccess(build, [server], member.client, 'get', 'k')
    await fuzzRequestsAgainstRealEtcd(build, member.client, caseCount(100), FIRST_FUZZ_SEED)
  },
)
