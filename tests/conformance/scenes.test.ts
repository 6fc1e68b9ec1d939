import { expect, test } from 'vitest'

import { PLAYED_FOR_REAL } from '../../src/model/story/played-for-real.ts'
import { compareClusters, simulate } from './compare-clusters.mjs'
import { need } from './install.ts'
import { etcd, RELEASES } from './programs.ts'
import { playableScenes } from './real-scenes.mjs'

/** All simulations run up front; see `simulate`. */
const CASES = playableScenes(RELEASES).map(
  ({ release, scene }) => [release, scene.name, scene, simulate(scene, release)] as const,
)

test('every scene that the page says real servers have played is played here', () => {
  const claimed = Object.entries(PLAYED_FOR_REAL).flatMap(([name, releases]) =>
    releases.map((release) => `${name} ${release}`),
  )
  const played = CASES.map(([release, name]) => `${name} ${release}`)
  expect(claimed.filter((claim) => !played.includes(claim))).toEqual([])
})

test.concurrent.for(CASES)(
  'etcd %s ends the scene %s as the simulation does',
  async ([release, name, scene, ours], context) => {
    const build = await need(context, etcd(release))
    // The page claims that every line ends the same, including those that depend on a timed-out write.
    const exact = PLAYED_FOR_REAL[name]?.includes(release) ?? false
    const differs = await compareClusters(build, scene, ours, { exact })
    context.expect(differs, scene.script).toEqual([])
  },
)
