import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../model/recording/config.ts'
import { resolveRelease, type ReleaseName } from '../../model/releases/releases.ts'
import { Simulation } from './simulation.ts'
import { runSimFor, runSimTo } from '../../../tests/support/runs.ts'

const NAMES = ['n1', 'n2', 'n3']

function clusterOn(release: ReleaseName, snapshotCount = 10_000): Simulation {
  const sim = Simulation.create(7, { ...defaultClusterConfig(3, release), workload: 20, snapshotCount })
  runSimTo(sim, 4)
  return sim
}

/** Performs a rolling upgrade, eight seconds per member. */
function upgrade(sim: Simulation, release: ReleaseName, names = NAMES): void {
  for (const member of names) {
    sim.apply({ kind: 'upgrade', member, release: resolveRelease(release) })
    runSimFor(sim, 8)
  }
}

const versions = (sim: Simulation) => sim.members.map(({ server }) => server?.clusterVersion)
const storageVersions = (sim: Simulation) =>
  sim.members.map(({ server }) => server?.backendState.storageVersion)
const fatalErrors = (sim: Simulation) =>
  sim.trace
    .since(0)
    .flatMap((event) => (event.kind === 'stopped' && event.why === 'fatal' ? [event.text] : []))

test('the cluster version and the storage version rise once the last member is upgraded', () => {
  const sim = clusterOn('3.6')
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7', ['n1', 'n2'])
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7', ['n3'])
  expect(versions(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(storageVersions(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(fatalErrors(sim)).toEqual([])
})

test('a cluster created on 3.5 can upgrade to 3.7.3 only after 3.6 has taken a snapshot', () => {
  const sim = clusterOn('3.5')
  upgrade(sim, '3.6')
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.7.3', ['n1'])
  expect(fatalErrors(sim)).toEqual([expect.stringContaining('unmarshal should never fail')])
  const snapshotted = clusterOn('3.5', 200)
  upgrade(snapshotted, '3.6')
  upgrade(snapshotted, '3.7.3')
  expect(versions(snapshotted)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(fatalErrors(snapshotted)).toEqual([])
})

test('3.7.4 skips the member entries that 3.5 wrote', () => {
  const sim = clusterOn('3.5')
  upgrade(sim, '3.6')
  upgrade(sim, '3.7.4')
  expect(versions(sim)).toEqual(['3.7.0', '3.7.0', '3.7.0'])
  expect(fatalErrors(sim)).toEqual([])
})

test('an older etcd refuses to start in a cluster with a newer version', () => {
  const sim = clusterOn('3.6')
  upgrade(sim, '3.5', ['n1'])
  expect(fatalErrors(sim)).toEqual([expect.stringContaining('lower than determined cluster version')])
})

test('a documented downgrade lowers the cluster version, replaces the members and then ends automatically', () => {
  const sim = clusterOn('3.7')
  const downgrade = (action: 'validate' | 'enable', version: string): string => {
    const request = { verb: 'downgrade', action, version } as const
    sim.apply({ kind: 'client', client: 'c1', request, to: ['n1'] })
    runSimFor(sim, 1)
    return sim.clients.find(({ name }) => name === 'c1')?.requests.at(-1)?.text ?? ''
  }
  expect(downgrade('validate', '3.5')).toContain('invalid downgrade target version')
  expect(downgrade('enable', '3.6')).toContain('cluster version 3.7')
  expect(downgrade('enable', '3.6')).toContain('has a downgrade job in progress')
  runSimFor(sim, 6)
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  expect(storageVersions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
  upgrade(sim, '3.6')
  expect(fatalErrors(sim)).toEqual([])
  expect(sim.members.map(({ server }) => server?.downgrade?.enabled)).toEqual([false, false, false])
  expect(versions(sim)).toEqual(['3.6.0', '3.6.0', '3.6.0'])
})
