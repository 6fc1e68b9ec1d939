import { expect, test } from 'vitest'

import { Simulation } from '../../sim/cluster/simulation.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { buildTabCompletions } from './completion.ts'

function words(release: ReleaseName, text: string): readonly string[] {
  const sim = Simulation.create(1, defaultClusterConfig(1, release))
  return buildTabCompletions(sim, text, text.length).words
}

test('completions match the release and the named program', () => {
  expect(words('3.4', 'etcdu')).toEqual([])
  expect(words('3.7', 'etcdu')).toEqual(['etcdutl'])
  expect(words('3.5', 'etcdutl m')).toEqual([])
  expect(words('3.7', 'etcdutl m')).toEqual(['migrate'])
  expect(words('3.7', 'etcdutl snapshot s')).toEqual(['status'])
  expect(words('3.6', 'get a --s')).not.toContain('--stream')
  expect(words('3.7', 'get a --s')).toContain('--stream')
})

test('etcd command lines and restore lines are completed', () => {
  expect(words('3.7', 'etcd --name ')).toEqual(['n1'])
  expect(words('3.7', 'etcd --name n1 --initial-cluster-s')).toEqual(['--initial-cluster-state'])
  expect(words('3.7', 'etcd --initial-cluster-state e')).toEqual(['existing'])
  expect(words('3.7', 'restore n1 f')).toEqual(['from'])
})

test('a flag that is named like an inherited property has no values', () => {
  expect(words('3.7', 'get a --constructor=')).toEqual([])
})
