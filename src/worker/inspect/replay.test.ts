import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { bytesSource } from '../../base/byte-source.ts'
import { Player } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { ReplayPlan } from '../../model/protocol/view/inspect.ts'
import { endOf } from '../../model/position.ts'
import { RECORDING_VERSION } from '../../model/recording/recording.ts'
import { Inspector } from './inspector.ts'

const AS_IT_IS: ReplayPlan = { member: null, release: null, upgradeTo: null, snapshotFirst: false }

/** The run that such a plan makes of a data dir, some seconds after the last thing was done. */
function played(name: string, plan: Partial<ReplayPlan>): Simulation {
  const url = new URL(`../../../tests/fixtures/upgrade/${name}.tar.gz`, import.meta.url)
  const inspector = new Inspector()
  inspector.open([{ path: `${name}.tar.gz`, source: bytesSource(readFileSync(url)) }])
  const answer = inspector.answer({ about: 'replay', ...AS_IT_IS, ...plan })
  if (!answer.ok || answer.value.about !== 'replay') throw new Error('the files can be played')
  const { config, inputs } = answer.value
  const player = Player.start({ version: RECORDING_VERSION, seed: 1, config, inputs })
  player.runTo(endOf((inputs.at(-1)?.pos.at ?? 0) + 8_000_000))
  return player.sim
}

test('a disk of 3.6 that was born in 3.5 dies of an upgrade to 3.7.3, and lives when 3.6 wrote a snapshot first', () => {
  const dead = played('g-35-to-36', { upgradeTo: '3.7.3' })
  expect(dead.member('m1')).toMatchObject({ status: 'down', release: '3.7.3' })
  const healed = played('g-35-to-36', { upgradeTo: '3.7.3', snapshotFirst: true })
  expect(healed.member('m1')).toMatchObject({ status: 'running', server: { clusterVersion: '3.7.0' } })
})
