import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { bytesSource } from '../src/base/byte-source.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { endOf } from '../src/model/position.ts'
import { RECORDING_VERSION } from '../src/model/recording/recording.ts'
import { rehearsalState, type RehearsalState } from '../src/web/ui/panels/inspect/rehearsal.ts'
import { Outcomes } from '../src/model/explain/outcomes.ts'
import { Inspector } from '../src/worker/inspect/inspector.ts'
import { projectWorld } from '../src/worker/views/world.ts'

/** What the page would say of an upgrade of these files to 3.7, so long after the first member was replaced. */
function toldOf(snapshotFirst: boolean, ...after: readonly number[]): readonly RehearsalState[] {
  const archive = readFileSync(new URL('fixtures/upgrade/g-35-to-36.tar.gz', import.meta.url))
  const inspector = new Inspector()
  inspector.open([{ path: 'g-35-to-36.tar.gz', source: bytesSource(archive) }])
  const plan = { member: null, release: null, upgradeTo: '3.7.3', snapshotFirst } as const
  const answer = inspector.answer({ about: 'replay', ...plan })
  if (!answer.ok || answer.value.about !== 'replay') throw new Error('the files can be played')
  const { config, inputs } = answer.value
  const until = inputs.at(-1)?.pos.at ?? 0
  const player = Player.start({ version: RECORDING_VERSION, seed: 1, config, inputs })
  return after.map((micros) => {
    const pos = endOf(until + micros)
    player.runTo(pos)
    const { sim } = player
    const world = projectWorld(sim, { violations: [], checkers: null, outcomes: new Outcomes() })
    const events = sim.trace.range(0, sim.trace.length)
    return rehearsalState({ pos, world, events }, { to: '3.7', recovers: false, until })
  })
}

test('a rehearsed upgrade is said to have succeeded when the member runs the new etcd and leads, not before', () => {
  const [before, after] = toldOf(true, -1000, 8_000_000)
  expect(before).toMatchObject({ stage: 'goes', members: 1, done: 0 })
  expect(after).toMatchObject({ stage: 'done', name: 'm1', release: '3.7.3', running: 1, done: 1 })
})

test('where the new etcd dies, its last words are told', () => {
  const [after] = toldOf(false, 8_000_000)
  expect(after).toMatchObject({ stage: 'died', name: 'm1', release: '3.7.3' })
  expect(after?.words).toContain('unmarshal should never fail')
})
