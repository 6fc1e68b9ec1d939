import { test } from 'vitest'

import { BUGS, isAmong } from '../../src/model/releases/bugs.ts'
import { compareReleases, type Release } from '../../src/model/releases/releases.ts'
import { FUZZ_SCALE } from '../support/seeds.ts'
import { need } from './install.ts'
import { etcd, RELEASES, strace } from './programs.ts'
import { forceBug, RECIPES } from './real-bugs.mjs'

/** `saves-index-before-rows` exists only up to 3.5.2, and `leaves-index-behind` only in 3.5.3 and 3.5.4. */
const BUILT = [...RELEASES, '3.5.2' as Release, '3.5.3' as Release].sort(compareReleases)
/** Some recipes win their race only two times in five. */
const TRIES_WITH_BUG = 30
const TRIES_WITH_FIX = 5 * FUZZ_SCALE

const CASES = (Object.keys(RECIPES) as (keyof typeof RECIPES)[]).map((name) => {
  const last = BUILT.findLastIndex((release) => isAmong(release, BUGS[name].releases))
  return [name, BUILT[last]!, BUILT[last + 1]!] as const
})

test.concurrent.for(CASES)('%s occurs in etcd %s and not in %s', async ([name, affected, fixed], context) => {
  const recipe = RECIPES[name]
  const builds = [await need(context, etcd(affected)), await need(context, etcd(fixed))]
  const tracer = 'disks' in recipe ? await need(context, strace) : null
  const before = await forceBug(recipe, builds[0], TRIES_WITH_BUG, tracer)
  context.expect(before.seen, before.report).toBe(true)
  let after = await forceBug(recipe, builds[1], TRIES_WITH_FIX, tracer)
  // A stalled machine can mimic a bug, for example by letting a lease expire, so it counts only if it occurs again.
  if (after.seen) after = await forceBug(recipe, builds[1], TRIES_WITH_FIX, tracer)
  context.expect(after.seen, after.report).toBe(false)
})
