import { test } from 'vitest'

import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'
import { compareClusters, simulateStory } from './compare-clusters.mjs'
import { randomFaultStory } from './random-story.mjs'
import { randomStallStory } from './random-stall-story.mjs'
import { requireProgram } from './install.ts'
import { realEtcd, RELEASES, strace } from './programs.ts'

/** Random stories, with different seeds for each release. All simulations run up front; see `simulateStory`. */
const CASES = RELEASES.flatMap((release, index) =>
  Array.from({ length: 2 * FUZZ_SCALE }, (_, i) => FIRST_SEED + i * RELEASES.length + index)
    .flatMap((seed) => [randomFaultStory(seed), randomStallStory(seed)])
    .map((story) => [release, story.name, story, simulateStory(story, release)] as const),
)

test.concurrent.for(CASES)(
  'real etcd %s gives the same results as the simulation for %s',
  async ([release, , story, ours], context) => {
    const build = await requireProgram(context, realEtcd(release))
    const tracer = story.script.includes('slow-disk') ? await requireProgram(context, strace) : null
    const differs = await compareClusters(build, story, ours, { strace: tracer })
    context.expect(differs, story.script).toEqual([])
  },
)
