import { expect, it } from 'vitest'

import { firingAlerts } from '../../../model/metrics/alerts.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { SeekableRun } from '../../../worker/seekable-run.ts'
import { scrapeRun } from './metrics.ts'

const SECOND: SimMicros = 1_000_000
const HEALTHY: Recording = {
  version: RECORDING_VERSION,
  seed: 2,
  config: { ...defaultClusterConfig(3), workload: 2 },
  inputs: [],
}
const FORK_POS = { at: 40 * SECOND, seq: 1 }
const CRASHES: Recording = {
  ...HEALTHY,
  inputs: ['n1', 'n2'].map((member, i) => ({
    pos: { ...FORK_POS, seq: FORK_POS.seq + i },
    input: { kind: 'crash', member },
  })),
}

it('a fork discards the metrics after it and keeps those before it', () => {
  const run = new SeekableRun(HEALTHY, [], false)
  run.moveTo(posAtEndOfInstant(70 * SECOND))
  for (const second of [20, 50, 70]) scrapeRun(run, second * SECOND)
  run.fork(FORK_POS, CRASHES)
  run.moveTo(posAtEndOfInstant(110 * SECOND))
  const metricsOf = (one: SeekableRun): unknown => {
    const { scrapes, alerts } = scrapeRun(one, 110 * SECOND)
    return [scrapes, firingAlerts(alerts, 109 * SECOND)]
  }
  const fresh = new SeekableRun(CRASHES, [], false)
  fresh.moveTo(posAtEndOfInstant(110 * SECOND))
  expect(metricsOf(run)).toEqual(metricsOf(fresh))
  expect(firingAlerts(scrapeRun(run, 110 * SECOND).alerts, 110 * SECOND)).toMatchObject([
    { name: 'etcdNoLeader', member: 'n3', firesAt: 105 * SECOND },
  ])
})
