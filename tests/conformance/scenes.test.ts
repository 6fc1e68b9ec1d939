import { expect, test } from 'vitest'

import { VERIFIED_RELEASES_BY_STORY } from '../../src/story/story.ts'
import { compareRealAndSimClusters, describeDifferences, simulateStory } from './compare-clusters.mjs'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES } from './programs.ts'
import { scenesRunnableOnRealEtcd } from './real-scenes.mjs'

/** All simulations run up front; see `simulateStory`. */
const CASES = scenesRunnableOnRealEtcd(CONFORMANCE_ETCD_RELEASES).map(
  ({ release, scene }) => [release, scene.name, scene, simulateStory(scene, release)] as const,
)

test('every scene that the app marks as verified on real servers is tested here', () => {
  const claimed = Object.entries(VERIFIED_RELEASES_BY_STORY).flatMap(([name, releases]) =>
    releases.map((release) => `${name} ${release}`),
  )
  const played = CASES.map(([release, name]) => `${name} ${release}`)
  expect(claimed.filter((claim) => !played.includes(claim))).toEqual([])
})

test.concurrent.for(CASES)(
  'real etcd %s gives the same results as the simulation for the scene %s',
  async ([release, name, scene, ours], context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    // For a verified scene, the app claims that every command has the same outcome, even those that depend on a
    // timed-out write.
    const exact = VERIFIED_RELEASES_BY_STORY[name]?.includes(release) ?? false
    const differs = await compareRealAndSimClusters(build, scene, ours, { exact })
    context.expect(differs, describeDifferences(differs, scene.script)).toEqual([])
  },
)
