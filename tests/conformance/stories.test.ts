import { test } from 'vitest'

import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'
import { compareRealAndSimClusters, describeDifferences, simulateStory } from './compare-clusters.mjs'
import { randomAddressScript } from './random-address-story.mjs'
import { randomFaultScript } from './random-story.mjs'
import { randomLeaderStallScript } from './random-stall-story.mjs'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES, straceBinary } from './programs.ts'

/** Random stories, with different seeds for each release. All simulations run up front; see `simulateStory`. */
const CASES = CONFORMANCE_ETCD_RELEASES.flatMap((release, index) =>
  Array.from(
    { length: caseCount(1) },
    (_, i) => FIRST_FUZZ_SEED + i * CONFORMANCE_ETCD_RELEASES.length + index,
  )
    .flatMap((seed) => [randomFaultScript(seed), randomLeaderStallScript(seed), randomAddressScript(seed)])
    .map((story) => [release, story.name, story, simulateStory(story, release)] as const),
)

test.concurrent.for(CASES)(
  'real etcd %s gives the same results as the simulation for %s',
  async ([release, , story, ours], context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const tracer = story.script.includes('slow-disk')
      ? await installBinaryOrSkip(context, straceBinary)
      : null
    const differs = await compareRealAndSimClusters(build, story, ours, { strace: tracer })
    context.expect(differs, describeDifferences(differs, story.script)).toEqual([])
  },
)
