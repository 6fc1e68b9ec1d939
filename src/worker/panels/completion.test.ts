import { expect, test } from 'vitest'

import { Simulation } from '../../sim/cluster/simulation.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { completionView } from './completion.ts'

function words(release: ReleaseName, text: string): readonly string[] {
  const sim = Simulation.create(1, defaultConfig(1, release))
  return completionView(sim, text, text.length).words
}

test('the words are those of the release and of the program that is named', () => {
  expect(words('3.4', 'etcdu')).toEqual([])
  expect(words('3.7', 'etcdu')).toEqual(['etcdutl'])
  expect(words('3.5', 'etcdutl m')).toEqual([])
  expect(words('3.7', 'etcdutl m')).toEqual(['migrate'])
  expect(words('3.7', 'etcdutl snapshot s')).toEqual(['status'])
  expect(words('3.6', 'get a --s')).not.toContain('--stream')
  expect(words('3.7', 'get a --s')).toContain('--stream')
})

test('a start by hand is completed, and so is a restore', () => {
  expect(words('3.7', 'etcd --name ')).toEqual(['n1'])
  expect(words('3.7', 'etcd --name n1 --initial-cluster-s')).toEqual(['--initial-cluster-state'])
  expect(words('3.7', 'etcd --initial-cluster-state e')).toEqual(['existing'])
  expect(words('3.7', 'restore n1 f')).toEqual(['from'])
})
