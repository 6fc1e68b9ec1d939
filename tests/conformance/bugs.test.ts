import { test } from 'vitest'

import { ETCD_BUGS, isReleaseInRanges } from '../../src/model/releases/bugs.ts'
import { compareReleases, type EtcdRelease } from '../../src/model/releases/releases.ts'
import { caseCount } from '../support/scale.ts'
import { installBinaryOrSkip } from './install.ts'
import { realEtcdBinary, CONFORMANCE_ETCD_RELEASES, straceBinary } from './programs.ts'
import { reproduceBug, BUG_REPRO_RECIPES } from './real-bugs.mjs'

/**
 * The releases to test. Adds 3.5.2, the last with `saves-index-before-rows`, and 3.5.3, since `leaves-index-behind`
 * exists only in 3.5.3 and 3.5.4.
 */
const TESTED_RELEASES = [...CONFORMANCE_ETCD_RELEASES, '3.5.2' as EtcdRelease, '3.5.3' as EtcdRelease].sort(
  compareReleases,
)
/** Attempts allowed to reproduce a bug. Some recipes depend on a race that they win only two times in five. */
const TRIES_WITH_BUG = 30
const TRIES_WITH_FIX = caseCount(1)

const CASES = (Object.keys(BUG_REPRO_RECIPES) as (keyof typeof BUG_REPRO_RECIPES)[]).map((name) => {
  const isAffected = TESTED_RELEASES.map((release) => isReleaseInRanges(release, ETCD_BUGS[name].releases))
  // A fix may be missing from a later minor version.
  const last = isAffected.findLastIndex((has, i) => has && isAffected[i + 1] === false)
  return [name, TESTED_RELEASES[last]!, TESTED_RELEASES[last + 1]!] as const
})

test.concurrent.for(CASES)('%s occurs in etcd %s and not in %s', async ([name, affected, fixed], context) => {
  const recipe = BUG_REPRO_RECIPES[name]
  const builds = [
    await installBinaryOrSkip(context, realEtcdBinary(affected)),
    await installBinaryOrSkip(context, realEtcdBinary(fixed)),
  ]
  const tracer = 'disks' in recipe ? await installBinaryOrSkip(context, straceBinary) : null
  const before = await reproduceBug(recipe, builds[0], TRIES_WITH_BUG, tracer)
  context.expect(before.seen, before.report).toBe(true)
  let after = await reproduceBug(recipe, builds[1], TRIES_WITH_FIX, tracer)
  // A stalled machine can mimic a bug, for example by letting a lease expire, so it counts only if it occurs again.
  if (after.seen) after = await reproduceBug(recipe, builds[1], TRIES_WITH_FIX, tracer)
  context.expect(after.seen, after.report).toBe(false)
})
