import { test } from 'vitest'

import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'
import { runSequences } from './etcd-sequences.mjs'
import { need } from './install.ts'
import { etcd, RELEASES } from './programs.ts'
import { ownHost } from './real-cluster.mjs'
import { etcdctlWhenReady, startServer } from './real-server.mjs'
import { scratchDir } from './scratch.ts'

test.concurrent.for(RELEASES)(
  'etcd %s answers random requests as the engine does',
  async (release, context) => {
    const build = await need(context, etcd(release))
    const host = ownHost()
    const member = { name: 's1', client: `http://${host}:2379`, peer: `http://${host}:2380` }
    const server = startServer(build, scratchDir(context), member, [`--initial-cluster=s1=${member.peer}`])
    context.onTestFinished(() => server.stop())
    await etcdctlWhenReady(build, [server], member.client, 'get', 'k')
    await runSequences(build, member.client, 300 * FUZZ_SCALE, FIRST_SEED)
  },
)
