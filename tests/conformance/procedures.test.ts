import { test } from 'vitest'

import { defaultPatchRelease } from '../../src/model/releases/releases.ts'
import { rotateColumns } from '../support/scale.ts'
import { compareRealAndSimClusters, describeDifferences, simulateStory } from './compare-clusters.mjs'
import { installBinaryOrSkip } from './install.ts'
import { PROCEDURES } from './procedures.ts'
import { realEtcdBinary } from './programs.ts'

/** The procedures take turns with their releases. All simulations run up front; see `simulateStory`. */
const CASES = PROCEDURES.flatMap((story, row) =>
  rotateColumns(row, story.releases)
    .map(defaultPatchRelease)
    .map((release) => [release, story.name, story, simulateStory(story, release)] as const),
)

test.concurrent.for(CASES)(
  'real etcd %s gives the same results as the simulation for the procedure %s',
  async ([release, , story, ours], context) => {
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const differs = await compareRealAndSimClusters(build, story, ours, { exact: true })
    context.expect(differs, describeDifferences(differs, story.script)).toEqual([])
  },
)
