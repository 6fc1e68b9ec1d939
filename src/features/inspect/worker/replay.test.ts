import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import type { DataDirRunOptions } from '../model/protocol.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { RECORDING_VERSION } from '../../../model/recording/recording.ts'
import { DataDirInspector } from './inspector.ts'

const AS_IT_IS: DataDirRunOptions = { member: null, release: null, upgradeTo: null, snapshotFirst: false }

/** Replays a fixture data dir with the given plan, until a few seconds after the last input. */
function played(name: string, plan: Partial<DataDirRunOptions>): Simulation {
  const url = new URL(`../../../../tests/fixtures/upgrade/${name}.tar.gz`, import.meta.url)
  const inspector = new DataDirInspector()
  inspector.open([{ path: `${name}.tar.gz`, source: byteSourceFromArray(readFileSync(url)) }])
  const answer = inspector.query({ about: 'replay', ...AS_IT_IS, ...plan })
  if (!answer.ok || answer.value.about !== 'replay') throw new Error('the files cannot be replayed')
  const { config, inputs } = answer.value
  const player = RecordingPlayer.start({ version: RECORDING_VERSION, seed: 1, config, inputs })
  player.runTo(posAtEndOfInstant((inputs.at(-1)?.pos.at ?? 0) + 8_000_000))
  return player.sim
}

test('a 3.6 data dir created on 3.5 fails to start on 3.7.3, unless 3.6 writes a snapshot first', () => {
  const dead = played('g-35-to-36', { upgradeTo: '3.7.3' })
  expect(dead.member('m1')).toMatchObject({ status: 'down', release: '3.7.3' })
  const healed = played('g-35-to-36', { upgradeTo: '3.7.3', snapshotFirst: true })
  expect(healed.member('m1')).toMatchObject({ status: 'running', server: { clusterVersion: '3.7.0' } })
})
