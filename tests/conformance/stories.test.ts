import { test } from 'vitest'

import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'
import { compareClusters, simulate } from './compare-clusters.mjs'
import { drawStory } from './draw-story.mjs'
import { drawStuckStory } from './draw-stuck-story.mjs'
import { need } from './install.ts'
import { etcd, RELEASES, strace } from './programs.ts'

/** Each release gets its own seeds. All simulations run up front; see `simulate`. */
const CASES = RELEASES.flatMap((release, index) =>
  Array.from({ length: 2 * FUZZ_SCALE }, (_, i) => FIRST_SEED + i * RELEASES.length + index)
    .flatMap((seed) => [drawStory(seed), drawStuckStory(seed)])
    .map((story) => [release, story.name, story, simulate(story, release)] as const),
)

test.concurrent.for(CASES)(
  'etcd %s ends %s as the simulation does',
  async ([release, , story, ours], context) => {
    const build = await need(context, etcd(release))
    const tracer = story.script.includes('slow-disk') ? await need(context, strace) : null
    const differs = await compareClusters(build, story, ours, { strace: tracer })
    context.expect(differs, story.script).toEqual([])
  },
)
