import { expect, test } from 'vitest'

import { defaultConfig } from '../../model/recording/config.ts'
import { releaseNamed, type ReleaseName } from '../../model/releases/releases.ts'
import { Simulation } from './simulation.ts'
import { runFor, runTo } from '../../../tests/support/runs.ts'

const NAMES = ['n1', 'n2', 'n3']

function born(release: ReleaseName, snapshotCount = 10_000): Simulation {
  const sim = Simulation.create(7, { ...defaultConfig(3, release), workload: 20, snapshotCount })
  runTo(sim, 4)
  return sim
}

/** One member after the other, eight seconds apart. */
function upgrade(sim: Simulation, release: ReleaseName, names = NAMES): void {
  for (const member of names) {
    sim.apply({ kind: 'upgrade', member, release: releaseNamed(release) })
    runFor(sim, 8)
  }
}

const versions = (sim: Simulation) => sim.members.map(({ server }) => server?.clusterVersion)
const layouts = (sim: Simulation) => sim.members.map(({ server }) => server?.stored.storageVersion)
const dead = (sim: Simulation) =>
  sim.trace
    .since(0)
    .flatMap((event) => (event.kind === 'stopped' && event.why === 'fatal' ? [event.text] : []))

test('the cluster’s version rises when its last member has changed, and the layout of the db with it', () => {
  const sim = born('3.6')
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7', ['n1', 'n2'])
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7', ['n3'])
  expect(versions(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(layouts(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(dead(sim)).toEqual([])
})

test('a cluster born in 3.5 goes to 3.7.3 only after a snapshot by 3.6', () => {
  const sim = born('3.5')
  upgrade(sim, '3.6')
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7.3', ['n1'])
  expect(dead(sim)).toEqual([expect.stringContaining('unmarshal should never fail')])
  const healed = born('3.5', 200)
  upgrade(healed, '3.6')
  upgrade(healed, '3.7.3')
  expect(versions(healed)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(dead(healed)).toEqual([])
})

test('3.7.4 passes over what 3.5 wrote of its members', () => {
  const sim = born('3.5')
  upgrade(sim, '3.6')
  upgrade(sim, '3.7.4')
  expect(versions(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(dead(sim)).toEqual([])
})

test('an older etcd does not start on a cluster that has moved on', () => {
  const sim = born('3.6')
  upgrade(sim, '3.5', ['n1'])
  expect(dead(sim)).toEqual([expect.stringContaining('lower than determined cluster version')])
})

test('a downgrade by the book: the version falls first, then the members change, and it ends by itself', () => {
  const sim = born('3.7')
  const ask = (action: 'validate' | 'enable', version: string): string => {
    const request = { verb: 'downgrade', action, version } as const
    sim.apply({ kind: 'client', client: 'c1', request, to: ['n1'] })
    runFor(sim, 1)
    return sim.clients.find(({ name }) => name === 'c1')?.requests.at(-1)?.text ?? ''
  }
  expect(ask('validate', '3.5')).toContain('invalid downgrade target version')
  expect(ask('enable', '3.6')).toContain('cluster version 3.7')
  expect(ask('enable', '3.6')).toContain('has a downgrade job in progress')
  runFor(sim, 6)
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  expect(layouts(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.6')
  expect(dead(sim)).toEqual([])
  expect(sim.members.map(({ server }) => server?.downgrade?.enabled)).toEqual([false, false, false])
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
})
