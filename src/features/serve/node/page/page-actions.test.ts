import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'

import { until } from '../../../../../tests/support/until.ts'
import { defaultClusterConfig } from '../../../../model/recording/config.ts'
import { LiveCluster } from '../live-cluster.ts'
import { PageActions } from './page-actions.ts'

test('a plan keeps its gaps when the simulation falls behind', async () => {
  let now = 0
  const cluster = new LiveCluster(1, defaultClusterConfig(3, '3.6'), () => now)
  onTestFinished(() => cluster.stop())
  for (; now < 4900; now += 100) cluster.checkpoint()
  const inputs: string[] = []
  cluster.subscribe({ onInput: ({ input }) => inputs.push(input.kind) })
  // etcd refuses a new member until the connections are 5 s old, and the plan waits for that.
  new PageActions(cluster, new AbortController().signal).perform({
    kind: 'plan',
    goal: { kind: 'add-member', learner: false, start: true },
  })
  await sleep(400)
  expect(inputs).toEqual([])
  await until(() => {
    now += 20
    return cluster.portState('n4') === 'open'
  })
})
