import { describe, test } from 'vitest'

import { EXPORTS, REPLAYS } from './boot-cases.mjs'
import { checkExport, checkReplay } from './boot-exports.mjs'
import { lowerPriority, need } from './install.ts'
import { etcd, RELEASES, system } from './programs.ts'
import { scratchDir } from './scratch.ts'

lowerPriority()

describe.for(RELEASES)('etcd %s boots from', (release) => {
  test.concurrent.for(Object.entries(EXPORTS))('the export of %s', async ([, cluster], context) => {
    await need(context, system('python3'))
    await checkExport(await need(context, etcd(release)), scratchDir(context), cluster)
  })

  test.concurrent.for(Object.entries(REPLAYS))(
    'real data that went through the simulation: %s',
    async ([, replay], context) => {
      await checkReplay(await need(context, etcd(release)), scratchDir(context), replay)
    },
  )
})
