import { expect, it } from 'vitest'

import { firing } from '../model/metrics/alerts.ts'
import { defaultConfig } from '../model/recording/config.ts'
import { endOf, type SimMicros } from '../model/position.ts'
import type { Recording } from '../model/recording/recording.ts'
import { SeekableRun } from './seekable-run.ts'
import { MetricsTape } from './metrics-tape.ts'

const SECOND: SimMicros = 1_000_000
const CALM: Recording = { version: 1, seed: 2, config: { ...defaultConfig(3), workload: 2 }, inputs: [] }
const CUT = { at: 40 * SECOND, seq: 1 }
const CRASHES: Recording = {
  ...CALM,
  inputs: ['n1', 'n2'].map((member, i) => ({
    pos: { ...CUT, seq: CUT.seq + i },
    input: { kind: 'crash', member },
  })),
}

it('forgets what it counted behind a fork, and nothing before it', () => {
  const run = new SeekableRun(CALM, [], false)
  run.moveTo(endOf(70 * SECOND))
  const tape = MetricsTape.of(run)
  for (const second of [20, 50, 70]) tape.upTo(endOf(second * SECOND))
  run.fork(CUT, CRASHES)
  run.moveTo(endOf(110 * SECOND))
  const told = (one: SeekableRun): unknown => {
    const { scrapes, alerts } = MetricsTape.of(one).upTo(endOf(110 * SECOND))
    return [scrapes.taken, firing(alerts, 109 * SECOND)]
  }
  const anew = new SeekableRun(CRASHES, [], false)
  anew.moveTo(endOf(110 * SECOND))
  expect(told(run)).toEqual(told(anew))
  expect(firing(tape.upTo(endOf(110 * SECOND)).alerts, 110 * SECOND)).toMatchObject([
    { name: 'etcdNoLeader', member: 'n3', firesAt: 105 * SECOND },
  ])
})
