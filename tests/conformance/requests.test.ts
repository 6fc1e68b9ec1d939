import { test } from 'vitest'

import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'
import { runSequences } from './etcd-sequences.mjs'
import { requireProgram } from './install.ts'
import { realEtcd, RELEASES } from './programs.ts'
import { allocateLoopbackHost } from './real-cluster.mjs'
import { etcdctlWhenReady, startServer } from './real-server.mjs'
import { scratchDir } from './scratch.ts'

test.concurrent.for(RELEASES)(
  'real etcd %s responds to random requests as the simulation does',
  async (release, context) => {
    const build = await requireProgram(context, realEtcd(release))
    const host = allocateLoopbackHost()
    const member = { name: 's1', client: `http://${host}:2379`, peer: `http://${host}:2380` }
    const server = startServer(build, scratchDir(context), member, [`--initial-cluster=s1=${member.peer}`])
    context.onTestFinished(() => server.stop())
    await etcdctlWhenReady(build, [server], member.client, 'get', 'k')
    await runSequences(build, member.client, 300 * FUZZ_SCALE, FIRST_SEED)
  },
)
