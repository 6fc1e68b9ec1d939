import { describe, test } from 'vitest'

import { EXPORT_CASES, REPLAY_CASES } from './boot-cases.mjs'
import { checkExport, checkReplay } from './boot-exports.mjs'
import { lowerPriority, requireProgram } from './install.ts'
import { realEtcd, RELEASES, systemProgram } from './programs.ts'
import { scratchDir } from './scratch.ts'

lowerPriority()

describe.for(RELEASES)('etcd %s boots from', (release) => {
  test.concurrent.for(Object.entries(EXPORT_CASES))('the export of %s', async ([, cluster], context) => {
    await requireProgram(context, systemProgram('python3'))
    await checkExport(await requireProgram(context, realEtcd(release)), scratchDir(context), cluster)
  })

  test.concurrent.for(Object.entries(REPLAY_CASES))(
    'real data dirs modified by the simulation: %s',
    async ([, replay], context) => {
      await checkReplay(await requireProgram(context, realEtcd(release)), scratchDir(context), replay)
    },
  )
})
