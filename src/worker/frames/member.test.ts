import { expect, test } from 'vitest'

import { playLabScript } from '../../../tests/support/play.ts'
import { RunHistory } from './history.ts'
import { buildWorldFromSim } from './world.ts'

test('a crashed member shows the commit index on its disk, which an isolated leader’s write has not reached', () => {
  const isolate = 'wait 50ms\ncampaign n1\nwait 500ms\npartition n1 | n2 n3'
  const { sim } = playLabScript(
    `${isolate}\netcdctl --endpoints=127.0.0.1:2379 put a 1 &\nwait 200ms\ncrash n1`,
  )
  const { outcomes } = new RunHistory()
  const [n1] = buildWorldFromSim(sim, { violations: [], checkers: 0, outcomes }).members
  expect(n1).toMatchObject({ status: 'down', commit: n1!.last.index - 1 })
})
